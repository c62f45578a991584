/** The library, uploads, and thumbnails on the other screens. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { forkGcode } from '#electron/files/slicer/testing/forks.ts';
import { dragFiles, dropFiles } from '#renderer/test/support/drop-files.ts';
import { menu, press, type Scene } from './scene.ts';

const stage = 'library';

const withAllSelected = (name: string, action?: string): Scene => ({
  name,
  stage,
  screen: 'files',
  async act(driver) {
    await driver.page.locator('.file-table thead').getByRole('checkbox').check();
    if (action !== undefined) await driver.press(action);
  },
});

const TWO_COLOURS = forkGcode({
  slicer: 'Creality_Print V6.0.3.1354',
  maker: 'Creality',
  model: 'K2 Plus',
  time: '2h 4m',
  bed: [0, 0, 350, 350],
  heightMm: 350,
  objects: [[150, 150, 50, 50]],
  outlineMm: 60,
  filaments: ['#D03036', '#FDFDFD'].map((colour) => ({ type: 'PLA', name: 'Hyper PLA', colour })),
  layers: Array.from({ length: 40 }, () => [0, 1]),
});

export const FILE_FORMS = {
  'files.move': withAllSelected('files-move', 'Move to folder…'),
  'files.tag': withAllSelected('files-tag', 'Tag…'),
  'files.delete': withAllSelected('files-delete-several', 'Delete…'),
  'file.edit': {
    name: 'files-edit',
    stage,
    screen: 'files',
    act: menu('cable-clips', 'Edit file'),
  },
  'file.delete': { name: 'files-delete', stage, screen: 'files', act: menu('cable-clips', 'Delete') },
  'part.edit': { name: 'files-rename', stage, screen: 'files', act: menu('cable-clips', 'Rename') },
  'part.merge': { name: 'files-merge', stage, screen: 'files', act: menu('cable-clips', 'Merge with…') },
  'file.queue': {
    name: 'files-missing-details',
    stage,
    screen: 'jobs',
    async act({ page, dialog }) {
      await dropFiles(page, samplePath('spacer.gcode'));
      await dialog().waitFor();
    },
  },
} satisfies Record<string, Scene>;

export const FILES: readonly Scene[] = [
  { name: 'files', stage, screen: 'files', fullPage: true },
  { name: 'files-pictures', stage, screen: 'files', act: press('Pictures'), fullPage: true },
  withAllSelected('files-selected'),
  {
    name: 'files-page',
    stage,
    screen: 'files',
    act: ({ page }) =>
      page
        .getByRole('link', { name: /^parts/ })
        .first()
        .click(),
    fullPage: true,
  },
  { name: 'files-in-queue', stage, screen: 'jobs' },
  { name: 'files-on-printers', stage, screen: 'printers' },
  {
    name: 'files-drag',
    stage,
    screen: 'jobs',
    async act({ page, see }) {
      await dragFiles(page, samplePath('spacer.gcode'));
      await see('.drop-hint');
    },
  },
  {
    name: 'files-uploads',
    stage,
    screen: 'files',
    async act({ page }) {
      // Never answered, so the upload stays in progress.
      await page.route(/name=cable-clips/, () => undefined);
      const folder = samplePath('../samples');
      await dropFiles(page, folder, ...['pen-cup.ufp', 'cable-clips.gcode', 'spacer.gcode'].map(samplePath));
      await page.getByRole('progressbar', { name: 'cable-clips.gcode' }).waitFor();
    },
  },
  {
    name: 'files-flushing',
    stage,
    screen: 'files',
    async act({ page }) {
      const folder = await mkdtemp(join(tmpdir(), 'printraft-shots-'));
      const path = join(folder, 'two-colour-door-sign.gcode');
      await writeFile(path, TWO_COLOURS);
      await dropFiles(page, path);
      await page
        .getByRole('link', { name: /^two-colour/ })
        .first()
        .click();
      await rm(folder, { recursive: true });
    },
  },
  { name: 'files-empty', stage: 'empty', screen: 'files' },
];

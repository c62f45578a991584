import { mkdir, readdir, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { slicerPathsIn } from '#shared/contract/desktop.ts';
import { nameKey, partName } from '#shared/domain/parts/name.ts';
import { createTempDir } from '../test/support/fixtures.ts';
import { openSettings } from './settings/settings.ts';
import { copyName, Slicers } from './slicers.ts';

it.each([
  ['Cable clip', 'Cable clip.stl'],
  ['--load=x\nM104 S499', 'load=x M104 S499.stl'],
  ['Hook 1/2: "left"?', 'Hook 1_2_ _left__.stl'],
  ['NUL', '_NUL.stl'],
])('names the copy of %j so that its sliced file is offered to the part', (part, name) => {
  expect(copyName(part, 'stl')).toBe(name);
  expect(nameKey(partName(name.replace('.stl', '_0.4n_0.2mm_PLA_MK4S_48m.bgcode')))).toBe(nameKey(part));
});

it('keeps the name of a copy within what a file system takes', () => {
  expect([copyName('..', 'step'), copyName('夹'.repeat(300), 'stl')]).toEqual([
    'model.step',
    `${'夹'.repeat(60)}.stl`,
  ]);
});

it('keeps a chosen program for each slicer, beside the one that an earlier release saved', async () => {
  const directory = await createTempDir();
  const [prusa = '', oldOrca = '', studio = '', orca = ''] = [
    'slicer',
    'OrcaSlicer-2.3',
    'Bambu_Studio',
    'OrcaSlicer-2.4',
  ].map((name) => join(directory, name));
  for (const path of [prusa, oldOrca, studio, orca]) await writeFile(path, '', { mode: 0o755 });
  const file = join(directory, 'settings.json');
  await writeFile(file, JSON.stringify({ prusaSlicer: prusa }));
  const settings = await openSettings(file);
  const answers = [oldOrca, studio, orca];
  const slicers = new Slicers({
    directory,
    settings,
    workstation: () => null,
    chosenSlicers: () => slicerPathsIn(settings.get()),
    promptForProgram: () => Promise.resolve(answers.shift() ?? null),
  });
  while (answers.length > 0) await slicers.choose();
  expect(slicerPathsIn((await openSettings(file)).get())).toEqual([prusa, orca, studio]);
  expect(await slicers.list()).toEqual(['PrusaSlicer', 'OrcaSlicer', 'BambuStudio']);
});

it('deletes old copies, but not what a person saved beside them', async () => {
  const directory = await createTempDir();
  for (const path of ['new/a.stl', 'old/a.step', 'saved/a.stl', 'saved/a.3mf']) {
    await mkdir(join(directory, path, '..'), { recursive: true });
    await writeFile(join(directory, path), '');
  }
  for (const folder of ['old', 'saved']) await utimes(join(directory, folder), 0, 0);
  const settings = await openSettings(join(directory, 'settings.json'));
  const promptForProgram = () => Promise.resolve(null);
  await new Slicers({
    directory,
    settings,
    workstation: () => null,
    chosenSlicers: () => [],
    promptForProgram,
  }).removeOldCopies();
  expect((await readdir(directory, { recursive: true })).sort()).toEqual([
    'new',
    join('new', 'a.stl'),
    'saved',
    join('saved', 'a.3mf'),
  ]);
});

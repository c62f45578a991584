/** Import and export in the desktop app. Only the user, never the renderer, chooses where a file is saved. */
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Bridge } from '#shared/contract/bridge.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { seedAsOwner } from '../support/owner.ts';
import { connectPrinter } from '#renderer/test/support/connected-printers.ts';
import { openSettings } from '#renderer/test/support/pages.ts';
import { until } from '../support/until.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { startVictim } from '../../desktop/testing/attacker.ts';
import type { Victim } from '../../desktop/testing/attacker.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';

const DIALOG = `require('electron').dialog`;

let victim: Victim;
let page: Page;
let folder = '';

beforeAll(async () => {
  victim = await startVictim();
  folder = await mkdtemp(join(tmpdir(), 'printraft-saved-'));
});
afterAll(async () => {
  await victim.stop();
  await rm(folder, { recursive: true, force: true });
});

/** Stubs the native save dialog to choose `name`, or to cancel if it is null. */
async function stubSaveDialog(name: string | null): Promise<void> {
  const chosen =
    name === null ? { canceled: true, filePath: '' } : { canceled: false, filePath: join(folder, name) };
  await evalInMain(
    victim.app,
    `void (globalThis.asked = [], ${DIALOG}.showSaveDialog = async (_window, asked) => {
      globalThis.asked.push(asked.defaultPath);
      return ${JSON.stringify(chosen)};
    })`,
  );
}
const promptedPaths = async () => (await evalInMain(victim.app, 'globalThis.asked')) as string[];
const waitForFile = (name: string) =>
  until(`${name} is there`, async () => (await readdir(folder)).includes(name)).then(() =>
    readFile(join(folder, name), 'utf8'),
  );

beforeEach(async () => {
  page = await connectToPage(victim.app);
  // Reset to the state of a newly opened window.
  await page.evaluate(() => {
    sessionStorage.clear();
    history.replaceState(null, '', location.pathname);
  });
  await page.reload();
  await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
});

const goTo = (screen: string) =>
  page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: screen }).click();
async function clickMenuItem(item: string): Promise<void> {
  await page.getByRole('main').getByRole('button', { name: 'Import and export' }).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

describe('import and export', () => {
  it('imports a file', async () => {
    await goTo('Printers');
    await page.getByRole('button', { name: 'Import…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Import' });
    const file = join(folder, 'mine.csv');
    await writeFile(file, 'ID,Maker,Model\nP1,Prusa,MK4S\n');
    await dialog.getByLabel('File', { exact: true }).setInputFiles(file);
    await dialog.getByText('1 printer will be added.').waitFor();
    await dialog.getByRole('button', { name: 'Import all' }).click();
    await dialog.getByText('Imported: 1 printer added.').waitFor();
    await dialog.locator('footer').getByRole('button', { name: 'Done' }).click();
    await page.getByRole('article', { name: 'Printer P1' }).waitFor();
  });

  it('previews a maximum-size file repeatedly within the IPC limits', async () => {
    await goTo('Printers');
    await clickMenuItem('Import…');
    const dialog = page.getByRole('dialog', { name: 'Import' });
    const rows = `,,${'x'.repeat(400)}\n`.repeat(10_000);
    const file = join(folder, 'large.csv');
    await writeFile(file, `ID,Maker,Model\n${rows}`);
    for (let n = 0; n < 3; n += 1) {
      await dialog.getByLabel('File', { exact: true }).setInputFiles(file);
      await dialog.getByText(/parts of 1000 rows/).waitFor();
    }
    await dialog.locator('footer').getByRole('button', { name: 'Close' }).click();
    await victim.expectServing();
  });

  it('writes each export only to the chosen path', async () => {
    await stubSaveDialog('wall.csv');
    await goTo('Printers');
    await clickMenuItem('Export as CSV');
    expect(await waitForFile('wall.csv')).toMatch(/^\uFEFFID,Name,Maker,Model[^]*\r\nP1,P1,Prusa,MK4S,/);
    expect((await promptedPaths())[0]).toMatch(/[\\/]printers\.csv$/);

    await stubSaveDialog('history.csv');
    await goTo('Reports');
    await page.getByRole('link', { name: 'Activity' }).click();
    await page.getByText('added printer P1').waitFor();
    await clickMenuItem('Export as CSV');
    expect(await waitForFile('history.csv')).toMatch(/^\uFEFFnumber,time,[^]*added printer P1/);

    await stubSaveDialog('all.json');
    await openSettings(page, 'backups');
    await page.getByRole('button', { name: 'Export everything (JSON)' }).click();
    expect(JSON.parse(await waitForFile('all.json'))).toMatchObject({ printers: [{ id: 'P1' }] });
    expect((await readdir(folder)).filter((name) => name.endsWith('.part'))).toEqual([]);
  });

  it('writes nothing on cancel and reports write errors', async () => {
    const before = await readdir(folder);
    await stubSaveDialog(null);
    await goTo('Printers');
    await clickMenuItem('Export as CSV');
    await until('the dialog was shown', async () => (await promptedPaths()).length === 1);
    expect(await readdir(folder)).toEqual(before);
    await stubSaveDialog(join('gone', 'wall.csv'));
    await clickMenuItem('Export as CSV');
    await page.getByText('Not saved: the file or folder does not exist.').waitFor();
  });
});

it("saves a printer's recording", async () => {
  const server = await startSimulatedPrinter('moonraker');
  onTestFinished(() => server.close());
  const url = `http://${victim.args[victim.args.indexOf('--http') + 1]}`;
  await seedAsOwner(url, [{ type: 'printer.create', id: 'R', maker: 'Voron', model: '2.4' }]);
  await connectPrinter(url, 'R', 'moonraker', server);
  await goTo('Printers');
  const card = page.getByRole('article', { name: 'Printer R' });
  await card.getByRole('button', { name: 'More actions for R' }).click();
  await page.getByRole('menuitem', { name: 'Record this printer' }).click();
  await stubSaveDialog('mine');
  for (const name of ['Start recording', 'Stop recording', 'Save recording'])
    await page.getByRole('button', { name }).click();
  expect(await waitForFile('mine.jsonl')).toMatch(/^\{"t":0,"driver":"moonraker"/);
});

describe('compromised renderer', () => {
  const send = (params: object) =>
    page.evaluate(
      (text) => {
        (Reflect.get(window, 'printraft') as Bridge).send(text);
      },
      JSON.stringify({ id: 900, request: 'save', params }),
    );

  it('cannot export an executable or overwrite another file', async () => {
    await writeFile(join(folder, 'run.sh.csv'), 'mine');
    await stubSaveDialog('run.sh');
    await send({ kind: 'activity', rows: [['#!/bin/sh'], ['=HYPERLINK("x")']] });
    await until('the dialog was shown', async () => (await promptedPaths()).length === 1);
    await stubSaveDialog('start.sh');
    // No dialog opens until the first request has been rejected.
    await until('the dialog was shown again', async () => {
      await send({ kind: 'activity', rows: [['#!/bin/sh'], ['=HYPERLINK("x")']] });
      return (await promptedPaths()).length > 0;
    });
    expect(await waitForFile('start.sh.csv')).toBe('\uFEFF#!/bin/sh\r\n"\'=HYPERLINK(""x"")"\r\n');
    expect(await readdir(folder)).not.toContain('start.sh');
    expect(await readFile(join(folder, 'run.sh.csv'), 'utf8')).toBe('mine');
  });

  it('cannot choose the path or file name', async () => {
    await stubSaveDialog('no.csv');
    await send({ kind: '../../etc/passwd' });
    await send({ kind: 'printers', path: join(folder, 'no.csv'), name: 'x.sh' });
    await until('the dialog was shown', async () => (await promptedPaths()).length > 0);
    expect(await promptedPaths()).toEqual([expect.stringMatching(/[\\/]printers\.csv$/)]);
  });

  it('cannot start a download', async () => {
    await page.evaluate(
      `Object.assign(document.createElement('a'), { href: URL.createObjectURL(new Blob(['x'])), download: 'x.csv' }).click()`,
    );
    await victim.expectLogged('started a download of blob:app://printraft/');
  });

  it('cannot open more than ten dialogs a minute', async () => {
    await stubSaveDialog(null);
    for (let n = 0; n < 20; n += 1) await send({ kind: 'printers' });
    await victim.expectLogged('requested unsolicited file saves');
    expect((await promptedPaths()).length).toBeLessThanOrEqual(10);
  });
});

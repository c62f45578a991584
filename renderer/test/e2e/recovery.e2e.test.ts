/** The procedures in docs/guide/when-a-computer-dies.md. */
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { storedText } from '../support/access.ts';
import { addPrinter } from '../support/add-printer.ts';
import { countInteractions } from '../support/count-interactions.ts';
import { dropFiles } from '../support/drop-files.ts';
import { invite, joinWith, waitUntilJoined } from '../support/joining.ts';
import { setupOnboarding, type WorkstationPage } from '../support/onboarding-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fieldOf,
  fill,
  goTo,
  noticeOf,
  openByButton,
  openByMenu,
  printerOf,
  submit,
  waitForDetached,
  openSettings,
  todayRow,
} from '../support/pages.ts';

const { member, joiner, processOf, restart, ui } = setupOnboarding();

const PASSPHRASE = 'under the doormat';
/** New workstations must be stable for a while before they provide failover. */
const FAILOVER_TIMEOUT_MS = 90_000;

const kill = (page: WorkstationPage) => processOf(page).kill('SIGKILL');
const cardOf = (page: Page, name: string) => page.getByRole('article', { name: `Computer ${name}` });
const backupsOf = (page: Page) => page.getByRole('region', { name: 'Backups' });

async function addWorkstation(to: Page, name: string): Promise<WorkstationPage> {
  const [page, invitation] = await Promise.all([joiner(name), invite(to)]);
  await joinWith(page, invitation);
  await waitUntilJoined(page);
  await expectText(cardOf(to, name), /Up to date/i);
  return page;
}

async function expectPrinters(page: Page, ...ids: readonly string[]): Promise<void> {
  await goTo(page, 'Printers');
  for (const id of ids) await printerOf(page, id).waitFor();
  expect(await page.getByRole('article', { name: /^Printer / }).count()).toBe(ids.length);
}

async function recover(page: Page, ...expected: readonly (string | RegExp)[]): Promise<void> {
  const dialog = await openByButton(page, 'Recover the shop…', 'Recover the shop');
  await expectText(dialog, /Changes made since .+ may be missing/, ...expected);
  await button(dialog, 'Recover now').click();
  await submit(dialogOf(page, 'Shop recovered').locator('footer'), 'Close');
}

async function turnOnControl(page: Page): Promise<void> {
  await submit(await openByButton(page, 'Turn on printer control…', 'Turn on printer control?'), 'Turn on');
  await waitForDetached(noticeOf(page));
}

/** Returns the folder that keeps the page's previous records. */
async function rejoin(page: Page, approver: Page): Promise<string> {
  await submit(await openByButton(page, 'Review and rejoin…', 'Rejoin the shop'), 'Archive and rejoin');
  await button(page, 'Codes match').click();
  await button(approver, 'Approve').click();
  await page.getByRole('navigation', { name: 'Screens' }).waitFor();
  return page.getByRole('region', { name: 'Previous records' }).locator('code').innerText();
}

async function changeFolder(page: Page, folder: string): Promise<void> {
  await openSettings(page, 'backups');
  await button(page, 'Change folder…').click();
  await fill(dialogOf(page, 'Backup folder'), { 'Full path': folder });
  await submit(dialogOf(page, 'Backup folder'), 'Save');
  await expectText(backupsOf(page), folder);
}

async function backUpNow(page: Page): Promise<void> {
  await openSettings(page, 'backups');
  await button(page, 'Back up now').click();
  await expectText(backupsOf(page), 'Saved and verified');
}

async function chooseBackup(page: Page, path: string, how: 'type' | 'upload'): Promise<void> {
  if (how === 'upload') {
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      button(page, 'Choose a backup…').click(),
    ]);
    await chooser.setFiles(path);
  } else {
    await page.getByLabel('Path on this computer').fill(path);
    await button(page, 'Continue').click();
  }
}

describe('a shop of one', () => {
  it('restores a daily backup on a new computer', async () => {
    const [office, spare, drive] = await Promise.all([member(), joiner(), createTempDir()]);
    await addPrinter(office, 'BEFORE', { connected: true });
    await goTo(office, 'Library');
    await dropFiles(office, samplePath('parts-box.gcode.3mf'));
    await office.getByRole('row', { name: 'parts-box #1' }).waitFor();
    await changeFolder(office, drive);
    await backUpNow(office);
    // The test's "drive" is a folder on the same disk.
    await expectText(backupsOf(office), 'If this disk fails');
    await addPrinter(office, 'AFTER');
    await kill(office);

    const names = await readdir(drive, { recursive: true });
    const newest = join(
      drive,
      names.sort().findLast((name) => name.endsWith('.zip'))!,
    );
    const truncated = join(drive, 'truncated.zip');
    await writeFile(truncated, (await readFile(newest)).subarray(0, -50));
    const dialog = await openByButton(spare, 'Restore from a backup…', 'Restore from a backup');
    await chooseBackup(spare, truncated, 'type');
    await expectText(dialog, 'incomplete');
    await chooseBackup(spare, newest, 'type');
    await expectText(dialog, 'Northside', /Files\s*1/);
    await submit(dialog, 'Restore');
    await expectText(todayRow(spare, /BEFORE/), 'access code is missing');
    const connection = await openByButton(spare, 'Check connection', 'Connection for BEFORE');
    expect(await fieldOf(connection, 'Access code').getAttribute('placeholder')).toBeNull();
    await submit(connection.locator('footer'), 'Close');
    await addPrinter(spare, 'NEW');
    await expectPrinters(spare, 'BEFORE', 'NEW');
    await goTo(spare, 'Activity');
    await expectText(spare.getByRole('main'), 'BEFORE');
  });

  it('restores a saved backup with its passphrase, which is never stored', async () => {
    const [office, spare] = await Promise.all([member(), joiner()]);
    const file = join(await createTempDir(), 'shop.zip');
    await addPrinter(office, 'BEFORE', { connected: true });
    await openSettings(office, 'backups');
    const save = await openByButton(office, 'Save a backup…', 'Save a backup');
    await fill(save, { Passphrase: 'short' });
    await button(save, 'Save backup').click();
    await expectText(save, 'Use at least 8 characters.');
    await fill(save, { Passphrase: PASSPHRASE, 'Repeat passphrase': PASSPHRASE });
    const download = office.waitForEvent('download');
    await button(save, 'Save backup').click();
    await (await download).saveAs(file);
    await expectText(dialogOf(office, 'Backup created'), 'Printer keys are included');
    expect(await storedText(office)).not.toContain(PASSPHRASE);
    await kill(office);

    const dialog = await openByButton(spare, 'Restore from a backup…', 'Restore from a backup');
    await chooseBackup(spare, file, 'upload');
    await fill(dialog, { Passphrase: 'a wrong guess' });
    await button(dialog, 'Restore').click();
    await expectText(dialog, 'The passphrase is wrong.');
    await fill(dialog, { Passphrase: PASSPHRASE });
    expect(await storedText(spare)).not.toContain(PASSPHRASE);
    await submit(dialog, 'Restore');
    await expectPrinters(spare, 'BEFORE');
    await turnOnControl(spare);
  });

  it('warns while the backup folder is failing', async () => {
    const [office, drive] = await Promise.all([member(), createTempDir()]);
    await openSettings(office, 'backups');
    const keep = await openByButton(office, 'Change number…', 'Backups to keep');
    await fill(keep, { 'Number of backups': '3' });
    await submit(keep, 'Save');
    await expectText(backupsOf(office), /Backups to keep\s*3/);
    await changeFolder(office, drive);
    await backUpNow(office);
    await rm(drive, { recursive: true });
    await writeFile(drive, '');
    await button(office, 'Back up now').click();
    await expectText(noticeOf(office), 'The automatic backup failed.');
    await goTo(office, 'Today');
    await todayRow(office, /backup/i)
      .getByRole('link', { name: 'Open' })
      .click();
    await button(office, 'Use default').click();
    await waitForDetached(button(office, 'Use default'));
    await backUpNow(office);
    await waitForDetached(noticeOf(office));
  });
});

describe('a shop of two', () => {
  it('recovers in three clicks, and lets the lost computer rejoin with its records kept', async () => {
    const office = await member();
    const workshop = await addWorkstation(office, 'Workshop');
    await addPrinter(workshop, 'BEFORE', { connected: true });
    await kill(office);
    const interactions = await countInteractions(workshop);
    await recover(workshop, 'First, try turning on Office');
    expect(await interactions()).toEqual({ clicks: 3, fields: 0 });
    await turnOnControl(workshop);
    await addPrinter(workshop, 'NEW');

    // The creator can still write on its own.
    await restart(office);
    const returned = await ui().open(office.number);
    await expectText(noticeOf(returned), 'The shop was recovered on Workshop');
    await addPrinter(returned, 'STRAY');
    const folder = await rejoin(returned, workshop);
    expect(await readFile(join(folder, 'records.json'), 'utf8')).toContain('STRAY');
    await expectPrinters(returned, 'BEFORE', 'NEW');
  });

  it('backs up while read-only, and needs no recovery once the other computer is on', async () => {
    const office = await member();
    const workshop = await addWorkstation(office, 'Workshop');
    await kill(office);
    await expectText(noticeOf(workshop), 'waiting for Office');
    await backUpNow(workshop);
    const dialog = await openByButton(workshop, 'Recover the shop…', 'Recover the shop');
    await button(dialog, 'Recover now').waitFor();
    await restart(office);
    await expectText(dialog, 'does not need to be recovered');
    expect(await button(dialog, 'Recover now').count()).toBe(0);
  });

  it('replaces the computer that it can work without', async () => {
    const office = await member();
    await kill(await addWorkstation(office, 'Workshop'));
    await replaceWorkstation(office, 'Workshop');
  });
});

async function replaceWorkstation(page: Page, name: string): Promise<void> {
  const spare = await addWorkstation(page, 'Spare');
  const dialog = await openByMenu(cardOf(page, name), name, 'Replace…', `Replace ${name}`);
  const id = await dialog.getByRole('option', { name: 'Spare' }).getAttribute('value');
  await fill(dialog, { 'Replace with': id! });
  await submit(dialog, 'Replace');
  await waitForDetached(cardOf(page, 'Spare'));
  await addPrinter(spare, 'NEW');
  await expectPrinters(page, 'NEW');
}

describe('a shop of three or more', () => {
  async function startThree() {
    const office = await member();
    const workshop = await addWorkstation(office, 'Workshop');
    const laser = await addWorkstation(office, 'Laser-PC');
    await office.getByRole('main').getByText('Healthy').waitFor({ timeout: FAILOVER_TIMEOUT_MS });
    return { office, workshop, laser };
  }

  it('keeps working without one computer, and replaces it', async () => {
    const { office, workshop } = await startThree();
    await kill(office);
    await goTo(workshop, 'Computers');
    await expectText(workshop.getByRole('main'), 'until Office can be reached again');
    await replaceWorkstation(workshop, 'Office');
  });

  it('recovers on one survivor, and the other follows', async () => {
    const { office, workshop, laser } = await startThree();
    const counter = await addWorkstation(office, 'Counter');
    await addPrinter(laser, 'BEFORE');
    await Promise.all([office, workshop].map(kill));
    await recover(laser, 'If they are gone for good', 'on Laser-PC and Counter are kept');
    await waitForDetached(noticeOf(counter));
    await addPrinter(counter, 'NEW');
    await expectPrinters(laser, 'BEFORE', 'NEW');
  });

  it('tells both sides after two recoveries, and keeps the chosen shop', async () => {
    const { office, workshop, laser } = await startThree();
    await Promise.all([office, workshop].map(kill));
    await recover(laser);
    await kill(laser);
    await restart(workshop);
    const kept = await ui().open(workshop.number);
    await recover(kept);
    await addPrinter(kept, 'NEW');

    await restart(laser);
    const other = await ui().open(laser.number);
    for (const page of [kept, other]) await expectText(noticeOf(page), 'two separate shops');
    await submit(await openByButton(kept, 'Stay separate…', 'Keep this shop separate?'), 'Stay separate');
    await waitForDetached(noticeOf(kept));
    await rejoin(other, kept);
    await expectPrinters(other, 'NEW');
  });
});

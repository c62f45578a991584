/** Forms must submit what the user saw and intended, despite concurrent changes. */
import type { Locator } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  fieldOf,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  expectFieldError,
  expectText,
  submitButton,
  spoolOf,
  submit,
  openSettings,
} from '../support/pages.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';

const printer = (id: string): CommandInput => ({ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S' });
const spool = (id: string): CommandInput => ({
  type: 'spool.create',
  id,
  filament: { id: 'F-1' },
  totalMg: 1_000_000,
  remainingMg: 900_000,
});
/** Creates a job with its own printer and spool. */
const job = (name: string, more: Readonly<{ estimateSeconds?: number }> = {}): readonly CommandInput[] => [
  printer(`P-${name}`),
  spool(`S-${name}`),
  {
    type: 'job.create',
    id: `J-${name}`,
    printer: `P-${name}`,
    spool: `S-${name}`,
    file: 'a.gcode',
    weightMg: 50_000,
    ...more,
  },
];
const start = (name: string): CommandInput => ({
  type: 'job.start',
  id: `J-${name}`,
  cleared: true,
  anyway: true,
});

const fixture = setupE2e(
  [
    { type: 'filament.create', id: 'F-1', maker: 'eSun', material: 'PLA', colour: 'Red', hex: null },
    ...['cancel', 'weigh', 'edit', 'wait'].flatMap((name) => job(name)),
    ...job('short', { estimateSeconds: 20 }),
    ...['weigh', 'edit'].map(start),
    ...['P-old', 'P-slot'].map(printer),
    ...['S-old', 'S-mine', 'S-theirs'].map(spool),
  ],
  { workstations: 3 },
);

const runElsewhere = (...commands: readonly CommandInput[]) => seedAsOwner(fixture().shop.url(2), commands);

async function screen(name: 'Jobs' | 'Filament') {
  const page = await fixture().ui.open(1);
  await goTo(page, name);
  if (name === 'Filament') await button(page, 'All spools').click();
  return page;
}
const editJob = async (id: string) =>
  openByMenu(jobOf(await screen('Jobs'), id), 'a.gcode', 'Edit', 'Edit job a.gcode');
const selectedOption = (dialog: Locator, label: string) => fieldOf(dialog, label).locator('option:checked');

async function recordOf(path: string): Promise<unknown> {
  return (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();
}

describe('concurrent changes', () => {
  it('the cancel form asks for filament usage if the job starts', async () => {
    const row = jobOf(await screen('Jobs'), 'J-cancel');
    const dialog = await openByMenu(row, 'a.gcode', 'Cancel job', 'Cancel job a.gcode?');
    await runElsewhere(start('cancel'));
    await expectText(dialog, /Stop the print on the printer/);
    await dialog.getByRole('textbox').fill('7');
    await submit(dialog, 'Cancel job');
    expect(await recordOf('spools/S-cancel')).toMatchObject({ remainingMg: 893_000 });
  });

  it('the cancel form adds a field for a new print without interrupting typing', async () => {
    const copy = (name: string): CommandInput => ({
      type: 'job.start',
      id: 'J-two',
      printer: `P-${name}`,
      spool: `S-${name}`,
      cleared: true,
      anyway: true,
    });
    await runElsewhere(...['one', 'two'].flatMap((name) => [printer(`P-${name}`), spool(`S-${name}`)]));
    const order = { file: 'c.gcode', material: 'PLA', weightMg: 200_000, copies: 2 };
    await runElsewhere({ type: 'job.create', id: 'J-two', ...order }, copy('one'));
    const page = await screen('Jobs');
    const dialog = await openByMenu(jobOf(page, 'J-two'), 'c.gcode', 'Cancel job', 'Cancel job c.gcode?');
    await dialog.getByRole('textbox').fill('12');
    await runElsewhere(copy('two'));
    await expectText(dialog, 'P-two');
    await page.keyboard.type('5');
    await submit(dialog, 'Cancel job');
    expect(await recordOf('spools/S-one')).toMatchObject({ remainingMg: 775_000 });
    expect(await recordOf('spools/S-two')).toMatchObject({ remainingMg: 900_000 });
  });

  it('the weigh form warns if a print changes the remaining weight', async () => {
    const row = spoolOf(await screen('Filament'), 'S-weigh');
    const dialog = await openByButton(row, 'Weigh', /^Weigh spool /);
    await runElsewhere({ type: 'job.finish', id: 'J-weigh' });
    await expectText(dialog, 'Someone else just changed this to: 850');
  });

  it('an edit is refused, not dropped, if the job has ended', async () => {
    const dialog = await editJob('J-edit');
    await fill(dialog, { Copies: '5' });
    await dialog.locator('summary').click();
    await runElsewhere(
      { type: 'job.finish', id: 'J-edit' },
      { type: 'job.edit', id: 'J-edit', note: 'theirs' },
    );
    await expectText(dialog, 'changed this to: theirs');
    await submitButton(dialog).click();
    await expectText(dialog.getByRole('alert'), 'a.gcode has ended');
    expect(await fieldOf(dialog, 'Copies').inputValue()).toBe('5');
  });

  it('a retired printer and spool stay selected and are refused', async () => {
    const dialog = await openByButton((await screen('Jobs')).getByRole('main'), 'New job', 'New job');
    await fill(dialog, { File: 'b.gcode', Printer: 'P-old', Spool: 'S-old', 'Filament needed (g)': '5' });
    await runElsewhere({ type: 'spool.retire', id: 'S-old' }, { type: 'printer.retire', id: 'P-old' });
    await expect.poll(() => selectedOption(dialog, 'Printer').textContent()).toMatch(/^P-old — retired/);
    expect(await fieldOf(dialog, 'Spool').getAttribute('value')).toBe('S-old');
    await submitButton(dialog).click();
    await expectFieldError(dialog, 'Printer', /retired/);
  });

  it('a move is refused if the selected slot is taken', async () => {
    const row = spoolOf(await screen('Filament'), 'S-mine');
    const dialog = await openByMenu(row, 'S-mine', 'Move…', /^Move spool /);
    await dialog.getByRole('combobox').selectOption('P-slot/1');
    await runElsewhere({ type: 'spool.move', id: 'S-theirs', printer: 'P-slot', slot: 1 });
    await expect.poll(() => dialog.page().locator('main').textContent()).toContain('P-slot');
    await submitButton(dialog).click();
    await expectText(dialog, 'already holds PLA Red');
  });
});

describe('form input', () => {
  it('rejects an incomplete date instead of clearing it', async () => {
    const dialog = await editJob('J-wait');
    await fill(dialog, { Due: '' });
    await fieldOf(dialog, 'Due').pressSequentially('0101');
    await submitButton(dialog).click();
    await expectFieldError(dialog, 'Due', /Enter a day/);
  });

  it("takes due dates in the shop's time zone, with or without a time", async () => {
    const page = await fixture().ui.open(1);
    await openSettings(page, 'general');
    await page.getByLabel('Time zone').selectOption('Pacific/Tahiti');
    await button(page, 'Save').click();
    await button(page, 'Saved').waitFor();
    await goTo(page, 'Jobs');
    const edit = () => openByMenu(jobOf(page, 'J-wait'), 'a.gcode', 'Edit', 'Edit job a.gcode');
    const dialog = await edit();
    await fill(dialog, { Due: '2099-07-04' });
    await submit(dialog, 'Save');
    expect(await recordOf('jobs/J-wait')).toMatchObject({ dueAt: Date.parse('2099-07-05T09:59:59.999Z') });
    await expectText(jobOf(page, 'J-wait'), /(Jul 4,|4 Jul) 2099/);
    await edit();
    await fill(dialog, { Due: '2099-07-06' });
    await button(dialog, 'Add time').click();
    expect(await fieldOf(dialog, 'Due').inputValue()).toBe('2099-07-06T12:00');
    await submit(dialog, 'Save');
    expect(await recordOf('jobs/J-wait')).toMatchObject({ dueAt: Date.parse('2099-07-06T22:00Z') });
  });

  it('preserves a print time of under a minute', async () => {
    const dialog = await editJob('J-short');
    await fill(dialog, { Note: 'quick' });
    await submit(dialog, 'Save');
    expect(await recordOf('jobs/J-short')).toMatchObject({ note: 'quick', estimateSeconds: 20 });
  });

  it('is locked while the command is in flight', async () => {
    const { shop } = fixture();
    const dialog = await editJob('J-wait');
    await fill(dialog, { Note: 'sent' });
    const signal = (name: NodeJS.Signals) => [2, 3].forEach((number) => shop.signal(number, name));
    onTestFinished(() => signal('SIGCONT'));
    signal('SIGSTOP');
    await dialog.page().keyboard.press('Enter');
    await expect.poll(() => submitButton(dialog).getAttribute('aria-busy')).toBe('true');
    await dialog.page().keyboard.type(' later');
    expect(await fieldOf(dialog, 'Note').inputValue()).toBe('sent');
  });
});

/** Searching archived jobs. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, goTo, jobOf, expectText, dialogOf, submit } from '../support/pages.ts';

/** Number of archived jobs. */
const OLDER = 30;

const fixture = setupE2e([
  {
    type: 'spool.create',
    id: 'S-1',
    filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  },
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
  { type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL' },
  // J-1 has no assigned printer but was printed on XL-1.
  {
    type: 'job.create',
    id: 'J-1',
    file: 'gear-1.gcode',
    material: 'PLA',
    weightMg: 1,
    customer: 'Ada & Co',
  },
  { type: 'job.start', id: 'J-1', printer: 'XL-1', spool: 'S-1', anyway: true },
  { type: 'job.finish', id: 'J-1' },
  ...Array.from({ length: RECENT_JOBS + OLDER - 1 }, (_, n) => `J-${n + 2}`).flatMap((id) => [
    {
      ...({ type: 'job.create', id, file: `part-${id.slice(2)}.gcode`, weightMg: 1 } as const),
      printer: 'MK4S-1',
      spool: 'S-1',
      note: id === 'J-5' ? 'urgent for Grace' : '',
    },
    { type: 'job.cancel', id } as const,
  ]),
]);

const older = (page: Page) => page.getByRole('region', { name: 'Older jobs' });
const search = (page: Page) => page.getByRole('searchbox', { name: 'Search jobs' });

async function jobs(): Promise<Page> {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  return page;
}

it('finds an archived job by customer, file, printer or note', async () => {
  const page = await jobs();
  await button(page, 'Show older').waitFor();
  expect(await jobOf(page, 'J-1').count()).toBe(0);
  for (const [typed, found] of [
    ['ada & co', 'J-1'],
    ['GEAR', 'J-1'],
    ['xl-1', 'J-1'],
    ['for grace', 'J-5'],
    ['part-9.', 'J-9'],
  ] as const) {
    await search(page).pressSequentially(typed);
    await jobOf(page, found).waitFor();
    await expectText(older(page), 'One older job found.');
    await search(page).fill('');
    await button(page, 'Show older').waitFor();
  }
  await search(page).fill('nothing like it');
  await expectText(older(page), `No matches in ${OLDER} older jobs.`);
});

it('opens an archived job from the command palette', async () => {
  const page = await jobs();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').waitFor();
  await page.keyboard.type('gear');
  await page.getByRole('option', { name: /gear-1\.gcode/, selected: true }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: 'gear-1.gcode' }).waitFor();
  await expectText(page.getByRole('main'), 'Done', 'Ada & Co', /Total\s+[Uu]nknown/);
});

it('prints an archived job again', async () => {
  const page = await jobs();
  await search(page).fill('for grace');
  await button(jobOf(page, 'J-5'), 'Print again').click();
  await submit(dialogOf(page, 'Print again'), 'Add to queue');
  await page.getByRole('table', { name: 'Queued jobs' }).waitFor();
});

it('filters jobs by status and date', async () => {
  const page = await jobs();
  const day = async (which: 'from' | 'until', at: Date) => {
    const pad = (n: number) => String(n).padStart(2, '0');
    const date = `${at.getFullYear()}-${pad(at.getMonth() + 1)}-${pad(at.getDate())}`;
    await page.getByLabel(`Ended ${which}`).fill(date);
  };
  await button(page, 'Filter').click();
  const today = new Date();
  const tomorrow = new Date(today.getFullYear(), today.getMonth(), today.getDate() + 1);
  await day('from', tomorrow);
  await page.getByText('No matches in recent jobs.').waitFor();
  await expectText(older(page), `No matches in ${OLDER} older jobs.`);
  await button(page, 'Clear filters').click();
  const yesterday = new Date(today.getFullYear(), today.getMonth(), today.getDate() - 1);
  await day('from', yesterday);
  await expectText(older(page), `${OLDER} older jobs found.`);
  await page.getByRole('group', { name: 'Show', exact: true }).getByRole('button', { name: 'Done' }).click();
  await expectText(older(page), 'One older job found.');
  await jobOf(page, 'J-1').waitFor();
});

it('rejects a part of an archived job and queues its replacement', async () => {
  const page = await jobs();
  await search(page).fill('ada & co');
  await button(jobOf(page, 'J-1'), 'Reject parts…').click();
  await page.getByRole('dialog').getByRole('combobox', { name: 'Reason' }).fill('Returned');
  await button(page.getByRole('dialog'), 'Reject parts').click();
  await expectText(page.getByRole('table', { name: 'Queued jobs' }), /gear-1/);
  await button(jobOf(page, 'J-1'), 'Reject parts…').waitFor({ state: 'detached' });
});

/** Ordering, filtering and reordering the queue. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, goTo, jobOf, expectText, openByButton, submit, jobsIn } from '../support/pages.ts';
import { expectOrder, handleOf, handlesIn, openQueue, QUEUE } from '../support/queue.ts';

const fixture = setupE2e(QUEUE, { workstations: 3 });
const jobs = (number: number) => openQueue(fixture(), number);

/** Waits for a screen reader announcement about the move. */
const expectAnnouncement = (page: Page, detail: string | RegExp) =>
  expectText(
    page
      .getByRole('status')
      .filter({ hasText: /position|Position/ })
      .last(),
    detail,
  );

/** Dispatches keys to a job's handle in a single tick, faster than any user could. */
const pressKeys = (page: Page, id: string, codes: readonly string[]) =>
  handleOf(page, id).evaluate((handle, all) => {
    for (const code of all)
      handle.dispatchEvent(new KeyboardEvent('keydown', { code, bubbles: true, cancelable: true }));
  }, codes);

async function choose(page: Page, id: string, item: string): Promise<void> {
  await button(jobOf(page, id), `More actions for ${id}.gcode`).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

describe('queue', () => {
  it('reorders by keyboard and announces each step', async () => {
    const page = await jobs(1);
    await expectOrder(page, 'HIGH A B C D HELD');
    await handleOf(page, 'J-C').focus();
    await page.keyboard.press('Space');
    await expectAnnouncement(page, 'Job J-C.gcode picked up, position 4 of 6.');
    await page.keyboard.press('ArrowUp');
    await expectAnnouncement(page, 'Position 3 of 6, before J-B.gcode.');
    await page.keyboard.press('Space');
    await expectOrder(page, 'HIGH A C B D HELD');
    // The handle keeps the focus.
    await expect
      .poll(() => handleOf(page, 'J-C').evaluate((element) => element === document.activeElement))
      .toBe(true);

    // A job moved ahead of one with another priority takes that priority.
    await page.keyboard.press('Space');
    await expectAnnouncement(page, 'Job J-C.gcode picked up, position 3 of 6.');
    await page.keyboard.press('ArrowUp');
    await expectAnnouncement(page, 'Position 2 of 6, before J-A.gcode.');
    await page.keyboard.press('ArrowUp');
    await expectAnnouncement(page, 'Position 1 of 6, before J-HIGH.gcode. Priority changes to High.');
    await page.keyboard.press('Escape');
    await expectOrder(page, 'HIGH A C B D HELD');
  });

  it('handles rapid key presses', async () => {
    const page = await jobs(1);
    await expectOrder(page, 'HIGH A C B D HELD');
    await pressKeys(page, 'J-D', ['Space', 'ArrowUp', 'ArrowUp', 'Escape']);
    await expectAnnouncement(page, 'Move cancelled: job J-D.gcode stays at position 5 of 6.');
    await expectOrder(page, 'HIGH A C B D HELD');
    await pressKeys(page, 'J-D', ['Space', 'ArrowUp', 'Space']);
    await expectAnnouncement(page, 'Job J-D.gcode dropped at position 4 of 6.');
    await expectOrder(page, 'HIGH A C D B HELD');
  });

  it('reorders by menu and replicates the order', async () => {
    const page = await jobs(1);
    const otherPage = await jobs(2);
    await choose(page, 'J-D', 'Move up');
    await expectOrder(page, 'HIGH A D C B HELD');
    await choose(page, 'J-D', 'Move up');
    await expectOrder(otherPage, 'HIGH D A C B HELD');
    await choose(page, 'J-A', 'Move to top');
    await expectOrder(page, 'A HIGH D C B HELD');
    await expectText(jobOf(page, 'J-A'), 'High');
  });

  it('moves a job to the bottom from its menu', async () => {
    const page = await jobs(1);
    await choose(page, 'J-D', 'Move to bottom');
    await expectOrder(page, 'A HIGH C B D HELD');
  });

  it('disables reordering while filtered and explains why', async () => {
    const page = await jobs(1);
    await page.getByRole('searchbox', { name: 'Search jobs' }).fill('J-C');
    await expect.poll(() => handlesIn(page).count()).toBe(1);
    const handle = handleOf(page, 'J-C');
    expect(await handle.getAttribute('aria-disabled')).toBe('true');
    expect(await handle.getAttribute('title')).toBe('Clear the filters and sort by No. to reorder the queue');
  });
});

it('puts trouble first, filters by it, and opens a job', async () => {
  const page = await jobs(1);
  await button(page, 'Status').click();
  await expectOrder(page, 'HELD A HIGH C B D');
  await expectText(page.getByRole('main'), /On hold\s+1 job[^]+J-HELD[^]+Other jobs\s+5 jobs[^]+J-A/);
  await expectText(jobOf(page, 'J-HELD'), '6', 'On hold');
  await button(page, 'On hold').click();
  await expectOrder(page, 'HELD');
  await button(page, 'On hold').click();
  await button(jobOf(page, 'J-C'), 'Start').click();
  // Its row moves to the running jobs.
  await expectOrder(page, 'HELD A HIGH B D');
  await button(jobOf(page, 'J-C'), 'Finish').waitFor();
  await expectText(jobOf(page, 'J-B'), 'Waiting for MK4S-1');
  await jobOf(page, 'J-C').getByRole('link').click();
  await page.getByRole('heading', { level: 1, name: 'J-C.gcode' }).waitFor();
  await button(page, 'Finish').click();
  await expectText(page.getByRole('main'), '1 of 1', 'Cost', 'MK4S-1');
  await goTo(page, 'Jobs');
  await choose(page, 'J-D', 'Move up');
  await expectOrder(page, 'HELD A HIGH D B');
});

describe('a move that cannot be saved', () => {
  it('is reverted with an error message', async () => {
    const page = await jobs(1);
    await expectOrder(page, 'A HIGH D B HELD');
    const { shop } = fixture();
    await Promise.all([shop.kill(2), shop.kill(3)]);
    await handleOf(page, 'J-B').focus();
    await page.keyboard.press('Space');
    await expectAnnouncement(page, 'Job J-B.gcode picked up');
    await page.keyboard.press('ArrowUp');
    await expectAnnouncement(page, 'before J-D');
    await page.keyboard.press('Space');
    await expectAnnouncement(page, 'Job J-B.gcode dropped at position 3 of 5.');
    await expectText(jobOf(page, 'J-B'), /change could not be confirmed|Not saved: /);
    await expectOrder(page, 'A HIGH D B HELD');
    await shop.startAll();
  });
});

it('holds and cancels only the selected jobs', async () => {
  const page = await jobs(1);
  await button(page, 'Select jobs').click();
  for (const id of ['J-B', 'J-HELD'])
    await page.getByRole('checkbox', { name: `Select ${id}.gcode` }).check();
  await button(page, 'Hold (1)').click();
  await expectText(jobOf(page, 'J-B'), 'On hold');
  await submit(await openByButton(page, 'Cancel jobs', 'Cancel the selected jobs?'), 'Cancel jobs');
  await expect.poll(async () => (await jobsIn(page, 'Cancelled jobs')).sort()).toEqual(['J-B', 'J-HELD']);
});

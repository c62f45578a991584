/** Reordering the queue with a pointer. */
import type { Page } from 'playwright-core';
import { it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { expectText, jobOf } from '../support/pages.ts';
import { expectOrder, handleOf, openQueue, QUEUE } from '../support/queue.ts';

const fixture = setupE2e(QUEUE, { workstations: 2 });

/** Drags one job onto another, and keeps the button down. */
async function drag(page: Page, from: string, to: string): Promise<void> {
  const middleOf = async (id: string) => {
    const box = await handleOf(page, id).boundingBox();
    if (box === null) throw new Error(`The handle of ${id} is not visible.`);
    return [box.x + box.width / 2, box.y + box.height / 2] as const;
  };
  const start = await middleOf(from);
  const end = await middleOf(to);
  await page.mouse.move(...start);
  await page.mouse.down();
  await page.mouse.move(...end, { steps: 8 });
}

it('reorders by mouse and replicates the order', async () => {
  const page = await openQueue(fixture(), 1);
  const otherPage = await openQueue(fixture(), 2);
  await expectOrder(page, 'HIGH A B C D HELD');
  await drag(page, 'J-D', 'J-A');
  await expectText(page.locator('.sort-hint'), 'Position 2 of 6, before J-A.gcode.');
  await page.mouse.up();
  await expectOrder(page, 'HIGH D A B C HELD');
  await expectOrder(otherPage, 'HIGH D A B C HELD');
  await drag(page, 'J-A', 'J-HIGH');
  await expectText(page.locator('.sort-hint'), 'Position 1 of 6, before J-HIGH.gcode.');
  await page.mouse.up();
  await expectOrder(page, 'A HIGH D B C HELD');
  await expectText(jobOf(page, 'J-A'), 'High');
});

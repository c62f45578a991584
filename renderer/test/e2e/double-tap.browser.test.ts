/** A weighing's Undo turns into Restore under the finger, so a second tap would take the first one back. */
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import { connectPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { openPanel } from '../support/pages.ts';

const fixture = setupE2e();

async function openWeighing(id: string) {
  await seedAsOwner(fixture().shop.url(1), [spool(id), { type: 'spool.weigh', id, remainingMg: 400_000 }]);
  const page = await fixture().ui.open(1);
  await page.evaluate((hash) => location.assign(hash), `#/filament/${id}`);
  const action = page.locator('.journal-action').getByRole('button');
  await action.hover();
  const { x, y, width, height } = (await action.boundingBox()) ?? expect.unreachable();
  const shows = (name: string) => action.filter({ hasText: name }).waitFor();
  return { page, action, shows, point: { x: x + width - 12, y: y + height / 2 }, clicks: await watch(page) };
}

/** The labels of the buttons whose clicks reach the page. */
async function watch(page: Page) {
  const seen = await page.evaluateHandle(() => {
    const labels: string[] = [];
    document.addEventListener('click', ({ target }) => labels.push((target as HTMLElement).innerText), true);
    return labels;
  });
  return () => seen.jsonValue();
}

it('takes a double click for one, but not two separate clicks or a key', async () => {
  const { page, action, shows, clicks } = await openWeighing('S-mouse');
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await shows('Restore');
  }
  expect(await clicks()).toEqual(['Undo']);
  await action.click();
  await shows('Undo');
  await action.press('Enter');
  await shows('Restore');
  expect(await clicks()).toEqual(['Undo', 'Restore', 'Undo']);
});

/** Returns a function that taps a point, so many seconds from now. */
async function touchScreen(page: Page) {
  const device = await page.context().newCDPSession(page);
  await device.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  // The taps carry their own times, so that a slow machine cannot pull them apart.
  const start = Date.now() / 1_000;
  return async (point: Readonly<{ x: number; y: number }>, seconds: number) => {
    const timestamp = start + seconds;
    await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point], timestamp });
    await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp });
  };
}

it('takes a double tap for one', async () => {
  const { page, shows, point, clicks } = await openWeighing('S-touch');
  const tap = await touchScreen(page);
  await tap(point, 0);
  await shows('Restore');
  await tap(point, 0.2);
  await tap(point, 1.5);
  await shows('Undo');
  expect(await clicks()).toEqual(['Undo', 'Restore']);
});

it.each([
  ['quick', 0.2, 0],
  ['slow', 0.6, 0],
  ['unsteady', 0.35, 30],
])('only pauses a print on a phone if the double tap is %s', async (id, seconds, driftPx) => {
  const url = fixture().shop.url(1);
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0 });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [{ type: 'printer.create', id, maker: 'Voron', model: '2.4' }]);
  await connectPrinter(url, id, 'moonraker', server);
  server.printer.store('vase.gcode');
  server.printer.start('vase.gcode');
  const page = await fixture().ui.open(1);
  await page.setViewportSize({ width: 390, height: 844 });
  const panel = await openPanel(page, id);
  const pause = panel.getByRole('button', { name: 'Pause', exact: true });
  await pause.hover();
  const { x, y, height } = (await pause.boundingBox()) ?? expect.unreachable();
  const clicks = await watch(page);
  const tap = await touchScreen(page);
  await tap({ x: x + 12, y: y + height / 2 }, 0);
  await panel.getByRole('button', { name: 'Resume', exact: true }).first().waitFor();
  await tap({ x: x + 12 + driftPx, y: y + height / 2 }, seconds);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await clicks()).toHaveLength(1);
  expect([await page.getByText('Resume this print?').count(), server.printer.run?.state]).toEqual([
    0,
    'paused',
  ]);
});

/** The metrics charts on the Computers page. */
import { expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { goTo } from '../support/pages.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';

const fixture = setupE2e();

/** Opens the workstation's details and returns a function that locates a metric by name. */
async function openMetrics() {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Computers');
  await page.getByText('Details', { exact: true }).click();
  const charts = page.getByRole('region', { name: 'This computer in the last five minutes' });
  return (name: string | RegExp) => charts.locator('dl > div').filter({ hasText: name });
}

it('charts recent throughput, latency and memory', async () => {
  const { shop } = fixture();
  const metric = await openMetrics();
  const chartOf = (name: string | RegExp) => metric(name).getByRole('img');
  const peakOf = (name: string | RegExp) => chartOf(name).getAttribute('aria-label');

  let created = 0;
  const afterAChange = async () => {
    const id = `P-${++created}`;
    await seedAsOwner(shop.url(1), [{ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', note: '' }]);
    return peakOf('Changes applied');
  };
  await expect.poll(afterAChange).toMatch(/[1-9][\d.]* per second/);
  expect(await peakOf(/^Write latency/)).toMatch(/\d ms/);
  expect(await peakOf('Memory')).toMatch(/[1-9][\d.]* MB/);
  expect(await chartOf('Memory').locator('path').last().getAttribute('d')).toMatch(/^M.*L/);
});

it('labels the axes and the series', async () => {
  const metric = await openMetrics();
  expect(await metric('Pending').locator('.chart span').allTextContents()).toEqual([
    '10',
    '0',
    '5 min ago',
    'longest queue',
    'now',
  ]);
});

it('clears the values within seconds after the workstation stops responding', async () => {
  const figure = (await openMetrics())('Memory').getByRole('definition').first();
  await expect.poll(() => figure.textContent()).toMatch(/\d MB/);
  await fixture().shop.kill(1);
  await expect.poll(() => figure.textContent(), { timeout: 10_000 }).toBe('–');
});

/** What the Shop screen draws of a workstation's metrics. */
import { expect, it } from 'vitest';
import { fillShop } from '../../electron/demo-fill.ts';
import { startBrowserJourney } from '../testing/journey.ts';
import { goTo } from '../testing/pages.ts';

const journey = startBrowserJourney([]);

/** Opens the details of that workstation; what is returned finds a metric there by its name. */
async function metricsOf(workstation: number) {
  const page = await journey().consoles.open(workstation);
  await goTo(page, 'Shop');
  await page.getByText('Details', { exact: true }).click();
  const charts = page.getByRole('region', { name: 'This workstation in the last five minutes' });
  return (name: string) => charts.locator('dl > div').filter({ hasText: name });
}

it('the Shop screen draws changes a second, times and memory of the last minutes', async () => {
  const { shop } = journey();
  const metric = await metricsOf(1);
  const chartOf = (name: string) => metric(name).getByRole('img');
  const peakOf = (name: string) => chartOf(name).getAttribute('aria-label');
  const soon = { timeout: 20_000 };

  let made = 0;
  const afterAChange = async () => {
    const id = `P-${++made}`;
    await fillShop(shop.url(1), [{ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', note: '' }]);
    return peakOf('Changes applied');
  };
  await expect.poll(afterAChange, soon).toMatch(/[1-9][\d.]* per second/);
  expect(await peakOf('Write latency')).toMatch(/\d ms/);
  expect(await peakOf('Memory')).toMatch(/[1-9][\d.]* MB/);
  expect(await chartOf('Memory').locator('path').last().getAttribute('d')).toMatch(/^M.*L/);
});

it('a chart tells where its axes begin and end, and what its line is', async () => {
  const metric = await metricsOf(1);
  expect(await metric('Pending').locator('.chart span').allTextContents()).toEqual([
    '10',
    '0',
    '5 min ago',
    'longest queue',
    'now',
  ]);
});

it('the figures of a workstation that has fallen silent are gone within seconds', async () => {
  const figure = (await metricsOf(3))('Memory').getByRole('definition').first();
  await expect.poll(() => figure.textContent()).toMatch(/\d MB/);
  await journey().shop.kill(3);
  await expect.poll(() => figure.textContent(), { timeout: 10_000 }).toBe('–');
});

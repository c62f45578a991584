/** What the Shop screen draws of a workstation's metrics. */
import { expect, it } from 'vitest';
import { fillShop } from '../../electron/demo-fill.ts';
import { startBrowserJourney } from '../testing/journey.ts';
import { goTo } from '../testing/pages.ts';

const journey = startBrowserJourney([]);

it('the Shop screen draws changes a second, times and memory of the last minutes', async () => {
  const { consoles, shop } = journey();
  const page = await consoles.open(1);
  await goTo(page, 'Shop');
  await page.getByText('Details', { exact: true }).click();
  const charts = page.getByRole('region', { name: 'This workstation in the last five minutes' });
  const chartOf = (name: string) => charts.locator('dl > div').filter({ hasText: name }).getByRole('img');
  const peakOf = (name: string) => chartOf(name).getAttribute('aria-label');
  const soon = { timeout: 20_000 };

  let made = 0;
  const afterAChange = async () => {
    const id = `P-${++made}`;
    await fillShop(shop.url(1), [{ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', note: '' }]);
    return peakOf('Changes applied');
  };
  await expect.poll(afterAChange, soon).toMatch(/[1-9][\d.]* a second/);
  expect(await peakOf('until they are answered')).toMatch(/\d ms/);
  expect(await peakOf('Memory')).toMatch(/[1-9][\d.]* MB/);
  expect(await chartOf('Memory').locator('path').last().getAttribute('d')).toMatch(/^M.*L/);
});

/** Checks that all text is whole on the main screens of the demo's farm, at three sizes and in both languages. */
import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { connectPrinters, startDemoPrinters } from '#electron/cli/demo/demo-printers.ts';
import { FARM_MACHINES, openFarm, prepareFarmData } from '#electron/cli/demo/farm/farm.ts';
import { LATE_ORDER } from '#electron/cli/demo/farm/orders.ts';
import { ownerHeaders, seedAsOwner, signInAsOwner } from '#electron/test/support/owner.ts';
import { findOverflow } from '#renderer/test/support/layout.ts';
import { SETTINGS_SECTIONS } from '#renderer/shell/route.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { launchTestBrowser } from '../test/browser.ts';
import { findClippedText } from './clipped-text.ts';
import { addModel } from './scenes/models.ts';
import { startShop } from './shop.ts';

const LAPTOP = { width: 1366, height: 768 };
const SIZES = [{ width: 1920, height: 1080 }, { width: 390, height: 844 }, LAPTOP];

/** `ready` matches what appears last. `click` leads from the route to the screen. */
type Stop = Readonly<{ route: string; click?: string; ready: string }>;

const view = (n: number) => `.screen-actions .segments > :nth-child(${n})`;
const PRINTERS: Stop = {
  route: 'printers',
  click: view(1),
  ready: '.printer-tile[data-tone=task] .main-action .button',
};
const JOBS: Stop = { route: 'jobs', ready: '.jobs .column-finish time' };
const STOPS: readonly Stop[] = [
  JOBS,
  { route: 'jobs', click: 'tbody th a', ready: 'main dl' },
  { route: 'jobs/timeline', ready: '.timeline-bar' },
  { route: 'today', ready: 'main .task-action' },
  { route: 'printers', click: view(2), ready: '.printer-table' },
  { route: 'printers', click: view(3), ready: '.camera' },
  PRINTERS,
  { route: 'printers/X1C-05', ready: '.side-panel .trays' },
  { route: 'wall', ready: '.tile' },
  { route: 'orders', ready: '.orders tbody' },
  { route: `orders/${LATE_ORDER}`, ready: '.jobs tbody' },
  { route: 'orders/bookend', click: '.order-items a', ready: '.model-panel' },
  { route: 'stock', ready: '.stock-table tbody tr' },
  { route: 'filament', ready: 'main article' },
  { route: 'files', ready: 'main .thumbnail' },
  { route: 'reports', ready: 'main canvas' },
  ...SETTINGS_SECTIONS.map((name) => ({
    route: `settings/${name}`,
    ready: `main [aria-current][href$="/${name}"]`,
  })),
];

let browser: Browser;
beforeAll(async () => {
  browser = await launchTestBrowser();
  return () => browser.close();
});

async function openPage(locale: string): Promise<Page> {
  const page = await browser.newPage({ viewport: LAPTOP, locale, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  // The farm's first forecast takes long on a busy machine.
  page.setDefaultTimeout(120_000);
  return page;
}

/** Waits two frames, in which lists and the wall follow a new size. */
const settle = (page: Page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

const countWhollyVisible = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll(
      (all) => all.filter((element) => element.getBoundingClientRect().bottom <= innerHeight).length,
    );

describe('the farm', () => {
  let url: string;
  beforeAll(async () => {
    const shop = await startShop(['Office'], []);
    const printers = await startDemoPrinters(HOUR_MS, FARM_MACHINES);
    url = shop.urls[0] ?? '';
    const target = { url, headers: ownerHeaders(url) };
    const events = await prepareFarmData(target);
    await seedAsOwner(
      url,
      events.map(({ command }) => command),
    );
    await connectPrinters(target, printers);
    await openFarm(target, printers);
    await addModel(url);
    return () => Promise.all([shop.stop(), ...printers.map((printer) => printer.close())]);
  });

  it.each(['en-GB', 'de-DE'])(
    'has no clipped text, and shows a dozen printers and jobs: %s',
    async (locale) => {
      const page = await openPage(locale);
      await signInAsOwner(page.context(), url);
      const found: string[] = [];
      for (const stop of STOPS) {
        await page.goto(`${url}/#/${stop.route}`);
        if (stop.click) await page.locator(stop.click).first().click();
        await page.locator(stop.ready).first().waitFor({ state: 'attached' });
        for (const size of SIZES) {
          await page.setViewportSize(size);
          await settle(page);
          const problems = [
            ...(await page.evaluate(findClippedText)),
            ...(await page.evaluate(findOverflow)),
          ];
          found.push(...problems.map((problem) => `${stop.route} at ${size.width}: ${problem}`));
        }
        if (stop === PRINTERS || stop === JOBS)
          expect
            .soft(await countWhollyVisible(page, '.printer-tile, .jobs tbody [role=row]'), stop.route)
            .toBeGreaterThanOrEqual(12);
      }
      expect(found).toEqual([]);
    },
    // The suite's limit is for one screen.
    STOPS.length * 30_000,
  );
});

it('findClippedText reports each way of cutting text, and nothing that can be read', async () => {
  const page = await openPage('en-GB');
  await page.setContent(`<style>p, select, input { width: 60px; font: 16px/20px sans-serif }</style>
    <p style="overflow: hidden; white-space: nowrap; text-overflow: ellipsis">ends in an ellipsis</p>
    <p style="overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1">has one line</p>
    <div style="overflow: hidden; width: 30px"><p>narrow</p></div>
    <div style="overflow: hidden; height: 12px"><p style="margin: 0">low</p></div>
    <p style="overflow-wrap: anywhere">unbreakable</p>
    <select><option>a long choice</option></select><input placeholder="a long placeholder">
    <p style="overflow: hidden">wraps and is whole</p>
    <div style="overflow: hidden"><p style="overflow: auto; white-space: nowrap">scrolls into view</p></div>
    <p style="overflow: hidden; height: 1px; clip-path: inset(50%)">for screen readers</p>`);
  expect((await page.evaluate(findClippedText)).map((problem) => problem.split(' | ')[0])).toEqual([
    'ends in an ellipsis',
    'has one line',
    'narrow',
    'low',
    'unbreakable',
    'a long choice',
    'a long placeholder',
  ]);
});

import { expect, it, onTestFinished } from 'vitest';
import { launchTestBrowser } from '../test/browser.ts';
import { findMotion } from './motion.ts';

it('findMotion reports movement but not fades or slow spinners', async () => {
  const browser = await launchTestBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.setContent(`<style>@keyframes go { to { transform: rotate(1turn) } } @keyframes appear { from { opacity: 0 } }</style>
    <p class="appears" style="animation: appear 2s"></p>
    <p class="slides" style="transition: transform 0.2s"></p><p class="fades" style="transition: color 0.2s"></p>
    <p class="turns" style="animation: go 0.9s infinite"></p><p class="crawls" style="animation: go 4s infinite"></p>`);
  expect(await page.evaluate(findMotion)).toEqual(['p.slides', 'p.turns']);
});

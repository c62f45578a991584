import { expect, it } from 'vitest';
import type { PrinterStatus, WatchProblem } from '#shared/contract/printer-status.ts';
import { isAlarming, isExtruding, mayBeDark, printShownBy, problemAfter } from './rules.ts';
import { printingShop, printingStatus } from './testing/printing-shop.ts';

it.each([
  [[0.9], false],
  [[0.9, 0.85], true],
  [[0.9, 0.84], false],
  [[0.9, 0.1, 0.9], true],
  [[0.9, 0.1, 0.1, 0.9], false],
])('takes the scores %j for an alarm: %s', (scores, expected) => {
  expect(isAlarming(scores)).toBe(expected);
});

it.each<[WatchProblem | null, (WatchProblem | null)[], WatchProblem | null]>([
  [null, ['dark', 'dark'], null],
  [null, ['dark', null, 'dark'], null],
  [null, ['noPicture', 'dark', 'dark'], 'dark'],
  ['dark', ['dark', 'dark', null], 'dark'],
  ['dark', ['dark', null, 'dark'], 'dark'],
  ['dark', ['dark', null, null], null],
  // A camera that takes one picture a minute.
  ['frozen', [null, 'frozen', null], null],
])('turns the problem %s and the checks %j into %s', (standing, checks, expected) => {
  expect(problemAfter(standing, checks)).toBe(expected);
});

it('measures the light again once the size has changed, after five minutes, and while it is dark', () => {
  const lit = { at: 0, bytes: 100_000, isDark: false };
  const next = { at: 30_000, bytes: 104_000 };
  expect(mayBeDark(lit, next)).toBe(false);
  expect(mayBeDark(lit, { ...next, bytes: 20_000 })).toBe(true);
  expect(mayBeDark(lit, { ...next, at: 300_000 })).toBe(true);
  expect(mayBeDark({ ...lit, isDark: true }, next)).toBe(true);
});

const nozzle = (actual: number, target: number) => ({ heater: 'nozzle', actual, target }) as const;

it.each<[string, Partial<PrinterStatus>, boolean]>([
  ['prints', {}, true],
  ['is paused', { state: 'paused' }, false],
  ['is out of sight', { stale: true }, false],
  ['heats', { temperatures: [nozzle(150, 215)] }, false],
  [
    'levels with a warm nozzle',
    { filamentUsedMm: 0, progress: 0.01, temperatures: [nozzle(170, 170)] },
    false,
  ],
  ['prepares, and counts that as progress', { filamentUsedMm: null, layer: 0, progress: 0.2 }, false],
  ['reports only its progress', { filamentUsedMm: null, progress: 0.01 }, true],
  ['warms up its next tool', { temperatures: [nozzle(215, 215), nozzle(90, 215)] }, true],
])('checks a printer that %s: %s', (_, fields, expected) => {
  expect(isExtruding(printingStatus('P1', fields), printingShop().shop.print('P-0001'))).toBe(expected);
});

it('does not take the next print for the one that the records still name', () => {
  const { shop } = printingShop();
  expect(printShownBy(shop, printingStatus('P1'))?.id).toBe('P-0001');
  expect(printShownBy(shop, printingStatus('P1', { file: 'next.gcode' }))).toBeUndefined();
});

import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { aJob, aPrint } from '../../test/support/records.ts';
import { doneAt, progressOf, formatProgress, estimateUsedMg } from './progress-selectors.ts';

const job = aJob({ weightMg: 120_000, estimateSeconds: 3_600 });
const print = aPrint({ startedAt: 0, plannedMg: 120_000 });
const usedMg = (running: typeof print, of: typeof job, now: number) =>
  estimateUsedMg(running.materials[0]!, running, of, now);

it.each([
  [0, 0],
  [15 * MINUTE_MS, 30_000],
  [20 * MINUTE_MS + 100, 40_000],
  [90 * MINUTE_MS, 120_000],
  [-MINUTE_MS, 0],
])('estimates usage proportionally after %d ms, capped at the planned weight', (now, mg) => {
  expect(usedMg(print, job, now)).toBe(mg);
});

it('prefers the progress that the printer reports, with or without a time estimate', () => {
  const material = print.materials[0]!;
  expect(estimateUsedMg(material, print, job, 45 * MINUTE_MS, 0.1)).toBe(12_000);
  expect(estimateUsedMg(material, print, job, 45 * MINUTE_MS, 0)).toBe(0);
  expect(estimateUsedMg(material, print, { figures: {} }, 0, 0.5)).toBe(60_000);
});

it('excludes usage already charged to an earlier spool', () => {
  const earlier = [{ spool: 'S-1', usedMg: 40_000 }];
  const changed = aPrint({ startedAt: 0, plannedMg: 80_000, usedMg: 40_000, earlier });
  expect(usedMg(changed, job, 30 * MINUTE_MS)).toBe(20_000);
  expect(usedMg(changed, job, 10 * MINUTE_MS)).toBe(0);
  expect(usedMg(changed, job, 600 * MINUTE_MS)).toBe(80_000);
});

it('never estimates less than a mid-print weighing showed', () => {
  const weighed = aPrint({ startedAt: 0, plannedMg: 90_000, usedMg: 30_000 });
  expect(usedMg(weighed, job, 10 * MINUTE_MS)).toBe(30_000);
  expect(usedMg(weighed, job, 30 * MINUTE_MS)).toBe(60_000);
  expect(usedMg(weighed, aJob(), 30 * MINUTE_MS)).toBe(30_000);
});

it('gives no usage or end time without a time estimate', () => {
  expect(usedMg(print, aJob(), 30 * MINUTE_MS)).toBe(0);
  expect(doneAt(print, aJob())).toBeNull();
  expect(doneAt(print, job)).toBe(3_600_000);
});

describe('progressOf', () => {
  it.each([
    [0, 0, 60 * MINUTE_MS, null],
    [-5 * MINUTE_MS, 0, 60 * MINUTE_MS, null],
    [37.5 * MINUTE_MS, 62, 22.5 * MINUTE_MS, null],
    [60 * MINUTE_MS - 1, 99, 1, null],
    [60 * MINUTE_MS, 99, 0, 0],
    [72 * MINUTE_MS, 99, 0, 12 * MINUTE_MS],
  ])('reports the elapsed share after %d ms, capped at 99 per cent', (now, percent, leftMs, overMs) => {
    expect(progressOf(print, job, now)).toEqual({ percent, leftMs, overMs, doneAt: 60 * MINUTE_MS });
  });

  it('returns null without an estimate', () => {
    expect(progressOf(print, aJob(), 30 * MINUTE_MS)).toBeNull();
  });

  it.each([
    [ENGLISH, '12 min over estimate', /^25% \(estimated\) · ETA \d\d:\d\d/],
    [
      createTranslator({ language: 'de', locale: 'de' }),
      '12 min über der Schätzung',
      /^25 % \(geschätzt\) · fertig \d\d:\d\d/,
    ],
  ])('labels progress as estimated and reports an overrun', (translator, over, part) => {
    const format = (now: number) => formatProgress(translator, progressOf(print, job, now)!, now);
    expect(format(72 * MINUTE_MS)).toBe(over);
    expect(format(15 * MINUTE_MS)).toMatch(part);
  });
});

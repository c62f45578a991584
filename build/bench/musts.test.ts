import { describe, expect, it } from 'vitest';
import { compared, type Loaded, sideOf } from './loaded.ts';
import { MUSTS, verdictOf } from './musts.ts';
import type { Rates, Result } from './part.ts';
import { figureOf } from './spread.ts';
import { summary, tables } from './words.ts';

const load = (perSecond: number): Loaded => ({ perSecond, p50: 1, p99: 2, refused: 0, unanswered: 0 });
const WRITES = { kind: 'rates', what: 'writes', must: { median: { atLeast: 1.7 } } } as const;
const besideEtcd = (ours: number): Rates => ({ ...WRITES, ...compared([[load(ours)], [load(1_000)]]) });
const WITHOUT_ETCD: Rates = { ...WRITES, ours: sideOf([load(9_000)]) };
/** Fifty times: that median, and once the worst. */
const killed = (median: number, worst = median) =>
  figureOf('kill -9', 'ms', [...Array<number>(49).fill(median), worst], MUSTS.killed);
const flat = (...sample: number[]) => figureOf('large ÷ small', '×', sample, MUSTS.flat);

describe('a must', () => {
  it.each<[string, Result]>([
    ['a rate that just reaches it', besideEtcd(1_700)],
    ['a median and a worst time that are just within it', killed(200, 600)],
    ['a median between its bounds, whatever single rounds were', flat(0.5, 1, 1.5)],
  ])('is met by %s', (_, result) => expect(verdictOf(result)).toBe('met'));

  it.each<[string, Result]>([
    ['a rate just below it', besideEtcd(1_699)],
    ['a median above it', killed(201)],
    ['one time above its worst', killed(60, 601)],
    ['one such time, however few there were', figureOf('kill -9', 'ms', [60, 60, 601], MUSTS.killed)],
    ['a median below its bounds', flat(0.79)],
    ['a median above its bounds', flat(1.21)],
  ])('is missed by %s', (_, result) => expect(verdictOf(result)).toBe('missed'));

  it.each<[string, Result]>([
    ['a rate without etcd’s', WITHOUT_ETCD],
    [
      'a rate beside an etcd that failed',
      { ...WRITES, ...compared([[load(900)], [{ ...load(0), unanswered: 7 }]]) },
    ],
    ['fewer times than it asks for', figureOf('kill -9', 'ms', [60], MUSTS.killed)],
    ['what this system does not tell', flat(Number.NaN)],
  ])('is neither met nor missed by %s', (_, result) => expect(verdictOf(result)).toBeNull());

  it('stands in the row of its figure, with the verdict', () => {
    const told = tables([besideEtcd(900), killed(50), flat(1)]);
    expect(told).toContain('| median ≥ 1.70 × | **missed** |');
    expect(told).toContain('| median ≤ 200 ms, worst of 50 ≤ 600 ms | met |');
    expect(told).toContain('| median ≥ 0.80 ×, median ≤ 1.20 × | met |');
  });
});

describe('the end of a run', () => {
  it('counts the musts, and names those that were missed', () => {
    expect(summary([killed(50), besideEtcd(900), figureOf('memory', 'MB', [1]), flat(2)])).toBe(
      'Musts: 1 met, 2 missed.\n- missed: writes\n- missed: large ÷ small',
    );
  });

  it('does not pass over what was not held against its must, or not measured', () => {
    expect(summary([killed(50), WITHOUT_ETCD, { kind: 'left out', what: 'a cut', why: 'no root' }])).toBe(
      'Musts: 1 met, 0 missed.\n- not judged: writes\n- not measured: a cut',
    );
  });
});

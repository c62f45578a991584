import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sumBy } from '../../lib/arrays.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import { shortagesOf, stockOf } from '../spools/stock.ts';
import { StockPool } from '../filaments/stock-pool.ts';
import { waitingJob } from '../testing/waiting-job.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const shop = () => new ShopFixture().do(printer('P1', { slots: 4 }));
const start = (id: string, from?: string, anyway = false) =>
  ({ type: 'job.start', id, printer: 'P1', spool: from, anyway }) as const;
const suggest = (fixture: ShopFixture, id: string) => waitingJob(fixture, fixture.job(id));
const shortGrams = (fixture: ShopFixture, ...ids: string[]) =>
  ids.map((id) => sumBy(suggest(fixture, id).shortfalls, 'shortMg') / G);
const mismatch = (code: string) => ({ code: 'doesNotFit', params: { reasons: [{ code }] } });

describe('a job queued before its filament is in stock', () => {
  const asa = { material: 'ASA', colour: 'White' };
  const ordered = () => shop().do(spool('Other'), job('J', { ...asa, weightMg: 300 * G, copies: 2 }));

  it('waits with its shortfall and starts after the delivery', () => {
    const fixture = ordered();
    expect(suggest(fixture, 'J').reasons).toEqual([{ code: 'shortfall', ...asa, shortMg: 600 * G }]);
    fixture.do(
      { type: 'printer.edit', id: 'P1', slots: 1 },
      { type: 'spool.move', id: 'Other', printer: 'P1' },
    );
    expect(fixture.refusal(start('J', undefined, true))).toMatchObject(mismatch('shortfall'));
    fixture.do(spool('A', {}, asa));
    expect(suggest(fixture, 'J')).toMatchObject({ reasons: [], shortfalls: [] });
    expect(fixture.refusal(start('J', 'A'))).toBe('accepted');
  });

  it('can start the copies that are covered', () => {
    const fixture = ordered().do(spool('A', { remainingMg: 400 * G }, asa));
    expect(suggest(fixture, 'J')).toMatchObject({ reasons: [], shortfalls: [{ shortMg: 200 * G }] });
    expect(shortGrams(fixture.do(start('J', 'A')), 'J')).toEqual([200]);
  });

  it('is on the reorder list, with or without a matching filament', () => {
    const fixture = ordered().do(job('K', { material: 'asa', colour: 'white' }));
    expect(shortagesOf(fixture)).toEqual([{ ...asa, shortMg: 700 * G, jobs: ['J', 'K'], filament: null }]);
    fixture.do({ type: 'filament.create', id: 'F', ...asa, reorderBelowMg: 50 * G });
    expect(shortagesOf(fixture)).toMatchObject([{ filament: 'F' }]);
    expect(stockOf(fixture)).toMatchObject([{ shortMg: 0 }, { shortMg: 700 * G, missingMg: 750 * G }]);
  });
});

describe('jobs that compete for stock', () => {
  const large = { weightMg: 800 * G };

  it('are covered in queue order', () => {
    const fixture = shop().do(spool('A'), job('J1', large), job('J2', large));
    expect(shortGrams(fixture, 'J1', 'J2')).toEqual([0, 600]);
    const refusal = {
      code: 'insufficientFilament',
      params: { spool: 'A', availableMg: 200 * G, requiredMg: 800 * G },
    };
    expect(fixture.refusal(start('J2', 'A'))).toEqual(refusal);
    expect(fixture.refusal({ type: 'job.edit', id: 'J2', spool: 'A' })).toEqual(refusal);
    fixture.do({ type: 'job.move', id: 'J2', before: 'J1' });
    expect(shortGrams(fixture, 'J1', 'J2')).toEqual([600, 0]);
    expect(shortGrams(fixture.do(start('J2', 'A')), 'J1')).toEqual([600]);
  });

  it('leave a colour to the job that requires it', () => {
    const fixture = shop().do(spool('A'), spool('B', {}, { colour: 'Red' }));
    fixture.do(job('ANY', large), job('BLACK', { ...large, colour: 'Black' }));
    expect(shortGrams(fixture, 'ANY', 'BLACK')).toEqual([0, 0]);
    expect(suggest(fixture, 'ANY').places).toMatchObject([{ spool: 'B', obstacles: [] }]);
    expect(fixture.refusal(start('ANY', 'A'))).toMatchObject(mismatch('neededLater'));
    expect(shortGrams(fixture.do(start('ANY', 'A', true)), 'BLACK')).toEqual([600]);
  });
});

describe('matching', () => {
  it.each([
    ['material', { material: 'PLA' }, { material: 'PLA+' }, { material: 'PLA-CF' }],
    ['colour', { colour: 'Grey' }, { colour: 'Gray' }, { colour: 'Green' }],
  ])('accepts another name for the %s, but not a different one', (code, wanted, same, different) => {
    const fixture = shop().do(spool('A', {}, same), spool('B', {}, different), job('J', wanted));
    expect(fixture.refusal(start('J', 'B'))).toMatchObject(mismatch(code));
    expect(fixture.refusal(start('J', 'A'))).toBe('accepted');
  });

  it('applies families to the materials that a printer allows', () => {
    const fixture = new ShopFixture().do(printer('P1', { materials: ['PLA'] }));
    for (const material of ['PLA+', 'PLA-CF'])
      fixture.do(spool(material, {}, { material }), job(material, { material }));
    expect(fixture.refusal(start('PLA-CF', 'PLA-CF'))).toMatchObject(mismatch('notAllowed'));
    expect(fixture.refusal(start('PLA+', 'PLA+'))).toBe('accepted');
  });
});

it('a stock pool hands out the maximum flow after every demand, whatever trials come between', async () => {
  const ids = ['a', 'b', 'c', 'd'];
  const subsets = Array.from({ length: 16 }, (_, bits) => ids.filter((_, n) => (bits >> n) & 1));
  const demands = fc.array(fc.record({ accepts: fc.shuffledSubarray(ids), mg: fc.nat(30) }));
  await fc.assert(
    fc.property(fc.array(fc.nat(30), { minLength: 4, maxLength: 4 }), demands, (amounts, all) => {
      const free = new Map(ids.map((id, n) => [id, amounts[n]!]));
      const pool = new StockPool(free);
      let takenMg = 0;
      all.forEach(({ accepts, mg }, n) => {
        pool.trial(() => pool.take(['a'], Infinity));
        takenMg += pool.take(accepts, mg);
        // The maximum flow equals the minimum cut: some filaments, plus every demand that reaches past them.
        const cuts = subsets.map((cut) => {
          const outside = all
            .slice(0, n + 1)
            .filter((claim) => claim.accepts.some((id) => !cut.includes(id)));
          return cut.reduce((sum, id) => sum + free.get(id)!, sumBy(outside, 'mg'));
        });
        expect(takenMg).toBe(Math.min(...cuts));
      });
    }),
    { numRuns: fuzzRuns(300) },
  );
});

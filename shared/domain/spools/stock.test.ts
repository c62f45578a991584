import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sumBy } from '../../lib/arrays.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import { shortagesOf, stockOf } from './stock.ts';
import { keepsSpools } from '../jobs/allocation.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { freeOn } from './schema.ts';
import { commandLogs } from '../testing/commands.ts';
import { job, ShopFixture } from '../testing/shop-fixture.ts';

const G = 1_000;
const filament = (id: string, maker: string, colour: string, reorderBelowMg: number | null = null) =>
  ({ type: 'filament.create', id, maker, material: 'PLA', colour, hex: null, reorderBelowMg }) as const;
const spool = (id: string, filamentId: string, mg: number) =>
  ({ type: 'spool.create', id, filament: { id: filamentId }, totalMg: mg, remainingMg: mg }) as const;

function summarise(fixture: ShopFixture) {
  return Object.fromEntries(
    stockOf(fixture).map(({ filament: { id }, demandedMg, freeMg, missingMg }) => [
      id,
      [demandedMg / G, freeMg / G, missingMg / G],
    ]),
  );
}

describe('stockOf', () => {
  it('subtracts spool and colour reservations from the remaining weight', () => {
    const fixture = new ShopFixture()
      .do(filament('F1', 'One', 'Red', 800 * G))
      .do(spool('A', 'F1', 500 * G))
      .do(spool('B', 'F1', 400 * G))
      .do(job('J1', { spool: 'A' }))
      .do(job('J2', { weightMg: 50 * G, colour: 'RED' }));
    expect(summarise(fixture)).toEqual({ F1: [50, 750, 50] });
    expect(stockOf(fixture)).toMatchObject([{ spools: 2, remainingMg: 900 * G, reservedMg: 100 * G }]);
  });

  it('splits a demand between matching filaments in proportion to their free weight', () => {
    const fixture = new ShopFixture()
      .do(filament('F1', 'One', 'Red'))
      .do(filament('F2', 'Two', 'red'))
      .do(filament('F3', 'One', 'Blue'))
      .do(spool('A', 'F1', 100 * G))
      .do(spool('B', 'F2', 300 * G))
      .do(spool('C', 'F3', 700 * G))
      .do(job('J1', { colour: 'Red' }))
      .do(job('J2'));
    // J1 is split 25 and 75 between the reds. That leaves 75, 225 and 700 free to share J2.
    expect(summarise(fixture)).toEqual({ F1: [32.5, 67.5, 0], F2: [97.5, 202.5, 0], F3: [70, 630, 0] });
  });

  it('omits retired spools, and retired filaments without spools', () => {
    const fixture = new ShopFixture()
      .do(filament('F1', 'One', 'Red', 100 * G))
      .do(filament('F2', 'Two', 'Red'))
      .do(spool('A', 'F1', 500 * G))
      .do({ type: 'spool.retire', id: 'A' })
      .do({ type: 'filament.retire', id: 'F2' });
    expect(summarise(fixture)).toEqual({ F1: [0, 0, 100] });
  });

  it('reports every waiting gram as allocated or short, and allocates none twice', async () => {
    await fc.assert(
      fc.property(commandLogs, (log) => {
        const fixture = new ShopFixture();
        for (const command of log) fixture.try(command);
        const stock = stockOf(fixture);
        const wanted = [...fixture.jobs.values()]
          .filter(({ completedAt, approval }) => completedAt === null && approval !== 'pending')
          .flatMap((open) =>
            open.materials.map((material) => ({
              mg: material.spool === null ? waitingCopies(open) * material.weightMg : 0,
            })),
          );
        // Retiring the last filament leaves a shop without spool records, in which nothing is short.
        const wantedMg = keepsSpools(fixture) ? sumBy(wanted, 'mg') : 0;
        expect(sumBy(stock, 'demandedMg') + sumBy(shortagesOf(fixture), 'shortMg')).toBe(wantedMg);
        for (const {
          filament: { id },
          demandedMg,
        } of stock) {
          const spools = [...fixture.spools.values()].filter(
            (sibling) => sibling.filament === id && !sibling.retired,
          );
          expect(demandedMg).toBeLessThanOrEqual(
            spools.reduce((sum, sibling) => sum + Math.max(0, freeOn(sibling)), 0),
          );
          expect(Number.isSafeInteger(demandedMg)).toBe(true);
        }
      }),
      { numRuns: fuzzRuns(100) },
    );
  });
});

/** The queue shown on a printer's page. */
import { expect, it } from 'vitest';
import type { Job } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { aFilament, aJob, aPrinter, aSpool, table } from '../../test/support/records.ts';
import { jobsFor } from './queue-selectors.ts';

const any = { printer: null, spool: null, material: 'PLA' };

function queueOn(printer: string, ...jobs: readonly Job[]): readonly string[] {
  const shop = Object.assign(new ShopTables(), {
    jobs: table(...jobs),
    printers: table(
      aPrinter({ loaded: ['S-0001'], nozzlesUm: [400] }),
      aPrinter({ id: 'XL-1', nozzlesUm: [600] }),
    ),
    spools: table(aSpool()),
    filaments: table(aFilament()),
  });
  return jobsFor(shop, printer);
}

it('lists the jobs that name or fit the printer, in queue order', () => {
  const jobs = [
    aJob({ id: 'J-1', ...any, rank: 3 }),
    aJob({ id: 'J-2', rank: 1 }),
    aJob({ id: 'J-3', ...any, nozzleUm: 600, rank: 2 }),
  ];
  expect(queueOn('MK4S-1', ...jobs)).toEqual(['J-2', 'J-1']);
  expect(queueOn('XL-1', ...jobs)).toEqual(['J-3', 'J-1']);
});

it('lists held jobs and jobs short of filament only if they name the printer', () => {
  const held = aJob({ id: 'J-1', held: true, rank: 1 });
  const heldForAny = aJob({ id: 'J-2', ...any, held: true, rank: 2 });
  const heavy = aJob({ id: 'J-3', weightMg: 900_000, rank: 3 });
  const heavyForAny = aJob({ id: 'J-4', ...any, weightMg: 900_000, rank: 4 });
  expect(queueOn('MK4S-1', held, heldForAny, heavy, heavyForAny)).toEqual(['J-1', 'J-3']);
});

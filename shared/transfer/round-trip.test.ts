/** Exporting and re-importing CSV loses nothing. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { SHEET_NAMES, type SheetName } from '../contract/import-export.ts';
import { CommandSchema } from '../domain/commands.ts';
import { withMaterials } from '../domain/jobs/materials.ts';
import type { Job, Shop } from '../domain/model.ts';
import { isFinished } from '../domain/state/indexes.ts';
import { Tables } from '../domain/state/tables.ts';
import { commandLogs } from '../domain/testing/commands.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { BYTE_ORDER_MARK, DELIMITERS, unescapeFormula, parseCsv, writeCsv } from './csv.ts';
import { planSteps } from './plan.ts';
import { SHEETS } from './sheets/index.ts';
import { writeSheet } from './sheets/write.ts';
import { drain } from '../domain/steps.ts';
import { importCsv, csvOf, planCsv, applyCommands } from './testing/import-csv.ts';
import { shopOf, shops } from './testing/shops.ts';

const anyShop = fc.oneof(shops, commandLogs.map(shopOf));
/** Products have a test of their own, since retired ones are not exported. */
const names = SHEET_NAMES.filter((name) => name !== 'products');

const idsOf = ({ archive: { jobs } }: Tables) =>
  Array.from({ length: jobs.length }, (_, at) => jobs.at(at)?.id);

/** Parses CSV to unescaped cells. */
const cellsOf = (csv: string) =>
  [...parseCsv(csv)].flatMap((row) => (row.kind === 'row' ? [row.cells.map(unescapeFormula)] : []));

describe('re-importing an export into the same shop changes nothing', () => {
  it.each(names)('%s', async (name) => {
    // Semicolon files usually have decimal commas, so decimal points would be ambiguous.
    const anyDelimiter = fc.constantFrom(...DELIMITERS.filter((delimiter) => delimiter !== ';'));
    await fc.assert(
      fc.property(anyShop, anyDelimiter, (shop, delimiter) => {
        const written = [...writeSheet(SHEETS[name], shop, { includeArchived: true, withBom: true })].join(
          '',
        );
        const csv = [BYTE_ORDER_MARK, ...writeCsv(cellsOf(written), delimiter)].join('');
        const plan = drain(planSteps(SHEETS[name], parseCsv(csv), shop));
        expect(plan).toMatchObject({ creates: [], changes: [], commands: [], errors: [] });
        const archived = name === 'jobs' ? new Set(idsOf(shop)).size : 0;
        expect(plan.same).toHaveLength(shop[SHEETS[name].table].size + archived);
      }),
      { numRuns: fuzzRuns(60) },
    );
  });
});

/** A sheet's cells by header, excluding computed columns. */
function userFields(name: SheetName, shop: Tables, excluded: readonly string[] = []) {
  const columns = SHEETS[name].columns.filter(
    ({ computed, header }) => !computed && !excluded.includes(header),
  );
  return [...SHEETS[name].records(shop, false)]
    .map((record) => SHEETS[name].rowOf?.(record, shop) ?? record)
    .filter((row) => name !== 'jobs' || !isFinished(row as Job))
    .map((row) => columns.map(({ header, write }) => `${header}: ${write(row)}`).join('\n'))
    .sort();
}

/** Spools of a retired filament cannot be imported if an identical filament is active. */
const hasRetiredFilamentSpools = (shop: Shop) =>
  [...shop.spools.values()].some(({ filament }) => shop.filaments.get(filament)?.retired === true);

it('importing an export into an empty shop reproduces the records', async () => {
  await fc.assert(
    fc.property(anyShop, (shop) => {
      fc.pre(!hasRetiredFilamentSpools(shop));
      const other = new Tables();
      for (const name of ['filament', 'printers', 'spools'] as const) {
        expect(importCsv(name, csvOf(name, shop), other)).toMatchObject({
          changes: [],
          same: [],
          errors: [],
        });
        expect(userFields(name, other)).toEqual(userFields(name, shop));
      }
    }),
    { numRuns: fuzzRuns(100) },
  );
});

it('open jobs are imported as queued, with their remaining copies', async () => {
  await fc.assert(
    fc.property(anyShop, (shop) => {
      fc.pre(!hasRetiredFilamentSpools(shop));
      // A weighing or rename may have overbooked the source shop, so give the target plenty of stock.
      const target = new Tables();
      for (const name of ['filament', 'printers'] as const) importCsv(name, csvOf(name, shop), target);
      const full = csvOf('spools', withFullSpools(shop));
      expect(importCsv('spools', full, target).errors).toEqual([]);
      const expected = withoutRetiredSpools(shop);
      const [header = '', ...rows] = csvOf('jobs', shop).split('\r\n');
      const open = [
        header,
        ...rows.slice(0, [...shop.jobs.values()].filter((job) => !isFinished(job)).length),
      ].join('\r\n');
      expect(importCsv('jobs', open, target).errors).toEqual([]);
      const excluded = ['Status', 'Copies', 'Copies done', 'Good parts'];
      expect(userFields('jobs', target, excluded)).toEqual(userFields('jobs', expected, excluded));
      for (const { id, status, copies, done } of target.jobs.values()) {
        const original = shop.jobs.get(id);
        expect({ id, status, copies, done }).toEqual({
          id,
          status: 'Queued',
          done: 0,
          copies: (original?.copies ?? 0) - (original?.done ?? 0),
        });
      }
    }),
    { numRuns: fuzzRuns(100) },
  );
});

describe('a job whose spool was retired mid-print', () => {
  const reel = { filament: { product: { material: 'PLA', colour: 'Red' } }, totalMg: 9, remainingMg: 9 };
  const shop = shopOf([
    { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' },
    { type: 'spool.create', id: 'empty', ...reel },
    { type: 'spool.create', id: 'next', ...reel },
    { type: 'job.create', id: 'J', spool: 'empty', file: 'a.gcode', weightMg: 5 },
    { type: 'job.start', id: 'J', printer: 'P', anyway: true },
    { type: 'job.changeSpool', id: 'J', spool: 'next', usedMg: 2 },
    { type: 'spool.retire', id: 'empty' },
  ]);
  const jobs = csvOf('jobs', shop);
  const refused = [{ message: 'Spool empty is retired.' }];
  function withSameStock(): Tables {
    const other = new Tables();
    for (const name of ['filament', 'printers', 'spools'] as const) importCsv(name, csvOf(name, shop), other);
    return other;
  }

  it('is imported for matching filament, with a warning', () => {
    const other = withSameStock();
    expect(importCsv('jobs', jobs, other)).toMatchObject({
      errors: [],
      warnings: [{ line: 2, message: 'spool empty is retired: the job will use PLA Red instead' }],
    });
    expect(viewJob(other, other.jobs.get('J'))).toMatchObject({
      status: 'Queued',
      spool: null,
      material: 'PLA',
      colour: 'Red',
    });
  });

  it('is unchanged by a second import, in either shop', () => {
    const other = withSameStock();
    importCsv('jobs', jobs, other);
    for (const either of [shop, other])
      expect(planCsv('jobs', jobs, either)).toMatchObject({ commands: [], errors: [], warnings: [] });
  });

  it('keeps the material given in its row', () => {
    const petg = 'File,Weight (g),Spool,Material,Status\nb.gcode,0.001,empty,PETG,Running';
    expect(planCsv('jobs', petg, withSameStock()).commands).toMatchObject([{ material: 'PETG' }]);
  });

  it('does not lose a spool assigned since the first import', () => {
    const other = withSameStock();
    importCsv('jobs', jobs, other);
    applyCommands([CommandSchema.parse({ type: 'job.edit', id: 'J', spool: 'next' })], other);
    expect(planCsv('jobs', jobs, other).commands).toEqual([]);
  });

  it('does not make a retired spool valid for new jobs', () => {
    const order = 'File,Weight (g),Spool\nb.gcode,0.001,empty';
    expect(planCsv('jobs', order, withSameStock()).errors).toMatchObject(refused);
  });
});

/** Copies the jobs, replacing a retired spool with the job's material, or else the spool's. */
function withoutRetiredSpools({ jobs, spools, filaments }: Shop): Tables {
  const expected = new Tables();
  for (const job of jobs.values()) {
    const materials = job.materials.map((entry) => {
      const spool = spools.get(entry.spool);
      const filament = spool?.retired === true ? filaments.get(spool.filament) : undefined;
      const { material, colour } = entry.material === null && filament ? filament : entry;
      const colourRequired = entry.colourRequired || entry.material === null;
      return filament ? { ...entry, spool: null, material, colour, colourRequired } : entry;
    });
    const entity = { ...job, ...withMaterials(materials) };
    expected.commit([{ table: 'jobs', id: job.id, entity }]);
  }
  return expected;
}

/** Copies the filaments and spools, with enough weight for any reservation. */
function withFullSpools(shop: Tables): Tables {
  const full = new Tables();
  for (const filament of shop.filaments.values())
    full.commit([{ table: 'filaments', id: filament.id, entity: filament }]);
  for (const spool of shop.spools.values()) {
    const entity = { ...spool, totalMg: 100_000_000, remainingMg: 100_000_000 };
    full.commit([{ table: 'spools', id: spool.id, entity }]);
  }
  return full;
}

it('exports an edited archived job once, in its latest version', () => {
  const log = Array.from({ length: 201 }, (_, i) => `J${i}`).flatMap((id) => [
    { type: 'job.create', id, spool: 'S', file: 'a.gcode', weightMg: 1 } as const,
    { type: 'job.cancel', id } as const,
  ]);
  const product = { material: 'PLA', colour: 'Red' };
  const shop = shopOf([
    { type: 'spool.create', id: 'S', filament: { product }, totalMg: 9, remainingMg: 9 },
    ...log,
    { type: 'job.edit', id: 'J0', note: 'found again' },
  ]);
  expect(shop.archive.jobs.length).toBe(2);
  expect(csvOf('jobs', shop, true).match(/^J0,.*$/gm)).toEqual([expect.stringContaining('found again')]);
  expect(planCsv('jobs', csvOf('jobs', shop, true), shop).same).toHaveLength(201);
});

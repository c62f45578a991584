/** Generators for command logs about a single job. */
import * as fc from 'fast-check';
import type { Command, CommandInput, InternalCommand } from '../commands.ts';
import { withSetup, maybe, mg, nullable, type, used } from './commands.ts';
import { file, plate } from './files.ts';
import { partOfFiles } from './parts.ts';

const jobId = fc.constant('J-0001');
const spoolId = fc.constantFrom('S-0001', '🧵e\u0301');
const printerId = fc.constantFrom('PR-0001', 'ﬁ İ');
const printId = fc.constantFrom(undefined, undefined, 'P-0001', 'P-0002');
const copies = fc.integer({ min: 1, max: 3 });

const whilePrinting: readonly fc.WeightedArbitrary<CommandInput>[] = [
  {
    weight: 3,
    arbitrary: fc.record({
      type: type('job.start'),
      id: jobId,
      printer: printerId,
      spool: maybe(spoolId),
      anyway: fc.constant(true),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      type: type('job.changeSpool'),
      id: jobId,
      print: printId,
      spool: spoolId,
      usedMg: fc.oneof(fc.constant(0), maybe(used)),
    }),
  },
  { weight: 3, arbitrary: fc.record({ type: type('job.edit'), id: jobId, copies }) },
  { weight: 1, arbitrary: fc.record({ type: type('job.edit'), id: jobId, spool: nullable(spoolId) }) },
  { weight: 2, arbitrary: fc.record({ type: type('job.finish'), id: jobId, print: printId }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: type('job.fail'), id: jobId, print: printId, retry: fc.boolean() }),
  },
  { weight: 4, arbitrary: fc.record({ type: type('spool.retire'), id: spoolId }) },
  { weight: 1, arbitrary: fc.record({ type: type('spool.restore'), id: spoolId }) },
  { weight: 1, arbitrary: fc.record({ type: type('spool.weigh'), id: spoolId, remainingMg: mg }) },
  {
    weight: 8,
    arbitrary: fc.record({ type: type('activity.undo'), id: fc.integer({ min: 6, max: 13 }).map(String) }),
  },
];

const history = fc.array(fc.oneof(...whilePrinting), { maxLength: 40, size: 'max' });

/**
 * One job's history from its first start, with spool changes, retirements and edits to its copies. General
 * random logs rarely have so many consecutive steps about one job.
 */
export const singleJobLogs: fc.Arbitrary<readonly Command[]> = fc
  .tuple(nullable(fc.constant('S-0001')), copies, history)
  .map(([spool, copies, inputs]) =>
    withSetup([
      { type: 'job.create', id: 'J-0001', file: 'a.gcode', weightMg: 40, material: 'PLA', spool, copies },
      { type: 'job.start', id: 'J-0001', printer: 'PR-0001', spool: 'S-0001' },
      ...inputs,
    ]),
  );

/**
 * Like `singleJobLogs`, but starts with a job whose spool was retired in mid-print, which random logs rarely
 * reach.
 */
export const retiredSpoolLogs: fc.Arbitrary<readonly Command[]> = history.map((inputs) =>
  withSetup([
    { type: 'job.create', id: 'J-0001', file: 'a.gcode', weightMg: 40, spool: 'S-0001' },
    { type: 'job.start', id: 'J-0001', printer: 'PR-0001' },
    { type: 'job.changeSpool', id: 'J-0001', spool: '🧵e\u0301', usedMg: 0 },
    { type: 'spool.retire', id: 'S-0001' },
    { type: 'job.edit', id: 'J-0001', copies: 3 },
    { type: 'job.fail', id: 'J-0001' },
    ...inputs,
  ]),
);

const tool = fc.integer({ min: 0, max: 1 });
const anySpool = fc.oneof(spoolId, fc.constantFrom('A', 'B'));
const perToolSteps: readonly fc.Arbitrary<CommandInput>[] = [
  fc.record({ type: type('job.changeSpool'), id: jobId, tool, spool: anySpool, usedMg: maybe(used) }),
  fc.record({
    type: type('job.finish', 'job.fail'),
    id: jobId,
    usedMg: maybe(mg),
    materials: fc.array(fc.record({ tool, usedMg: used }), { maxLength: 1 }),
  }),
  fc.record({ type: type('spool.weigh'), id: anySpool, remainingMg: used }),
  fc.record({ type: type('spool.retire'), id: anySpool }),
  fc.record({ type: type('activity.undo'), id: fc.integer({ min: 11, max: 16 }).map(String) }),
];

/** The history of a job with two materials. It starts on small spools, which run out and may be shared. */
export const runOutLogs: fc.Arbitrary<readonly Command[]> = fc
  .tuple(
    anySpool,
    fc.constantFrom(20, 70),
    fc.array(fc.oneof(...whilePrinting, ...perToolSteps.map((arbitrary) => ({ weight: 5, arbitrary }))), {
      maxLength: 30,
      size: 'max',
    }),
  )
  .map(([second, firstMg, inputs]) =>
    withSetup([
      { type: 'printer.edit', id: 'PR-0001', slots: 3 },
      ...['A', 'B'].flatMap((id, n): CommandInput[] => [
        { type: 'spool.create', id, filament: { id: 'F-0001' }, totalMg: 30, remainingMg: 30 },
        { type: 'spool.move', id, printer: 'PR-0001', slot: n + 1 },
      ]),
      {
        type: 'job.create',
        file: 'a.gcode',
        copies: 2,
        estimateSeconds: 2,
        materials: [firstMg, 50].map((weightMg) => ({ material: 'PLA', weightMg })),
      },
      {
        type: 'job.start',
        id: 'J-0001',
        printer: 'PR-0001',
        spool: 'A',
        spools: [{ tool: 1, spool: second }],
        anyway: true,
      },
      ...inputs,
    ]),
  );

const parts = fc.integer({ min: 1, max: 9 });
const badParts = fc.integer({ min: 1, max: 3 });

const partsHistory = fc.array(
  fc.oneof<fc.WeightedArbitrary<CommandInput>[]>(
    ...whilePrinting,
    {
      weight: 6,
      arbitrary: fc.record({
        type: type('job.start'),
        id: jobId,
        printer: printerId,
        spool: spoolId,
        anyway: fc.constant(true),
      }),
    },
    {
      weight: 6,
      arbitrary: fc.record({
        type: type('job.finish'),
        id: jobId,
        print: printId,
        badParts: maybe(badParts),
      }),
    },
    {
      weight: 8,
      arbitrary: fc.record({
        type: type('job.reject'),
        id: jobId,
        print: printId,
        parts: maybe(badParts),
        reason: fc.constant('Warped'),
      }),
    },
    { weight: 2, arbitrary: fc.record({ type: type('job.edit'), id: jobId, parts: nullable(parts) }) },
    { weight: 1, arbitrary: fc.record({ type: type('job.edit'), id: jobId, partsPerPlate: copies }) },
  ),
  { maxLength: 40, size: 'max' },
);

const plateFor = (printerModel: string, objectCount: number, weightMg: number) =>
  file(printerModel, {
    printerModel,
    plates: [
      plate({
        objectCount,
        filaments: [{ tool: 0, material: 'PLA', colourHex: null, weightMg, lengthMm: null }],
      }),
    ],
  });

/** One job's history with rejected parts. Unless it has no file, its printers' plates hold different numbers of them. */
export const partsLogs: fc.Arbitrary<readonly (Command | InternalCommand)[]> = fc
  .tuple(
    fc.record({ spool: nullable(spoolId), parts: fc.option(parts, { freq: 2 }), partsPerPlate: copies }),
    fc.constantFrom({ part: 'clip' }, { file: 'a.gcode', weightMg: 30, material: 'PLA' }),
    partsHistory,
  )
  .map(([order, source, inputs]) => [
    plateFor('MK4S', order.partsPerPlate, 30),
    plateFor('Voron 2.4', 2, 25),
    ...withSetup([
      partOfFiles('clip', 'MK4S', 'Voron 2.4'),
      { type: 'job.create', id: 'J-0001', ...source, ...order },
      ...inputs,
    ]),
  ]);

/**
 * Command generators. Ids, products and weights come from small ranges, so that commands conflict and reach
 * every rule.
 */
import * as fc from 'fast-check';
import { CommandSchema } from '../commands.ts';
import type { Command, CommandInput } from '../commands.ts';

// Some ids look generated. Others stress string handling: a ligature, a letter that grows in lower case, an
// inherited property name.
const printer = fc.constantFrom('PR-0001', 'PR-0002', 'ﬁ İ');
const spool = fc.constantFrom('S-0001', 'S-0002', '🧵e\u0301');
const job = fc.constantFrom('J-0001', 'J-0002', 'J-0003', 'toString');
const filament = fc.constantFrom('F-0001', 'F-0002', 'F-0003');
const optionalId = (id: fc.Arbitrary<string>) => fc.option(id, { nil: undefined });
/** Every colour that the generators use. */
export const COLOURS = ['Red', 'red', 'Blue', 'ẞ'] as const;
const MATERIALS = ['PLA', 'PETG'] as const;
const colour = fc.constantFrom(...COLOURS);
const maker = fc.constantFrom('', 'eSun');
const note = fc.constantFrom('', 'urgent', '×2 🧵');
export const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined });
export const nullable = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(value);
const material = fc.constantFrom('PLA', ...MATERIALS);
const product = fc.record({
  maker,
  material,
  colour,
});
// Biased towards small weights, to cause shortages.
export const mg = fc.oneof(fc.integer({ min: 0, max: 300 }), fc.integer({ min: 0, max: 60 }));
export const type = <T extends Command['type']>(...types: T[]) => fc.constantFrom(...types);

const addPrinter = fc.record({
  type: type('printer.create'),
  id: optionalId(printer),
  maker: colour,
  model: colour,
  note,
});
const addSpool = fc.record({
  type: type('spool.create'),
  id: optionalId(spool),
  filament: fc.record({ product }),
  totalMg: fc.integer({ min: 150, max: 300 }),
  remainingMg: mg,
});
const addJob = fc.record({
  type: type('job.create'),
  id: optionalId(job),
  printer,
  spool,
  file: fc.constantFrom('a.gcode', 'b.gcode'),
  weightMg: fc.integer({ min: 1, max: 80 }),
  note,
});

/** A filament given by id may be retired or missing, whereas a product is always found or created. */
const addSpoolById = addSpool.chain((body) => filament.map((id) => ({ ...body, filament: { id } })));

/** A job that may leave its printer and spool unassigned. */
const addUnassignedJob = fc.record({
  type: type('job.create'),
  id: optionalId(job),
  printer: fc.option(printer),
  spool: fc.option(spool),
  file: fc.constantFrom('a.gcode', 'b.gcode'),
  weightMg: fc.integer({ min: 1, max: 80 }),
  copies: fc.integer({ min: 1, max: 4 }),
  priority: fc.integer({ min: -1, max: 1 }),
  dueAt: fc.option(fc.constantFrom(5_000, 9_000)),
  material: fc.option(material, { freq: 5 }),
  colour: fc.option(colour),
  nozzleUm: fc.option(fc.constantFrom(400, 600), { freq: 1 }),
  tags: fc.constantFrom<string[][]>([], [], ['dry']),
  estimateSeconds: fc.constantFrom(null, 1, 4),
});

const materials = fc.array(
  fc.record({
    material,
    colour: nullable(colour),
    colourRequired: fc.boolean(),
    weightMg: fc.integer({ min: 1, max: 200 }),
    spool: fc.oneof(fc.constant(null), nullable(spool)),
  }),
  { minLength: 1, maxLength: 3 },
);

const basics: readonly fc.WeightedArbitrary<CommandInput>[] = [
  { weight: 1, arbitrary: addPrinter },
  { weight: 2, arbitrary: addSpool },
  { weight: 2, arbitrary: addSpoolById },
  { weight: 6, arbitrary: addJob },
  { weight: 6, arbitrary: fc.record({ type: type('job.start'), id: job }) },
  { weight: 4, arbitrary: fc.record({ type: type('job.finish'), id: job }) },
  { weight: 2, arbitrary: fc.record({ type: type('job.cancel'), id: job }) },
  { weight: 2, arbitrary: fc.record({ type: type('spool.weigh'), id: spool, remainingMg: mg }) },
  {
    weight: 1,
    arbitrary: product.chain((fields) =>
      fc
        .record({ id: optionalId(filament) })
        .map(({ id }) => ({ type: 'filament.create' as const, id, ...fields })),
    ),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      type: type('filament.edit'),
      id: filament,
      maker: maybe(maker),
      colour: maybe(colour),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      type: type('printer.edit'),
      id: printer,
      model: maybe(colour),
      note: maybe(note),
    }),
  },
  { weight: 1, arbitrary: fc.record({ type: type('spool.edit'), id: spool, note: maybe(note) }) },
  { weight: 1, arbitrary: fc.record({ type: type('job.edit'), id: job, note: maybe(note) }) },
  { weight: 3, arbitrary: fc.record({ type: type('filament.retire'), id: filament }) },
  { weight: 1, arbitrary: fc.record({ type: type('spool.retire'), id: spool }) },
  { weight: 1, arbitrary: fc.record({ type: type('printer.retire'), id: printer }) },
];

const print = fc.integer({ min: 1, max: 9 }).map((n) => `P-000${n}`);
const slot = fc.integer({ min: 1, max: 3 });
export const used = fc.integer({ min: 0, max: 90 });
const activity = fc.integer({ min: 1, max: 40 }).map(String);

/** The remaining commands and optional fields. */
const advanced: readonly fc.WeightedArbitrary<CommandInput>[] = [
  { weight: 12, arbitrary: addUnassignedJob },
  {
    weight: 3,
    arbitrary: fc.record({
      type: type('job.create', 'job.edit'),
      id: job,
      file: fc.constant('a.gcode'),
      materials,
    }),
  },
  {
    weight: 14,
    arbitrary: fc.record({
      type: type('job.start'),
      id: job,
      printer: maybe(printer),
      spool: maybe(spool),
      cleared: fc.boolean(),
      anyway: fc.boolean(),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({ type: type('job.finish'), id: job, print: maybe(print), usedMg: maybe(used) }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      type: type('job.fail'),
      id: job,
      print: maybe(print),
      usedMg: used,
      retry: fc.boolean(),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: type('job.cancel'),
      id: job,
      used: fc.array(fc.record({ print, usedMg: used }), { maxLength: 2 }),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      type: type('job.changeSpool'),
      id: job,
      spool,
      usedMg: maybe(used),
      anyway: fc.constant(true),
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      type: type('job.edit'),
      id: job,
      note: maybe(note),
      weightMg: maybe(fc.integer({ min: 1, max: 80 })),
      copies: maybe(fc.integer({ min: 1, max: 4 })),
      spool: maybe(nullable(spool)),
      printer: maybe(nullable(printer)),
      material: maybe(nullable(material)),
      dueAt: maybe(nullable(fc.constantFrom(5_000, 9_000))),
      priority: maybe(fc.integer({ min: -1, max: 1 })),
    }),
  },
  { weight: 2, arbitrary: addUnassignedJob.map((body) => ({ ...body, approval: 'pending' as const })) },
  { weight: 4, arbitrary: fc.record({ type: type('job.approve', 'job.decline'), id: job }) },
  { weight: 4, arbitrary: fc.record({ type: type('job.move'), id: job, before: nullable(job) }) },
  { weight: 2, arbitrary: fc.record({ type: type('job.hold'), id: job, held: fc.boolean() }) },
  {
    weight: 3,
    arbitrary: fc.record({ type: type('job.repeat'), id: optionalId(job), job }),
  },
  {
    weight: 6,
    arbitrary: fc.record({ type: type('spool.move'), id: spool, printer: nullable(printer), slot }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ type: type('spool.weigh'), id: spool, grossMg: fc.integer({ min: 0, max: 400 }) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ type: type('spool.edit'), id: spool, emptyReelMg: fc.constantFrom(null, 100) }),
  },
  {
    weight: 2,
    arbitrary: addSpool.chain((body) => fc.integer({ min: 2, max: 3 }).map((count) => ({ ...body, count }))),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      type: type('printer.edit'),
      id: printer,
      slots: maybe(slot),
      nozzlesUm: maybe(fc.constantFrom<number[]>([], [400], [600, 800])),
      tags: maybe(fc.constantFrom<string[]>([], ['dry'])),
    }),
  },
  { weight: 5, arbitrary: fc.record({ type: type('printer.clear'), id: printer }) },
  { weight: 2, arbitrary: fc.record({ type: type('printer.maintain'), id: printer, on: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ type: type('printer.restore'), id: printer }) },
  { weight: 2, arbitrary: fc.record({ type: type('spool.restore'), id: spool }) },
  { weight: 2, arbitrary: fc.record({ type: type('filament.restore'), id: filament }) },
  { weight: 8, arbitrary: fc.record({ type: type('activity.undo'), id: activity }) },
];

const setup: readonly CommandInput[] = [
  { type: 'printer.create', maker: 'Prusa', model: 'MK4S' },
  { type: 'printer.create', id: 'ﬁ İ', maker: 'Voron', model: '2.4' },
  ...['S-0001', '🧵e\u0301'].map((id): CommandInput => ({
    type: 'spool.create',
    id,
    filament: { product: { material: 'PLA', colour: 'Red' } },
    totalMg: 300,
    remainingMg: 300,
  })),
];

/** Validates the inputs and prepends commands that create two printers and two spools. */
export const withSetup = (inputs: readonly CommandInput[]) =>
  [...setup, ...inputs].map((input) => CommandSchema.parse(input));

const logs = (steps: readonly fc.WeightedArbitrary<CommandInput>[], maxLength: number) =>
  fc.array(fc.oneof(...steps), { maxLength, size: 'max' }).map(withSetup);

/** Random logs of validated commands, starting with two printers and two spools. */
export const commandLogs: fc.Arbitrary<readonly Command[]> = logs([...basics, ...advanced], 120);

/** Logs in which any command may be followed by an undo, usually of a recent activity. */
export const undoHeavyLogs: fc.Arbitrary<readonly Command[]> = fc
  .tuple(commandLogs, fc.array(fc.integer({ min: 0, max: 25 }), { minLength: 130, maxLength: 130 }))
  .map(([log, distances]) =>
    log.flatMap((command, n) => {
      const distance = distances[n] ?? 0;
      // There is about one activity per command so far, minus the refused ones.
      const id = String(Math.max(1, Math.round(n * 0.8) - (distance % 13)));
      return distance > 12 ? [command] : [command, { type: 'activity.undo', id } as const];
    }),
  );

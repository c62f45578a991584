/** Generates shops that exercise every exported field. */
import * as fc from 'fast-check';
import { apply } from '../../domain/apply.ts';
import { type CommandInput, CommandSchema } from '../../domain/commands.ts';
import { Tables } from '../../domain/state/tables.ts';
import { metaOf } from '../../domain/testing/meta.ts';
import {
  filamentValues,
  material,
  nullable,
  mg,
  productNames,
  nasty,
  jobValues,
  printerValues,
  spoolValues,
} from './fields.ts';

/** Applies commands to an empty shop, ignoring refusals. */
export function shopOf(inputs: readonly CommandInput[]): Tables {
  const shop = new Tables();
  for (const [n, input] of inputs.entries()) {
    const { changes, appends } = apply(shop, CommandSchema.parse(input), metaOf(n + 1));
    shop.commit(changes, appends);
  }
  return shop;
}

const type = <T extends CommandInput['type']>(name: T) => fc.constant(name);
const filament = fc.constantFrom('F-0001', 'F-0002', '=F', 'a;b');
const printer = fc.constantFrom('PR-0001', 'PR-0002', "'=P");
const spool = fc.constantFrom('S-0001', 'S-0002', '-1', 'ﬁ İ');
const job = fc.constantFrom('J-0001', 'J-0002', 'toString', '+J');

const addPrinter = fc.record({ type: type('printer.create'), id: printer, ...printerValues });
const addFilament = fc.record({
  type: type('filament.create'),
  id: filament,
  ...productNames,
  material,
  ...filamentValues,
});
const addSpool = fc.record({
  type: type('spool.create'),
  id: spool,
  filament: filament.map((id) => ({ id })),
  totalMg: fc.integer({ min: 500_000, max: 1_000_000 }),
  remainingMg: mg,
  location: nasty,
  ...spoolValues,
});
const addJob = fc.record({
  type: type('job.create'),
  id: job,
  printer: nullable(printer),
  spool: nullable(spool),
  material: nullable(material),
  colour: nullable(productNames.colour),
  approval: fc.constantFrom(null, null, 'pending', 'approved'),
  recordOnly: fc.boolean(),
  ...jobValues,
});

const step: fc.Arbitrary<CommandInput> = fc.oneof(
  { weight: 2, arbitrary: addPrinter },
  { weight: 3, arbitrary: addFilament },
  { weight: 5, arbitrary: addSpool },
  { weight: 6, arbitrary: addJob },
  fc.record({
    type: type('job.edit'),
    id: job,
    materials: fc.array(
      fc.record({
        material,
        colour: nullable(fc.constantFrom('#ff0000', 'a|b', 'a;b\\', '\\|')),
        colourRequired: fc.boolean(),
        weightMg: jobValues.weightMg,
        spool: nullable(spool),
      }),
      { minLength: 1, maxLength: 3 },
    ),
  }),
  fc.record({ type: type('filament.edit'), id: filament, ...productNames }),
  fc.record({ type: type('filament.retire'), id: filament }),
  fc.record({ type: type('printer.maintain'), id: printer, on: fc.boolean() }),
  fc.record({ type: type('printer.retire'), id: printer }),
  fc.record({ type: type('spool.weigh'), id: spool, remainingMg: mg }),
  fc.record({ type: type('spool.retire'), id: spool }),
  {
    weight: 2,
    arbitrary: fc.record({
      type: type('spool.move'),
      id: spool,
      printer: nullable(printer),
      slot: fc.integer({ min: 1, max: 4 }),
      location: nasty,
    }),
  },
  fc.record({ type: type('job.hold'), id: job, held: fc.boolean() }),
  {
    weight: 3,
    arbitrary: fc.record({ type: type('job.start'), id: job, printer, spool, anyway: fc.constant(true) }),
  },
  { weight: 2, arbitrary: fc.record({ type: type('job.finish'), id: job }) },
  fc.record({ type: type('job.cancel'), id: job }),
);

/** A job with several copies, some finished or printing. */
const halfDone: fc.Arbitrary<readonly CommandInput[]> = fc
  .tuple(job, fc.constantFrom('S-0001', 'S-0002'), fc.record(jobValues), fc.subarray([1, 2, 3, 4]))
  .map(([id, spool, order, events]) => {
    const steps: readonly CommandInput[] = [
      { type: 'job.start', id, printer: 'PR-0001', anyway: true },
      { type: 'job.finish', id },
      { type: 'job.start', id, printer: 'PR-0002', anyway: true },
      { type: 'job.hold', id, held: true },
    ];
    return [
      { ...order, type: 'job.create', id, spool, weightMg: 1_000, copies: 3 },
      ...steps.filter((_, i) => events.includes(i + 1)),
    ];
  });

/** Shops built from random commands, many of which are refused. */
export const shops: fc.Arbitrary<Tables> = fc
  .tuple(
    fc.tuple(addPrinter, addFilament, addFilament, addSpool, addSpool),
    fc.array(
      fc.oneof(
        { weight: 9, arbitrary: step.map((command) => [command]) },
        { weight: 1, arbitrary: halfDone },
      ),
      { maxLength: 40, size: 'max' },
    ),
  )
  .map(([setup, steps]) => shopOf([...setup, ...steps.flat()]));

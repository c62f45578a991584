/** Random logs in which Spoolman clients change spools while people print from them. */
import * as fc from 'fast-check';
import { InternalCommand } from '../commands.ts';
import type { ExtraField } from '../spoolman/schema.ts';
import { commandLogs, maybe, mg } from './commands.ts';
import { runOutLogs, singleJobLogs } from './single-job-logs.ts';

export const TAG_FIELD: ExtraField = {
  entity: 'spool',
  key: 'tag',
  name: 'Tag',
  type: 'text',
  order: 0,
  unit: null,
  defaultValue: null,
  choices: null,
  isMultiple: null,
};

const spool = fc.constantFrom('S-0001', 'S-0002', '🧵e\u0301');
const filament = fc.constantFrom('F-0001', 'F-0002');
const name = fc.constantFrom('eSun', 'ESUN', 'Acme', '');
const vendor = fc.constantFrom(1, 2, 3);
const material = fc.constantFrom('PLA', 'PETG');

const write = (type: string, fields: Record<string, fc.Arbitrary<unknown>>) =>
  fc.record(fields).map((body) => InternalCommand.parse({ type: `spoolman.${type}`, ...body }));

const writes = fc.oneof(
  { weight: 6, arbitrary: write('use', { id: spool, mg: fc.integer({ min: -20, max: 60 }) }) },
  write('updateSpool', { id: spool, remainingMg: mg }),
  write('updateSpool', { id: spool, usedMg: mg, location: maybe(fc.constant('Shelf')) }),
  write('updateSpool', { id: spool, archived: fc.boolean() }),
  write('updateSpool', { id: spool, filament }),
  write('updateSpool', { id: spool, deleted: fc.constant(true) }),
  write('addSpool', { filament, archived: fc.boolean() }),
  write('addFilament', { vendor, material, colour: fc.constant('Red') }),
  write('updateFilament', { id: filament, vendor, material }),
  write('deleteFilament', { id: filament }),
  write('addVendor', { name }),
  write('updateVendor', { vendor, name }),
  write('deleteVendor', { vendor }),
  write('renameLocation', { from: fc.constant('Shelf'), to: fc.constant('Box') }),
);

export const spoolmanLogs = fc
  .tuple(
    fc.oneof(commandLogs, singleJobLogs, runOutLogs),
    fc.array(fc.tuple(fc.nat(200), writes), { maxLength: 20, size: 'max' }),
  )
  .map(([log, inserted]) =>
    log.flatMap((command, n) => [
      command,
      ...inserted.filter(([at]) => at % log.length === n).map(([, other]) => other),
    ]),
  );

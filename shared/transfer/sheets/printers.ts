/** The printers sheet. Plate state and loaded spools are export-only; the spools sheet loads spools. */
import { z } from 'zod';
import { managed } from '../../domain/fields.ts';
import { printerFields } from '../../domain/printers/schema.ts';
import { addTo } from '../../lib/maps.ts';
import { type Codec, list, text } from './codecs.ts';
import { planEdit } from './plan-edit.ts';
import {
  type UnvalidatedCommand,
  columnsFor,
  type Fields,
  inIdOrder,
  type RowPlan,
  type Sheet,
  withColumnsAfter,
} from './sheet.ts';
import { MATERIALS, type Printer, type Shop } from '../../domain/model.ts';
import { printersNamed } from '../../domain/printers/names.ts';
import { lowerCase } from '../../domain/letter-case.ts';

type PrinterRow = Printer & Readonly<{ maintenance: boolean; spools: readonly string[] }>;

const KNOWN_MATERIALS: ReadonlySet<string> = new Set(MATERIALS);
/** Splits `PLA, PETG` only if every part is a known material, since a custom name may contain a comma. */
const materials: Codec<readonly string[]> = {
  ...list(text),
  read: (cell, format) => {
    const parts = cell.split(',').map((part) => part.trim());
    const isList = parts.every((part) => KNOWN_MATERIALS.has(part.toUpperCase()));
    return list(text).read(isList ? parts.join(';') : cell, format);
  },
};

const columns = withColumnsAfter(columnsFor(printerFields, { materials }), {
  group: { maintenance: managed(z.boolean(), { csv: ['Maintenance', 'in maintenance'] }) },
  state: { spools: managed(z.array(z.string()), { csv: ['Loaded'], exportOnly: true }) },
});

const rowOf = (printer: Printer): PrinterRow => ({
  ...printer,
  maintenance: printer.state === 'maintenance',
  spools: printer.loaded.map((spool) => spool ?? '–'),
});

/** The State, Loaded, Open jobs and Created columns are export-only. */
export const printerSheet: Sheet = {
  table: 'printers',
  columns,
  requiredColumns: [['id'], ['name'], ['maker', 'model']],
  records: ({ printers }) => inIdOrder(printers),
  rowOf: (printer) => rowOf(printer as Printer),
  plan(given, { printers }): RowPlan {
    const { id, maintenance, retired } = given as Partial<PrinterRow>;
    const printer = id === undefined ? undefined : printers.get(id);
    const stateCommands = (id: string): readonly UnvalidatedCommand[] => {
      const commands: UnvalidatedCommand[] = [];
      const inMaintenance = printer?.state === 'maintenance';
      if (maintenance !== undefined && maintenance !== inMaintenance)
        commands.push({ type: 'printer.maintain', id, on: maintenance });
      if (retired === true && printer?.retired !== true) commands.push({ type: 'printer.retire', id });
      return commands;
    };
    if (printer === undefined)
      return { issues: [], create: { ...given, type: 'printer.create' }, after: stateCommands };
    const edit = planEdit('printer.edit', given, printer);
    const shouldRestore = retired === false && printer.retired;
    return {
      issues: edit.issues,
      create: null,
      after: (id) => [
        ...(shouldRestore ? [{ type: 'printer.restore', id } as const] : []),
        ...edit.commands,
        ...stateCommands(id),
      ],
    };
  },
};

/**
 * Lets a row of any sheet refer to a printer by name. A new printer without an ID takes its name as the ID, so that
 * importing the file again changes nothing.
 */
export function resolvePrinterName(table: Sheet['table'], given: Fields, { printers }: Shop): Fields {
  const idOf = (name: string) => {
    const [match, other] = printersNamed(printers.values(), name);
    return match !== undefined && other === undefined ? match.id : name;
  };
  const { id, name, printer } = given;
  if (table !== 'printers')
    return typeof printer === 'string' && !printers.has(printer)
      ? { ...given, printer: idOf(printer) }
      : given;
  if (name === '') return { ...given, name: id };
  return id === undefined && typeof name === 'string' ? { ...given, id: idOf(name) } : given;
}

/** The names to export in place of printer ids: those that `resolvePrinterName` maps back to the same printer. */
export function exportedPrinterNames({ printers }: Shop): ReadonlyMap<unknown, string> {
  const counts = new Map<string, number>();
  for (const { name } of printers.values()) addTo(counts, lowerCase(name), 1);
  const unique = [...printers.values()].filter(
    ({ name }) => counts.get(lowerCase(name)) === 1 && !printers.has(name),
  );
  return new Map(unique.map(({ id, name }) => [id, name]));
}

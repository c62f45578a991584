/** Records refer to a printer by its id, which never changes. People see and type its name. */
import { type Id, sameText } from '../text.ts';
import type { Printer } from './schema.ts';

type Named = Pick<Printer, 'id' | 'name'>;

/** Returns the name of the printer with this id, or the id if there is no such printer. */
export type PrinterNames = (id: Id) => string;

export function printerNames(printers: ReadonlyMap<Id, Named>): PrinterNames {
  return (id) => printers.get(id)?.name ?? id;
}

/**
 * Returns the printers with this name, ignoring case. Names need not be unique. A replacement often takes the name of
 * a retired printer, so retired printers count only if no other matches.
 */
export function printersNamed<P extends Pick<Printer, 'name' | 'retired'>>(
  printers: Iterable<P>,
  name: string,
): P[] {
  const all = [...printers].filter((printer) => sameText(printer.name, name));
  const active = all.filter(({ retired }) => !retired);
  return active.length > 0 ? active : all;
}

/** What this window calls its records. A record that it does not have keeps its id. */
import type { StoreApi } from 'zustand';
import { shallow } from 'zustand/shallow';
import { productName } from '#shared/contract/refusal-messages.ts';
import { modelName } from '#shared/domain/machines/models.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import type { Names } from '#shared/i18n/translator.ts';
import { type Replica, useReplica } from './replica-store.ts';

export const jobName = (id: string): string => useReplica.getState().tables.jobs.get(id)?.name ?? id;

export const partName = (id: string): string => useReplica.getState().tables.parts.get(id)?.name ?? id;

export function printName(id: string): string {
  const { tables } = useReplica.getState();
  const print = tables.prints.get(id);
  return (print && nameOfPrint(tables, print)) || id;
}

/** `Prusament PLA Galaxy Black`. */
export function filamentName(id: string): string {
  const filament = useReplica.getState().tables.filaments.get(id);
  return filament ? productName(filament) : id;
}

/** `PLA Galaxy Black`, for sentences about the past, in which the spool's present place would mislead. */
export function filamentOn(spool: string): string {
  const { spools, filaments } = useReplica.getState().tables;
  const filament = filaments.get(spools.get(spool)?.filament);
  return filament ? productName({ ...filament, maker: '' }) : spool;
}

/** `PLA Galaxy Black (Shelf B)`. A loaded spool is mentioned together with its printer, so it needs no place. */
export function spoolName(id: string): string {
  const spool = useReplica.getState().tables.spools.get(id);
  return spool?.printer === null && spool.location !== ''
    ? `${filamentOn(id)} (${spool.location})`
    : filamentOn(id);
}

function shopModelName(slicedFor: string): string {
  const printers = [...useReplica.getState().tables.printers.values()].filter(({ retired }) => !retired);
  return modelName(slicedFor, printers);
}

/**
 * Reports the naming functions now and whenever a printer or the host is renamed. That re-renders every text, so jobs and prints,
 * which come and go all day, are looked up when a text is formatted instead.
 */
export function trackNames(
  replica: StoreApi<Replica>,
  onChange: (names: Names) => void,
  isRemote = false,
): void {
  let host: string | undefined;
  let known = new Map<string, string>();
  const report = () =>
    onChange({
      printerName: (id) => known.get(id) ?? id,
      jobName,
      printName,
      spoolName,
      filamentName,
      modelName: shopModelName,
      host,
    });
  report();
  if (isRemote)
    replica.subscribe(({ health }) => {
      const name = health?.members.find(({ self }) => self)?.name;
      if (name === undefined || name === host) return;
      host = name;
      report();
    });
  replica.subscribe(({ tables: { printers } }, previous) => {
    if (printers === previous.tables.printers) return;
    const named = [...printers.values()].filter(({ id, name }) => name !== id);
    const names = new Map(named.map(({ id, name }) => [id, name]));
    if (shallow(names, known)) return;
    known = names;
    report();
  });
}

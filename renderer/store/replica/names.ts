/** What this window calls printers, jobs, parts and prints. A record that it does not have keeps its id. */
import type { StoreApi } from 'zustand';
import { shallow } from 'zustand/shallow';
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

function shopModelName(slicedFor: string): string {
  const printers = [...useReplica.getState().tables.printers.values()].filter(({ retired }) => !retired);
  return modelName(slicedFor, printers);
}

/**
 * Reports the naming functions now and whenever a printer is renamed. That re-renders every text, so jobs and prints,
 * which come and go all day, are looked up when a text is formatted instead.
 */
export function trackNames(replica: StoreApi<Replica>, onChange: (names: Names) => void): void {
  let known = new Map<string, string>();
  const report = () =>
    onChange({ printerName: (id) => known.get(id) ?? id, jobName, printName, modelName: shopModelName });
  report();
  replica.subscribe(({ tables: { printers } }, previous) => {
    if (printers === previous.tables.printers) return;
    const named = [...printers.values()].filter(({ id, name }) => name !== id);
    const names = new Map(named.map(({ id, name }) => [id, name]));
    if (shallow(names, known)) return;
    known = names;
    report();
  });
}

import type { StoreApi } from 'zustand';
import { shallow } from 'zustand/shallow';
import type { Replica } from './replica-store.ts';

/**
 * Reports the printer names that differ from the id. Renaming re-renders every text, so other changes to printers are
 * not reported.
 */
export function trackPrinterNames(
  replica: StoreApi<Replica>,
  onChange: (names: ReadonlyMap<string, string>) => void,
): void {
  let known = new Map<string, string>();
  replica.subscribe(({ tables: { printers } }, previous) => {
    if (printers === previous.tables.printers) return;
    const named = [...printers.values()].filter(({ id, name }) => name !== id);
    const names = new Map(named.map(({ id, name }) => [id, name]));
    if (shallow(names, known)) return;
    known = names;
    onChange(names);
  });
}

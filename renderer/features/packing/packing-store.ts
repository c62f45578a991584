/** What has been ticked and printed while packing. It survives a reload, and ends when the orders are shipped. */
import { create } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';

type Packing = Readonly<{
  /** By order id, whether it goes out now. */
  chosen: Readonly<Partial<Record<string, boolean>>>;
  /** The orders whose slips were printed last. */
  printed: readonly string[];
  /** The keys of the pick list's ticked rows. */
  picked: readonly string[];
}>;

const NOT_BEGUN: Packing = { chosen: {}, printed: [], picked: [] };

export const usePacking = create<Packing>()(
  persist(() => NOT_BEGUN, { name: 'printraft.packing', storage: createJSONStorage(() => sessionStorage) }),
);

/** Orders become ready during the packing, and must not be shipped with those whose slips have been printed. */
export function chosenAmong({ chosen, printed }: Packing, ids: readonly string[]): ReadonlySet<string> {
  const isUnderWay = ids.some((id) => printed.includes(id));
  return new Set(ids.filter((id) => chosen[id] ?? (!isUnderWay || printed.includes(id))));
}

export function choose(ids: readonly string[], ticked: ReadonlySet<string>): void {
  usePacking.setState({ chosen: Object.fromEntries(ids.map((id) => [id, ticked.has(id)])) });
}

export function markPrinted(printed: readonly string[]): void {
  usePacking.setState({ printed });
}

export function setPicked(key: string, isPicked: boolean): void {
  usePacking.setState(({ picked }) => ({
    picked: isPicked ? [...picked, key] : picked.filter((other) => other !== key),
  }));
}

export function endPacking(): void {
  usePacking.setState(NOT_BEGUN);
}

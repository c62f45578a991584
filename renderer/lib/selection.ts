/** Immutable multi-row selection with ranges. */

export type Selection = Readonly<{
  ids: ReadonlySet<string>;
  /** The last toggled row, where ranges start. */
  anchor: string | null;
}>;

export const EMPTY_SELECTION: Selection = { ids: new Set(), anchor: null };

export function toggleRow({ ids }: Selection, id: string): Selection {
  const next = new Set(ids);
  if (!next.delete(id)) next.add(id);
  return { ids: next, anchor: id };
}

/**
 * Gives every row from the anchor to `id` the anchor's selection state.
 * @param order row ids in display order
 */
export function selectRange(selection: Selection, id: string, order: readonly string[]): Selection {
  const { ids, anchor } = selection;
  const from = anchor === null ? -1 : order.indexOf(anchor);
  const to = order.indexOf(id);
  if (anchor === null || from < 0 || to < 0) return toggleRow(selection, id);
  const range = order.slice(Math.min(from, to), Math.max(from, to) + 1);
  const next = new Set(ids);
  for (const rowId of range) {
    if (ids.has(anchor)) next.add(rowId);
    else next.delete(rowId);
  }
  return { ids: next, anchor };
}

/** Adds these rows to the selection. */
export function withAll({ ids, anchor }: Selection, order: readonly string[]): Selection {
  return { ids: new Set([...ids, ...order]), anchor };
}

/** Removes these rows from the selection. */
export function withoutAll({ ids, anchor }: Selection, order: readonly string[]): Selection {
  const removed = new Set(order);
  return { ids: new Set([...ids].filter((id) => !removed.has(id))), anchor };
}

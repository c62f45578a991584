/** Immutable multi-row selection with ranges. */

export type Selection = Readonly<{
  ids: ReadonlySet<string>;
  /** The last toggled row, where ranges start. */
  anchor: string | null;
}>;

export const NOTHING: Selection = { ids: new Set(), anchor: null };

export function toggled({ ids }: Selection, id: string): Selection {
  const next = new Set(ids);
  if (!next.delete(id)) next.add(id);
  return { ids: next, anchor: id };
}

/**
 * Gives every row from the anchor to `id` the anchor's selection state.
 * @param order row ids in display order
 */
export function rangeTo(selection: Selection, id: string, order: readonly string[]): Selection {
  const { ids, anchor } = selection;
  const [from, to] = [anchor === null ? -1 : order.indexOf(anchor), order.indexOf(id)];
  if (anchor === null || from < 0 || to < 0) return toggled(selection, id);
  const range = order.slice(Math.min(from, to), Math.max(from, to) + 1);
  const next = new Set(ids);
  for (const each of range) {
    if (ids.has(anchor)) next.add(each);
    else next.delete(each);
  }
  return { ids: next, anchor };
}

/** Adds these rows to the selection. */
export function withAll({ ids, anchor }: Selection, order: readonly string[]): Selection {
  return { ids: new Set([...ids, ...order]), anchor };
}

/** Removes these rows from the selection. */
export function withoutAll({ ids, anchor }: Selection, order: readonly string[]): Selection {
  const gone = new Set(order);
  return { ids: new Set([...ids].filter((id) => !gone.has(id))), anchor };
}

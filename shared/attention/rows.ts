/** Groups items into the rows of Today. Every count of what needs a person counts rows, not items. */
import type { AttentionItem, ItemOf, Severity } from './item.ts';

/**
 * What keeps a model from being sliced, if one cure serves many models: a missing slicer, a profile that cannot be
 * used, or a missing profile for personalised parts, which are sliced by the plate. A model that has its own question shares no cause.
 */
function sharedCause({ state, material, texts, submission, doubts }: ItemOf<'toSlice'>): string | null {
  if (submission !== null || doubts !== undefined) return null;
  if (state.code === 'noSlicer') return `${state.slicer}/${state.version}`;
  if (state.code === 'failed' && (state.isTest || state.problem.code === 'addedEjection'))
    return `${state.problem.code}/${material}/${state.profile}`;
  return state.code === 'noProfile' && texts !== undefined ? `profile/${material}` : null;
}

/** A printer has one row, which shows its next step, and so do models that wait for one cause. Any other item has its own. */
export function rowId(item: AttentionItem): string {
  if (item.subject.type === 'printer') return `printer/${item.subject.id}`;
  const cause = item.kind === 'toSlice' ? sharedCause(item) : null;
  return cause === null ? item.id : `slicing/${cause}`;
}

/**
 * Returns the first item of each row. While there is a row for filament to buy, the printers that wait for that
 * filament get none.
 * @param items worst first
 */
export function leadingItems(items: readonly AttentionItem[]): AttentionItem[] {
  const hasShortage = items.some((item) => item.kind === 'stock' && item.shortages.length > 0);
  const shown = items.filter(
    ({ kind, action }) => !(hasShortage && kind === 'waiting' && action === 'reorder'),
  );
  return [...Map.groupBy(shown, rowId).values()].flatMap(([first]) => first ?? []);
}

export function countRows(items: readonly AttentionItem[]): Record<Severity, number> {
  const counts = { trouble: 0, task: 0, notice: 0 };
  for (const { severity } of leadingItems(items)) counts[severity] += 1;
  return counts;
}

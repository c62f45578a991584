/** Groups items into the rows of Today. Every count of what needs a person counts rows, not items. */
import type { AttentionItem, Severity } from './item.ts';

/** A printer has one row, which shows its next step. Any other item has a row of its own. */
export const rowId = ({ id, subject }: AttentionItem): string =>
  subject.type === 'printer' ? `printer/${subject.id}` : id;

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

/** The rows of Today. Every count of what needs a person is a count of these. */
import type { AttentionItem, Severity } from './item.ts';

/** A printer has one row, which shows its next step. Any other item has a row of its own. */
export const rowId = ({ id, subject }: AttentionItem): string =>
  subject.type === 'printer' ? `printer/${subject.id}` : id;

/**
 * Returns the first item of each row.
 * @param items worst first
 */
export const leadingItems = (items: readonly AttentionItem[]): AttentionItem[] =>
  [...Map.groupBy(items, rowId).values()].flatMap(([first]) => first ?? []);

export function countRows(items: readonly AttentionItem[]): Record<Severity, number> {
  const counts = { trouble: 0, task: 0, notice: 0 };
  for (const { severity } of leadingItems(items)) counts[severity] += 1;
  return counts;
}

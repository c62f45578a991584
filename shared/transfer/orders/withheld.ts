/** Takes from a file the values that were withheld when it was first imported, and that their products now ask for. */
import { isWithheld, type OrderedValue } from '../../domain/catalogue/option-schema.ts';
import type { Order } from '../../domain/model.ts';
import { isActive, type OrderLine } from '../../domain/orders/schema.ts';
import type { Draft } from '../../domain/state/draft.ts';
import { bySku } from '../../domain/state/keys.ts';
import { awaitedValues } from '../../domain/stores/changes.ts';

type FileLine = Readonly<{ sku: string; values: readonly OrderedValue[] }>;

/** Whether a row has the line's values, and at least one that the line lacks. */
const completes = ({ values }: FileLine, line: OrderLine) =>
  values.length === line.values.length &&
  values.filter(isWithheld).length < line.values.filter(isWithheld).length &&
  line.values.every(
    (own, position) =>
      own.option === values[position]?.option && (isWithheld(own) || own.value === values[position].value),
  );

/**
 * Returns the `lines` of an `order.edit`, or null if the rows add nothing. The second row with a SKU is the second line with
 * it, so nothing is taken for a SKU of which a person has added or removed a line.
 */
export function completedLines(draft: Draft, order: Order, rows: readonly FileLine[]) {
  if (order.source !== null || !isActive(order) || order.shipments.length > 0) return null;
  const rowsBySku = Map.groupBy(rows, ({ sku }) => bySku(sku));
  const linesBySku = Map.groupBy(order.lines, ({ sku }) => bySku(sku ?? ''));
  const lines = order.lines.map((line) => {
    const key = bySku(line.sku ?? '');
    const alike = linesBySku.get(key) ?? [];
    const row = rowsBySku.get(key)?.length === alike.length && rowsBySku.get(key)?.[alike.indexOf(line)];
    const isCompleted = row && completes(row, line) && awaitedValues(draft, order, line).length > 0;
    return { id: line.id, quantity: line.quantity, ...(isCompleted && { values: row.values }) };
  });
  return lines.some(({ values }) => values) ? lines : null;
}

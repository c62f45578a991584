/** Reads the activities of commands on orders, products and parts, which also list the jobs that a command queued. */
import { getField, valuesAfter } from './activity.ts';
import type { Activity, ActivityChange } from '../model.ts';
import { isSameValue } from '../canonical.ts';

const TABLES = new Map(Object.entries({ order: 'orders', product: 'products', part: 'parts' } as const));

/** The table that an action is about, if it is `orders`, `products` or `parts`. */
export const orderTableOf = (action: string) => TABLES.get(action.split('.')[0] ?? '');

/**
 * The change to the record that the command acted on, if there is one.
 * @param action for an undo, the action of the command that was first undone
 */
export const subjectOf = ({ changes }: Pick<Activity, 'changes'>, action: string) =>
  changes.find(({ table }) => table === orderTableOf(action));

/** Whether the record is as the change left it, apart from the stock and whether an order is ready. */
export function isUnchangedApartFromStock(change: ActivityChange, record: object | undefined): boolean {
  const read = (name: string, value: unknown) => (name === 'state' && value === 'ready' ? 'open' : value);
  return (
    record !== undefined &&
    valuesAfter(change).every(
      ([name, value]) =>
        name === 'stock' || isSameValue(read(name, getField(record, name)), read(name, value)),
    )
  );
}

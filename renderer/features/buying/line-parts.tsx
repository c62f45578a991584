import { boughtPartsNeeded, boughtPartsOf } from '#shared/domain/orders/bought.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import { weakMemo } from '../../lib/collections.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';

export const neededOf = weakMemo((orders: Shop['orders']) => boughtPartsNeeded(orders.values()));

/** A line's bought parts. */
export function LineParts({ line }: Readonly<{ line: OrderLine }>) {
  const { t, number } = useTranslator();
  const parts = useTable('parts');
  return line.boughtParts?.map(({ part, quantity }) => (
    <p key={part} className="order-line-facts">
      {t('orderActivity.line', {
        quantity: number(quantity * line.quantity),
        name: parts.get(part)?.name ?? part,
      })}
    </p>
  ));
}

/** Names the order's bought parts of which there are too few for all open orders, and those that lack a price. */
export function PartNotices({ order }: Readonly<{ order: Order }>) {
  const { t, andList } = useTranslator();
  const parts = useTable('parts');
  const needed = neededOf(useTable('orders'));
  const own = boughtPartsOf(order.lines).flatMap(({ part }) => parts.get(part) ?? []);
  const wanted = boughtPartsNeeded([order]);
  const lists = {
    shortOf: own.filter(({ id, bought }) => wanted.has(id) && (bought?.stock ?? 0) < (needed.get(id) ?? 0)),
    unpriced: own.filter(({ bought }) => bought?.priceCents === null),
  };
  return (['shortOf', 'unpriced'] as const).map(
    (kind) =>
      lists[kind].length > 0 && (
        <p key={kind} className="part-notice">
          <a className="job-tone" data-tone="task" href={routeHref('bought')}>
            {t(`buying.${kind}`, { names: andList(lists[kind].map(({ name }) => name)) })}
          </a>
        </p>
      ),
  );
}

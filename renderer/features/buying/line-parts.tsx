import { boughtPartsNeeded } from '#shared/domain/orders/bought.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import { weakMemo } from '../../lib/collections.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';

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

/** Names the order's bought parts of which there are too few for all open orders. */
export function ShortParts({ order }: Readonly<{ order: Order }>) {
  const { t, andList } = useTranslator();
  const names = useReplica(({ tables: { parts, orders } }) =>
    andList(
      [...boughtPartsNeeded([order]).keys()].flatMap((id) => {
        const part = parts.get(id);
        return part?.bought && part.bought.stock < (neededOf(orders).get(id) ?? 0) ? part.name : [];
      }),
    ),
  );
  if (names === '') return null;
  return (
    <p className="short-parts">
      <a className="job-tone" data-tone="task" href={routeHref('bought')}>
        {t('buying.shortOf', { names })}
      </a>
    </p>
  );
}

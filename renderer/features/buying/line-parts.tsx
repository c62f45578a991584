import { boughtPartsNeeded } from '#shared/domain/inventory/levels.ts';
import { unpricedPartsOf } from '#shared/domain/orders/bought.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { weakMemo } from '../../lib/collections.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';

const neededOf = weakMemo((orders: Shop['orders']) => boughtPartsNeeded(orders.values()));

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
  const parts = useTable('parts');
  const needed = neededOf(useTable('orders'));
  const names = [...boughtPartsNeeded([order]).keys()]
    .flatMap((id) => parts.get(id) ?? [])
    .filter(({ id, bought }) => (bought?.stock ?? 0) < (needed.get(id) ?? 0))
    .map(({ name }) => name);
  if (names.length === 0) return null;
  return (
    <p className="part-notice">
      <a className="job-tone" data-tone="task" href={routeHref('stock')}>
        {t('buying.shortOf', { names: andList(names) })}
      </a>
    </p>
  );
}

/** Names the bought parts that the order's cost leaves out. The button edits the first. */
export function UnpricedParts({ order }: Readonly<{ order: Order }>) {
  const { t, andList } = useTranslator();
  const unpriced = unpricedPartsOf({ parts: useTable('parts') }, order);
  const [first] = unpriced;
  if (first === undefined) return null;
  return (
    <p className="cost-gap">
      <span className="hint">
        {t('buying.unpriced', { names: andList(unpriced.map(({ name }) => name)) })}
      </span>
      <DialogButton
        needs="part.receive"
        dialog={{ form: 'bought.edit', id: first.id }}
        className="button small"
        returns
      >
        {t('reports.gaps.fill')}
      </DialogButton>
    </p>
  );
}

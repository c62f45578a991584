import { formatPersonalised } from '#shared/contract/personalised-messages.ts';
import { textsFor } from '#shared/domain/orders/own-parts.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';

/** The buyer's text, to compare a personalised part's picture with, and a link to its order. */
export function MadeFor({ part: { id, name, personal } }: Readonly<{ part: Part }>) {
  const translator = useTranslator();
  const order = useReplica(({ tables: { orders } }) =>
    personal ? orders.values().find(({ items }) => items.some(({ part }) => part === id)) : undefined,
  );
  if (order === undefined) return null;
  return (
    <p className="file">
      <strong>{formatPersonalised(translator, name, textsFor(order, id))}</strong> ·{' '}
      <a href={routeHref('orders', order.id)} onClick={closeDialog}>
        {order.customer}
      </a>
    </p>
  );
}

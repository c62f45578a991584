import { memo } from 'react';
import type { Order } from '#shared/domain/orders/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Deadline } from '../../components/time.tsx';
import { idOf, type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Money, OrderBadge, PartsBar } from './figures.tsx';
import { OrderMenu } from './order-actions.tsx';
import { OrderFinish } from './order-times.tsx';
import { useSummary } from './use-summary.ts';
import { customerReferenceOf } from './selectors.ts';

const ROW_HEIGHT = 42;
const COLUMNS = ['order', 'state', 'parts', 'due', 'finish', 'cost', 'price', 'margin'] as const;

/** Roles are explicit because the rows are laid out as grids. */
export function OrderTable({ orders }: Readonly<{ orders: readonly Order[] }>) {
  const { t } = useTranslator();
  return (
    <table
      role="table"
      className="orders"
      aria-label={t('shell.screens.orders')}
      aria-rowcount={orders.length + 1}
    >
      <thead role="rowgroup">
        <tr role="row">
          {COLUMNS.map((column) => (
            <th key={column} role="columnheader" className={`orders-${column}`}>
              {t(`orderScreens.columns.${column}`)}
            </th>
          ))}
          <th role="columnheader">
            <span className="sr-only">{t('filament.spool.actions')}</span>
          </th>
          <th role="columnheader" className="sr-only">
            {t('jobs.columns.message')}
          </th>
        </tr>
      </thead>
      <VirtualList as="tbody" items={orders} getKey={idOf} rowHeight={ROW_HEIGHT}>
        {(order, position) => <OrderRow order={order} {...position} />}
      </VirtualList>
    </table>
  );
}

const OrderRow = memo(function OrderRow({ order, ...position }: Readonly<{ order: Order }> & RowPosition) {
  const { t, number } = useTranslator();
  const summary = useSummary(order);
  const { id, customer, lines, dueAt } = order;
  const detail = joinFacts(customerReferenceOf(order) ?? id, lines.map(({ name }) => name).join(', '));
  return (
    <tr {...position} role="row" aria-label={t('orderScreens.row', { id, customer })}>
      <th role="rowheader" scope="row" className="orders-order">
        <a href={routeHref('orders', id)} title={customer}>
          {customer}
        </a>
        <p className="job-detail truncate" title={detail}>
          {detail}
        </p>
      </th>
      <td role="cell" className="orders-state">
        <OrderBadge state={order.state} />
      </td>
      <td role="cell" className="orders-parts">
        <p>{t('jobs.copies', { done: number(summary.good), copies: number(summary.wanted) })}</p>
        {order.state === 'open' && <PartsBar {...summary} />}
      </td>
      <td role="cell" className="orders-due" data-label={t('orderScreens.columns.due')}>
        {dueAt !== null && <Deadline at={dueAt} short />}
      </td>
      <td role="cell" className="orders-finish" data-label={t('orderScreens.columns.finish')}>
        <OrderFinish order={order} />
      </td>
      <td role="cell" className="orders-cost">
        <Money amount={summary.expectedCost} />
      </td>
      <td role="cell" className="orders-price">
        <Money amount={summary.price} />
      </td>
      <td role="cell" className="orders-margin">
        <Money amount={summary.margin} bound="≤" />
      </td>
      <td role="cell" className="orders-menu">
        <OrderMenu order={order} summary={summary} />
      </td>
      <td role="cell" className="orders-notice">
        <InlineNotice scope={`order:${id}`} />
      </td>
    </tr>
  );
});

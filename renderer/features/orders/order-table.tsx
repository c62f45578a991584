import { useMemo } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { Deadline } from '../../components/time.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { toggleSort } from '../../lib/sorting.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { useForecast } from '../dispatch/plan-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { Money, OrderBadge, PartsBar } from './figures.tsx';
import { formatContents } from './format-order.ts';
import { OrderMenu } from './order-actions.tsx';
import { OrderThumbnail } from './order-thumbnail.tsx';
import { OrderFinish } from './order-times.tsx';
import { incomeOf, type OrderColumn, progressIn, sortOrders } from './selectors.ts';
import { useCost, useCosts } from './use-costs.ts';

const STACKED_GRID = `
  'order order price actions'
  'state parts parts parts'
  'due finish finish finish' / 7rem 1fr auto auto`;

export function OrderTable({ orders }: Readonly<{ orders: readonly Order[] }>) {
  const translator = useTranslator();
  const { t } = translator;
  const shop = useReplica(({ tables }) => tables);
  const order = useFilters((filters) => filters.orders.order);
  const forecast = useForecast();
  const costs = useCosts(order.column === 'cost' || order.column === 'margin' ? orders.map(idOf) : []);
  const rows = useMemo(
    () => sortOrders(orders, order, shop, forecast, costs),
    [orders, order, shop, forecast, costs],
  );
  const columns = useMemo(() => orderColumns(translator, shop), [translator, shop]);
  return (
    <DataTable
      label={t('shell.screens.orders')}
      className="orders dense"
      subject="order"
      rows={rows}
      columns={columns}
      getKey={idOf}
      rowLabel={(row) => t('orderScreens.row', { id: orderNumberOf(row), customer: row.customer })}
      rowHeight={51}
      stackAt={50}
      stackedGrid={STACKED_GRID}
      order={order}
      onSort={(column) => setFilter('orders', { order: toggleSort(order, column) })}
    />
  );
}

function orderColumns(translator: Translator, shop: Shop): Column<Order, OrderColumn>[] {
  const { t, number } = translator;
  const progress = progressIn(shop.jobs);
  const header = (id: OrderColumn) => ({ id, sortKey: id, label: t(`orderScreens.columns.${id}`) });
  return [
    { ...header('order'), width: '1fr', isRowHeader: true, cell: (order) => <Customer order={order} /> },
    { ...header('state'), width: '6.5rem', cell: (order) => <OrderBadge order={order} /> },
    {
      ...header('parts'),
      width: '7rem',
      tightWidth: '6rem',
      cell(order) {
        const { good, wanted } = progress(order);
        return (
          wanted > 0 && (
            <>
              <p>{t('jobs.copies', { done: number(good), copies: number(wanted) })}</p>
              {order.state === 'open' && <PartsBar good={good} wanted={wanted} />}
            </>
          )
        );
      },
    },
    {
      ...header('due'),
      width: '6rem',
      tightWidth: '5.5rem',
      labelStyle: 'repeated',
      cell: ({ dueAt }) => dueAt !== null && <Deadline at={dueAt} short />,
    },
    {
      ...header('finish'),
      width: '9.5rem',
      labelStyle: 'repeated',
      cell: (order) => <OrderFinish order={order} brief />,
    },
    {
      ...header('cost'),
      width: '6.4rem',
      align: 'end',
      priority: 'low',
      cell: ({ id }) => <CostCell id={id} figure="expectedCost" />,
    },
    {
      ...header('price'),
      label: t('orderScreens.columns.income'),
      width: '6.4rem',
      align: 'end',
      cell: (order) => <Money amount={incomeOf(order)} currency={order.currency} />,
    },
    {
      ...header('margin'),
      width: '6.4rem',
      align: 'end',
      priority: 'low',
      cell: ({ id }) => <CostCell id={id} figure="margin" />,
    },
    actionsColumn(translator, 1, (order) => <OrderMenu order={order} progress={progress(order)} />),
  ];
}

function CostCell({ id, figure }: Readonly<{ id: string; figure: 'expectedCost' | 'margin' }>) {
  const cost = useCost(id);
  return cost && <Money amount={cost[figure]} bound={figure === 'margin' ? '≤' : '≥'} />;
}

function Customer({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const products = useTable('products');
  const { id, customer } = order;
  return (
    <div className="order-line-name">
      <OrderThumbnail order={order} />
      <div>
        <p>
          <a href={routeHref('orders', id)}>{customer}</a>{' '}
          <span className="job-detail">{orderNumberOf(order)}</span>
        </p>
        <p className="job-detail">{formatContents(translator, { products }, order)}</p>
      </div>
    </div>
  );
}

import { type ReactNode, useMemo } from 'react';
import { pickList } from '#shared/domain/orders/pick-list.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { LineName } from '../orders/line-name.tsx';
import { setPicked, usePacking } from './packing-store.ts';
import { sheetRowsOf } from './sheet-rows.ts';

/** The same on paper and on a phone, where its boxes can be ticked. */
export function PickListSheet({ orders }: Readonly<{ orders: readonly Order[] }>) {
  const { t, day, number } = useTranslator();
  const now = useNow();
  const parts = useTable('parts');
  const products = useTable('products');
  const { rows, boughtParts } = useMemo(
    () => pickList({ parts, products }, orders),
    [parts, products, orders],
  );
  return (
    <div className="paper slip pick-list">
      <div className="slip-head">
        <h3>{t('packing.pickList')}</h3>
        <p>{joinFacts(t('packing.orders', { count: orders.length }), day(now))}</p>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('orderScreens.item')}</th>
            <th scope="col">{t('orderScreens.quantity')}</th>
            <th scope="col">{t('packing.picked')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.flatMap(({ orders: own, ...row }) =>
            sheetRowsOf(row).map(({ key, line, items, isReplacement }) => (
              <Row
                key={`${own[0]?.id}/${key}`}
                id={`${own[0]?.id}/${key}`}
                name={line.name}
                quantity={line.quantity}
              >
                <LineName line={line} items={items} onSlip />
                <ForOrders orders={own} isReplacement={isReplacement} />
              </Row>
            )),
          )}
          {boughtParts.map(({ part, name, quantity, short }) => (
            <Row key={part} id={`${orders[0]?.id}/${part}`} name={name} quantity={quantity}>
              <strong>{name}</strong>
              <p className="pick-for">
                {joinFacts(t('packing.bought'), short > 0 && t('buying.short', { amount: number(short) }))}
              </p>
            </Row>
          ))}
        </tbody>
      </table>
    </div>
  );
}

type RowProps = Readonly<{ id: string; name: string; quantity: number; children: ReactNode }>;

function Row({ id, name, quantity, children }: RowProps) {
  const { t, number } = useTranslator();
  // Having fetched 4 says nothing once the row asks for 6.
  const key = `${id}/${quantity}`;
  const isPicked = usePacking(({ picked }) => picked.includes(key));
  return (
    <tr>
      <th scope="row">{children}</th>
      <td>{number(quantity)}</td>
      <td>
        <label className="select-box">
          <input
            type="checkbox"
            checked={isPicked}
            onChange={({ target }) => setPicked(key, target.checked)}
            aria-label={t('packing.pickedOne', { name })}
          />
        </label>
      </td>
    </tr>
  );
}

function ForOrders({
  orders,
  isReplacement,
}: Readonly<{ orders: readonly Order[]; isReplacement: boolean }>) {
  const { t } = useTranslator();
  const [only] = orders;
  return (
    <p className="pick-for">
      {only && orders.length === 1
        ? joinFacts(only.customer, orderNumberOf(only), isReplacement && t('packing.replaced'))
        : t('packing.orders', { count: orders.length })}
    </p>
  );
}

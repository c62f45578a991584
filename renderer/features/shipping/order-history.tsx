/** An order's shipments, returns and refunds, the oldest first. */
import type { ReactNode } from 'react';
import { parcelOf } from '#shared/domain/orders/parcel.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import type { Refund, Return, Shipment } from '#shared/domain/orders/shipment-schema.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { Timestamp } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useMoney } from '../orders/figures.tsx';
import { formatItem, formatLine } from './quantities.tsx';

type OrderProps = Readonly<{ order: Order }>;

export function OrderHistory({ order }: OrderProps) {
  const { t } = useTranslator();
  const events = [
    ...order.shipments.map((shipment) => ({
      at: shipment.at,
      row: <ShipmentRow key={shipment.number} order={order} shipment={shipment} />,
    })),
    ...order.returns.map((returned) => ({
      at: returned.at,
      row: <ReturnRow key={returned.number} order={order} returned={returned} />,
    })),
    ...order.refunds.map((refund, position) => ({
      at: refund.at,
      row: <RefundRow key={`refund${position}`} order={order} refund={refund} />,
    })),
  ];
  if (events.length === 0) return null;
  return (
    <section aria-labelledby="order-history">
      <h2 id="order-history" className="section-title">
        {t('shipping.history.title')}
      </h2>
      <ol className="card order-history">{events.sort((a, b) => a.at - b.at).map(({ row }) => row)}</ol>
    </section>
  );
}

type RowProps = Readonly<{
  at: number;
  title: string;
  contents: string;
  details: string;
  children?: ReactNode;
}>;

function Row({ at, title, contents, details, children }: RowProps) {
  return (
    <li>
      <div>
        <strong>{title}</strong>
        <p className="hint">
          <Timestamp at={at} />
        </p>
      </div>
      <div className="file">
        <p>{contents}</p>
        {details !== '' && <p className="hint">{details}</p>}
      </div>
      {children && <div className="button-row">{children}</div>}
    </li>
  );
}

const times = ({ t, number }: Translator, quantity: number, name: string) =>
  t('orderActivity.line', { quantity: number(quantity), name });

function nameOfLine({ lines }: Order, id: number | null): string {
  const line = lines.find((listed) => listed.id === id);
  return line ? formatLine(line) : '';
}

function nameOfItem(translator: Translator, order: Order, position: number): string {
  const item = order.items[position];
  return item ? formatItem(translator, order, item) : '';
}

function ShipmentRow({ order, shipment }: OrderProps & Readonly<{ shipment: Shipment }>) {
  const translator = useTranslator();
  const { t } = translator;
  const money = useMoney();
  const parts = useTable('parts');
  const { at, number, handedOver, postageCents, trackingNumber, packaging } = shipment;
  const { lines, replacements } = parcelOf(order, shipment);
  const contents = [
    ...lines.map(({ line, units }) => times(translator, units, nameOfLine(order, line))),
    ...replacements.map((row) =>
      times(
        translator,
        row.parts,
        t('shipping.replacement', { name: nameOfItem(translator, order, row.item) }),
      ),
    ),
  ];
  const params = { id: order.id, shipment: number };
  return (
    <Row
      at={at}
      title={t(handedOver ? 'shipping.handedOver' : 'shipping.shipped')}
      contents={contents.join(', ')}
      details={joinFacts(
        !handedOver && postageCents !== null && t('shipping.postage.paid', { amount: money(postageCents) }),
        trackingNumber,
        ...packaging.map(({ part, quantity }) => times(translator, quantity, parts.get(part)?.name ?? part)),
      )}
    >
      {!handedOver && (
        <DialogButton
          needs="order.setPostage"
          dialog={{ form: 'order.postage', ...params }}
          className="button small"
        >
          {t(postageCents === null ? 'shipping.postage.enter' : 'shipping.postage.edit')}
        </DialogButton>
      )}
      <button
        type="button"
        className="button small"
        onClick={() => openDialog({ form: 'order.slip', ...params })}
      >
        {t('orderScreens.slip.title')}
      </button>
    </Row>
  );
}

function ReturnRow({ order, returned }: OrderProps & Readonly<{ returned: Return }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { at, items, restock, replace, reason } = returned;
  return (
    <Row
      at={at}
      title={t('shipping.history.returned')}
      contents={items
        .map(({ item, parts }) => times(translator, countOf(parts), nameOfItem(translator, order, item)))
        .join(', ')}
      details={joinFacts(
        t(`shipping.return.fates.${restock ? 'restock' : 'scrap'}`),
        replace && t('shipping.history.replaced'),
        reason,
      )}
    />
  );
}

function RefundRow({ order, refund: { at, line, units, cents } }: OrderProps & Readonly<{ refund: Refund }>) {
  const translator = useTranslator();
  const { t } = translator;
  const money = useMoney(order.currency);
  const name = nameOfLine(order, line);
  return (
    <Row
      at={at}
      title={t(cents < 0 ? 'shipping.history.corrected' : 'shipping.history.refunded')}
      contents={joinFacts(units > 0 && times(translator, units, name), cents !== 0 && money(cents))}
      details={units > 0 ? t('shipping.history.beforeShipping') : name}
    />
  );
}

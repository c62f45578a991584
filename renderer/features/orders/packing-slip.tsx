import { Printer } from 'lucide-react';
import { createPortal } from 'react-dom';
import { rowsOf } from '#shared/domain/orders/pick-list.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { sheetRowsOf } from '../packing/sheet-rows.ts';
import { LineName } from './line-name.tsx';
import { customerReferenceOf } from './selectors.ts';

type OrderProps = Readonly<{ order: Order }>;

/** Prints through the system's print dialog. While this is open, the print stylesheet shows only the slip. */
export function PrintPackingSlip({ order }: OrderProps) {
  const { t } = useTranslator();
  return (
    <Modal
      wide
      title={t('orderScreens.slip.title')}
      description={order.state === 'open' ? t('orderScreens.slip.notReady') : undefined}
      onClose={closeDialog}
    >
      <div className="slip-preview">
        <PackingSlip order={order} />
      </div>
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" onClick={() => window.print()}>
          <Printer size={15} />
          {t('orderScreens.slip.print')}
        </button>
      </footer>
      {createPortal(
        <div className="print-pages">
          <style>{'@page { margin: 18mm }'}</style>
          <PackingSlip order={order} />
        </div>,
        document.body,
      )}
    </Modal>
  );
}

/** The slip itself. The customer reads it, so it shows neither money nor the order's note. */
export function PackingSlip({ order }: OrderProps) {
  const { t, day, number } = useTranslator();
  const now = useNow();
  const shop = useShopName();
  const facts = [
    [t('forms.fields.customer'), order.customer],
    [t('orderScreens.columns.order'), order.id],
    [t('orderScreens.reference'), customerReferenceOf(order)],
    [t('orderScreens.ordered'), day(order.createdAt)],
    [t('orderScreens.slip.packed'), day(order.state === 'delivered' ? (order.deliveredAt ?? now) : now)],
  ].filter(([, value]) => value !== null);
  return (
    <div className="slip">
      <div className="slip-head">
        <h3>{t('orderScreens.slip.title')}</h3>
        <p>{shop}</p>
      </div>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('orderScreens.item')}</th>
            <th scope="col">{t('orderScreens.quantity')}</th>
            <th scope="col">{t('orderScreens.slip.packed')}</th>
          </tr>
        </thead>
        <tbody>
          {rowsOf(order)
            .flatMap(sheetRowsOf)
            .map(({ key, line, items }) => (
              <tr key={key}>
                <th scope="row">
                  <LineName line={line} items={items} onSlip />
                </th>
                <td>{number(line.quantity)}</td>
                <td>
                  <span className="slip-box" />
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}

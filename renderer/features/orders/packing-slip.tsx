import { Printer } from 'lucide-react';
import { rowsOf, rowsOfShipment } from '#shared/domain/orders/pick-list.ts';
import { storeOf } from '#shared/domain/orders/charges.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useNow } from '../../components/time.tsx';
import { PaperFacts, PrintPages } from '../../components/paper.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { sheetRowsOf } from '../packing/sheet-rows.ts';
import { LineName } from './line-name.tsx';

type SlipProps = Readonly<{
  order: Order;
  /** The `number` of a parcel that has left. By default, the slip is for what is ready. */
  shipment?: number | undefined;
}>;

/** Prints through the system's print dialog. While this is open, the print stylesheet shows only the slip. */
export function PrintPackingSlip(props: SlipProps) {
  const { t } = useTranslator();
  const isInPart = props.order.state === 'open' && props.shipment === undefined;
  return (
    <Modal
      wide
      title={t('orderScreens.slip.title')}
      description={isInPart ? t('orderScreens.slip.notReady') : undefined}
      onClose={closeDialog}
    >
      <div className="paper-preview">
        <PackingSlip {...props} />
      </div>
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" onClick={() => window.print()}>
          <Printer size={15} />
          {t('orderScreens.slip.print')}
        </button>
      </footer>
      <PrintPages>
        <style>{'@page { margin: 18mm }'}</style>
        <PackingSlip {...props} />
      </PrintPages>
    </Modal>
  );
}

/** The slip itself. The customer reads it, so it shows neither money nor the order's note. */
export function PackingSlip({ order, shipment }: SlipProps) {
  const { t, day, number } = useTranslator();
  const now = useNow();
  const shop = useShopName();
  const sent = order.shipments.find((listed) => listed.number === shipment);
  const rows = (sent ? rowsOfShipment(order, sent) : rowsOf(order)).flatMap(sheetRowsOf);
  // A customer's own reference, such as a purchase order, stands beside the number of their quote.
  const isFromStore = storeOf(order) !== undefined;
  const facts = [
    [t('forms.fields.customer'), order.customer],
    [t('orderScreens.columns.order'), isFromStore ? orderNumberOf(order) : order.id],
    [t('orderScreens.reference'), isFromStore ? null : order.externalId],
    [t('orderScreens.ordered'), day(order.createdAt)],
    [t('orderScreens.slip.packed'), day(sent?.at ?? now)],
  ].filter(([, value]) => value !== null);
  return (
    <div className="paper slip">
      <div className="slip-head">
        <h3>{t('orderScreens.slip.title')}</h3>
        <p>{shop}</p>
      </div>
      <PaperFacts facts={facts} />
      <table>
        <thead>
          <tr>
            <th scope="col">{t('orderScreens.item')}</th>
            <th scope="col">{t('orderScreens.quantity')}</th>
            <th scope="col">{t('orderScreens.slip.packed')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, line, items, isReplacement }) => (
            <tr key={key}>
              <th scope="row">
                <LineName line={line} items={items} onSlip />
                {isReplacement && <p className="pick-for">{t('packing.replaced')}</p>}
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

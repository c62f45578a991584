import { ChevronRight, Printer, Truck } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { Order } from '#shared/domain/orders/schema.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { Allowed } from '../../components/allowed.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { SelectAll } from '../../components/table-controls.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { PrintPages } from '../../components/paper.tsx';
import { type Selection, toggleRow } from '../../lib/selection.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { formatContents } from '../orders/format-order.ts';
import { PackingSlip } from '../orders/packing-slip.tsx';
import { choose, chosenAmong, endPacking, markPrinted, usePacking } from './packing-store.ts';
import { PickListSheet } from './pick-list-sheet.tsx';

/** @param ids the orders that were ready when it opened */
export function PackOrders({ ids }: Readonly<{ ids: readonly string[] }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const table = useTable('orders');
  const ready = useMemo(
    () => ids.flatMap((id) => table.get(id) ?? []).filter(({ state }) => state === 'ready'),
    [ids, table],
  );
  const packing = usePacking();
  const selection = useMemo(() => ({ ids: chosenAmong(packing, ids), anchor: null }), [packing, ids]);
  const update = (change: (last: Selection) => Selection) => choose(ids, change(selection).ids);
  const [printed] = useState(() => ids.filter((id) => packing.printed.includes(id)));
  const orders = useMemo(() => ready.filter(({ id }) => selection.ids.has(id)), [ready, selection]);
  const isEmpty = orders.length === 0;
  const print = () => {
    markPrinted(orders.map(idOf));
    window.print();
  };
  const deliver = () => {
    runCommand(asOneCommand(orders.map(({ id }) => ({ type: 'order.deliver', id }))), 'page');
    endPacking();
    closeDialog();
  };
  return (
    <Modal
      wide
      title={t('packing.title')}
      description={t(
        printed.length > 0 && printed.length < ids.length ? 'packing.printedBefore' : 'packing.text',
      )}
      onClose={closeDialog}
    >
      <OrderChoice ready={ready} selection={selection} update={update} />
      {!isEmpty && (
        <div className="paper-preview">
          <PickListSheet orders={orders} />
        </div>
      )}
      {!isEmpty && <SlipPreviews orders={orders} />}
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" disabled={isEmpty} onClick={print}>
          <Printer size={15} />
          {t('packing.print', { count: orders.length })}
        </button>
        <Allowed needs="order.deliver">
          <button type="button" className="button" disabled={isEmpty} onClick={deliver}>
            <Truck size={15} />
            {t('packing.deliver', { count: orders.length })}
          </button>
        </Allowed>
      </footer>
      <PrintPages>
        <style>{'@page { margin: 18mm }'}</style>
        <PickListSheet orders={orders} />
        {orders.map((order) => (
          <PackingSlip key={order.id} order={order} />
        ))}
      </PrintPages>
    </Modal>
  );
}

/** What goes into each parcel, for packing without paper. */
function SlipPreviews({ orders }: Readonly<{ orders: readonly Order[] }>) {
  const { t } = useTranslator();
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="more-fields" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <ChevronRight size={15} />
        {t('packing.slips')}
      </summary>
      {isOpen &&
        orders.map((order) => (
          <div key={order.id} className="paper-preview">
            <PackingSlip order={order} />
          </div>
        ))}
    </details>
  );
}

type ChoiceProps = Readonly<{
  ready: readonly Order[];
  selection: Selection;
  update: (change: (selection: Selection) => Selection) => void;
}>;

function OrderChoice({ ready, selection, update }: ChoiceProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const products = useTable('products');
  const chosen = ready.filter(({ id }) => selection.ids.has(id)).length;
  return (
    <fieldset className="pack-orders" aria-label={t('shell.screens.orders')}>
      <p>
        <SelectAll
          label={t('packing.all')}
          shown={ready.map(idOf)}
          selected={selection.ids}
          update={update}
        />
        <strong>{t('packing.chosen', { chosen: number(chosen), ready: number(ready.length) })}</strong>
      </p>
      <ul>
        {ready.map((order) => (
          <li key={order.id}>
            <label className="check">
              <input
                type="checkbox"
                checked={selection.ids.has(order.id)}
                onChange={() => update((last) => toggleRow(last, order.id))}
              />
              <span className="wrap">
                {order.customer}{' '}
                <span className="muted">
                  {orderNumberOf(order)} · {formatContents(translator, { products }, order)}
                </span>
              </span>
            </label>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

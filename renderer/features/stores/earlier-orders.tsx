/** Choosing among the orders that were paid before their store was connected. */
import { useEffect, useState } from 'react';
import { z } from 'zod';
import type { WaitingOrder } from '#shared/contract/stores.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Modal } from '../../components/modal.tsx';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { type StoreAnswer, useStoreRequest } from './use-store-request.ts';

type OrderChoiceProps = Readonly<{
  orders: readonly WaitingOrder[];
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
}>;

export function OrderChoice({ orders, chosen, onChange }: OrderChoiceProps) {
  const { t, number, timestamp } = useTranslator();
  const now = useNow();
  const ticked = new Set(chosen);
  const checkbox = (key: string, refs: readonly string[], label: string) => (
    <label key={key} className="check field-check">
      <input
        type="checkbox"
        checked={refs.every((ref) => ticked.has(ref))}
        onChange={({ target }) => {
          for (const ref of refs) ticked[target.checked ? 'add' : 'delete'](ref);
          onChange([...ticked]);
        }}
      />
      {label}
    </label>
  );
  const describe = (order: WaitingOrder) =>
    joinFacts(
      order.number,
      order.customer,
      timestamp(order.paidAt, now),
      ...order.lines.map(({ quantity, title }) =>
        t('orderActivity.line', { quantity: number(quantity), name: title }),
      ),
    );
  return (
    <fieldset className="store-orders">
      <legend>{t('stores.earlier.title')}</legend>
      <p role="status" className="muted">
        {t(orders.length === 0 ? 'stores.earlier.none' : 'stores.earlier.description')}
      </p>
      {orders.length > 1 &&
        checkbox(
          '',
          orders.map(({ ref }) => ref),
          t('stores.earlier.all', { number: number(orders.length) }),
        )}
      {orders.map((order) => checkbox(order.ref, [order.ref], describe(order)))}
    </fieldset>
  );
}

export function EarlierOrders({ store, onClose }: Readonly<{ store: string; onClose: () => void }>) {
  const { t } = useTranslator();
  const send = useStoreRequest();
  const [answer, setAnswer] = useState<StoreAnswer | null>(null);
  const [chosen, setChosen] = useState<string[]>([]);
  useEffect(() => void send({ action: 'listOrders', id: store }).then(setAnswer), [send, store]);
  const status = answer?.ok === false ? answer.message : t('stores.earlier.loading');
  return (
    <Modal title={t('stores.earlier.dialog')} onClose={onClose}>
      <AccessForm
        submit={t('stores.earlier.submit')}
        schema={z.unknown()}
        send={async () =>
          answer?.ok
            ? send({ action: 'save', id: store, change: { orderRefsToImport: chosen } })
            : { ok: false, message: status }
        }
        onClose={onClose}
      >
        {answer?.ok ? (
          <OrderChoice orders={answer.orders} chosen={chosen} onChange={setChosen} />
        ) : (
          <p role="status" className="store-orders">
            {status}
          </p>
        )}
      </AccessForm>
    </Modal>
  );
}

export function ChooseEarlierOrders({ store }: Readonly<{ store: string }>) {
  const { t } = useTranslator();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {t('stores.earlier.action')}
      </button>
      {isOpen && <EarlierOrders store={store} onClose={() => setOpen(false)} />}
    </>
  );
}

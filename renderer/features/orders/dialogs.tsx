import type { FunctionComponent } from 'react';
import { z } from 'zod';
import type { Order } from '#shared/domain/orders/schema.ts';
import { BY_ID, BY_IDS, dialog, NotFoundDialog, recordDialog } from '../../components/define-dialog.tsx';
import { useLiveOrArchived } from '../../store/archive/use-archive.ts';
import { PrintQuote } from '../quotes/print-quote.tsx';
import { AnswersDialog } from './answers/answers-dialog.tsx';
import { CancelOrder } from './cancel-order.tsx';
import { DeclineOrder } from './decline-order.tsx';
import { OrderForm } from './form/order-form.tsx';
import { OrderSettingsForm } from './order-settings.tsx';
import { PrintPackingSlip } from './packing-slip.tsx';
import { RejectOrderParts } from './reject-order-parts.tsx';

/** Like `recordDialog`, for what can still be done with an archived order. */
function orderDialog(Form: FunctionComponent<{ order: Order }>) {
  function OrderDialog({ id, ...params }: Readonly<{ id: string }>) {
    const order = useLiveOrArchived('orders', id);
    if (order === null) return <NotFoundDialog kind="order" id={id} />;
    // The window says when it has lost its connection, and the order is read again once that is back.
    return typeof order === 'object' && <Form {...params} order={order} />;
  }
  return dialog(OrderDialog, BY_ID);
}

export const ORDER_DIALOGS = {
  'order.create': dialog(OrderForm, { parts: BY_IDS.ids.optional(), customer: z.string().optional() }),
  'order.edit': { ...orderDialog(OrderForm), params: { ...BY_ID, files: BY_IDS.ids.optional() } },
  'orders.answer': dialog(AnswersDialog, {}),
  'orders.settings': dialog(OrderSettingsForm, {}),
  'order.cancel': recordDialog('order', CancelOrder),
  'order.decline': recordDialog('order', DeclineOrder),
  'order.quote': orderDialog(PrintQuote),
  'order.reject': orderDialog(RejectOrderParts),
  'order.slip': orderDialog(PrintPackingSlip),
};

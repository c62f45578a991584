import type { FunctionComponent } from 'react';
import { z } from 'zod';
import { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import {
  BY_ID,
  BY_IDS,
  dialog,
  type DialogDefinition,
  NotFoundDialog,
  recordDialog,
} from '../../components/define-dialog.tsx';
import { useLiveOrArchived } from '../../store/archive/use-archive.ts';
import { PrintQuote } from '../quotes/print-quote.tsx';
import { ShopDetailsForm } from '../quotes/shop-details.tsx';
import { PostageForm } from '../shipping/postage-form.tsx';
import { RefundForm } from '../shipping/refund-form.tsx';
import { ReturnForm } from '../shipping/return-form.tsx';
import { ShipForm } from '../shipping/ship-form.tsx';
import { AnswersDialog } from './answers/answers-dialog.tsx';
import { CancelOrder } from './cancel-order.tsx';
import { DeclineOrder } from './decline-order.tsx';
import { OrderForm } from './form/order-form.tsx';
import { OrderSettingsForm } from './order-settings.tsx';
import { PrintPackingSlip } from './packing-slip.tsx';
import { RejectOrderParts } from './reject-order-parts.tsx';

/** Like `recordDialog`, for what can still be done with an archived order. */
function orderDialog<S extends z.ZodRawShape = typeof BY_ID>(
  Component: FunctionComponent<NoInfer<{ order: Order } & z.output<z.ZodObject<S>>>>,
  shape?: S,
): DialogDefinition<typeof BY_ID & S> {
  // TypeScript cannot see that the dialog's other parameters are the component's.
  const Form = Component as FunctionComponent<{ order: Order }>;
  function OrderDialog({ id, ...params }: Readonly<{ id: string }>) {
    const order = useLiveOrArchived('orders', id);
    if (order === null) return <NotFoundDialog kind="order" id={id} />;
    // The window says when it has lost its connection, and the order is read again once that is back.
    return typeof order === 'object' && <Form {...params} order={order} />;
  }
  return { params: { ...BY_ID, ...(shape as S) }, Component: OrderDialog };
}

export const ORDER_DIALOGS = {
  'order.create': dialog(OrderForm, {
    parts: BY_IDS.ids.optional(),
    attachments: z.array(Attachment).readonly().optional(),
    customer: z.string().optional(),
  }),
  'order.edit': orderDialog(OrderForm, { files: BY_IDS.ids.optional() }),
  'orders.answer': dialog(AnswersDialog, {}),
  'orders.settings': dialog(OrderSettingsForm, {}),
  'order.cancel': recordDialog('order', CancelOrder),
  'order.decline': recordDialog('order', DeclineOrder),
  'order.quote': orderDialog(PrintQuote, { accepts: z.boolean().optional() }),
  'shop.details': dialog(ShopDetailsForm, { quote: z.string().optional() }),
  'order.reject': orderDialog(RejectOrderParts),
  'order.slip': orderDialog(PrintPackingSlip, { shipment: z.int().optional() }),
  'order.ship': orderDialog(ShipForm),
  'order.postage': orderDialog(PostageForm, { shipment: z.int() }),
  'order.return': orderDialog(ReturnForm),
  'order.refund': orderDialog(RefundForm),
};

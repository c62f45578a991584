import { BY_IDS, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CancelOrder } from './cancel-order.tsx';
import { OrderForm } from './form/order-form.tsx';
import { PrintPackingSlip } from './packing-slip.tsx';

export const ORDER_DIALOGS = {
  'order.create': dialog(OrderForm, { parts: BY_IDS.ids.optional() }),
  'order.edit': recordDialog('order', OrderForm),
  'order.cancel': recordDialog('order', CancelOrder),
  'order.slip': recordDialog('order', PrintPackingSlip),
};

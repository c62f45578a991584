import { BY_IDS, dialog } from '../../components/define-dialog.tsx';
import { PackOrders } from './pack-orders.tsx';

export const PACKING_DIALOGS = { 'orders.pack': dialog(PackOrders, BY_IDS) };

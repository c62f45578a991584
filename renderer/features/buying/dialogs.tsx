import { dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CreateBoughtPart, EditBoughtPart, OrderBoughtPart, ReceiveBoughtPart } from './bought-forms.tsx';

export const BUYING_DIALOGS = {
  'bought.create': dialog(CreateBoughtPart, {}),
  'bought.edit': recordDialog('part', EditBoughtPart),
  'bought.order': recordDialog('part', OrderBoughtPart),
  'bought.receive': recordDialog('part', ReceiveBoughtPart),
};

import { dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CreateBoughtPart, EditBoughtPart } from './bought-forms.tsx';

export const BUYING_DIALOGS = {
  'bought.create': dialog(CreateBoughtPart, {}),
  'bought.edit': recordDialog('part', EditBoughtPart),
};

import { BY_ID, dialog } from '../../components/define-dialog.tsx';
import { PrintDialog } from './print-dialog.tsx';

export const PRINT_DIALOGS = {
  /** Takes the id of any print: running, ended or archived. */
  'print.show': dialog(PrintDialog, BY_ID),
};

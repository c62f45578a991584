import { recordDialog } from '../../components/define-dialog.tsx';
import { CountPart } from './count-form.tsx';

export const STOCK_DIALOGS = { 'part.count': recordDialog('part', CountPart) };

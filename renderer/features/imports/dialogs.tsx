import { dialog } from '../../components/define-dialog.tsx';
import { ImportDialog } from './import-dialog.tsx';

export const IMPORT_DIALOGS = { import: dialog(ImportDialog, {}) };

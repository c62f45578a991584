import { dialog } from '../../components/define-dialog.tsx';
import { AddClass } from './add-class.tsx';

export const ACCESS_DIALOGS = { 'people.create': dialog(AddClass, {}) };

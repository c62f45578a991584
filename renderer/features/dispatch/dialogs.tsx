import { dialog } from '../../components/define-dialog.tsx';
import { DispatchSettingsForm } from './dispatch-settings.tsx';

export const DISPATCH_DIALOGS = { 'dispatch.settings': dialog(DispatchSettingsForm, {}) };

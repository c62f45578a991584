import { z } from 'zod';
import { recordDialog } from '../../components/define-dialog.tsx';
import { EjectionSettings, RefillStack } from './ejection-forms.tsx';

export const EJECTION_DIALOGS = {
  'printer.ejection': recordDialog('printer', EjectionSettings, { isArea: z.boolean().optional() }),
  'printer.refill': recordDialog('printer', RefillStack),
};

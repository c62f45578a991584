import { z } from 'zod';
import { dialog } from '../../components/define-dialog.tsx';
import { CorrectPriceForm } from './correct-price.tsx';
import { CostSettingsForm } from './cost-settings.tsx';

export const REPORT_DIALOGS = {
  'cost.settings': dialog(CostSettingsForm, { filaments: z.array(z.string()).readonly().optional() }),
  'price.correct': dialog(CorrectPriceForm, {}),
};

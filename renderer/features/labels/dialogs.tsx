import { z } from 'zod';
import { BY_IDS, dialog } from '../../components/define-dialog.tsx';
import { PrintLabels } from './print-labels.tsx';
import { ScannedSpool } from './scanned-spool.tsx';

export const LABEL_DIALOGS = {
  'spools.label': dialog(PrintLabels, BY_IDS),
  'spool.scan': dialog(ScannedSpool, { code: z.string() }),
};

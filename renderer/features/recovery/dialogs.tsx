import { dialog } from '../../components/define-dialog.tsx';
import { PrinterControlDialog } from './printer-control-dialog.tsx';
import { RecoverDialog } from './recover-dialog.tsx';
import { RejoinDialog, StaySeparateDialog } from './rejoin.tsx';
import { ReviewAccessDialog } from './review-access-dialog.tsx';

export const RECOVERY_DIALOGS = {
  'recovery.recover': dialog(RecoverDialog, {}),
  'recovery.rejoin': dialog(RejoinDialog, {}),
  'recovery.staySeparate': dialog(StaySeparateDialog, {}),
  'recovery.reviewAccess': dialog(ReviewAccessDialog, {}),
  'recovery.printerControl': dialog(PrinterControlDialog, {}),
};

import { z } from 'zod';
import { BY_ID, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { FailureDialog, FaultDialog } from './failure.tsx';
import { PlateDialog } from './plate.tsx';
import { RepeatJob } from './repeat-job.tsx';
import { ChangeSpool } from './change-spool.tsx';
import { ChooseSpools } from './choose-spools.tsx';
import { Load, LoadSpools } from './load-spools.tsx';

export const TASK_DIALOGS = {
  'printer.clear': recordDialog('printer', PlateDialog, { after: z.string().nullable() }),
  'printer.changeSpool': recordDialog('printer', ChangeSpool, {
    slot: z.int().optional(),
    spool: z.string().optional(),
  }),
  'printer.loadSpools': recordDialog('printer', LoadSpools, { loads: z.array(Load).readonly() }),
  'printer.linkSpool': recordDialog('printer', ChooseSpools, { slot: z.int().optional() }),
  'printer.release': recordDialog('printer', FaultDialog),
  'print.fail': dialog(FailureDialog, BY_ID),
  'job.repeat': dialog(RepeatJob, { ...BY_ID, name: z.string(), copies: z.int() }),
};

import { z } from 'zod';
import { BY_IDS, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { RetireForm } from '../../components/forms/confirm-form.tsx';
import { EditSpools, MoveSpools, RetireSpools } from './forms/bulk-spool-forms.tsx';
import { EditFilament } from './forms/filament-forms.tsx';
import { MoveSpool } from './forms/move-spool-forms.tsx';
import { AddReportedSpools } from './forms/reported-spools-form.tsx';
import { AddSpool, EditSpool, WeighSpool } from './forms/spool-forms.tsx';
import { WeighSpools } from './forms/weigh-spools.tsx';

export const FILAMENT_DIALOGS = {
  'filament.edit': recordDialog('filament', EditFilament),
  'filament.retire': recordDialog('filament', ({ id }) => <RetireForm kind="filament" id={id} />),
  'spool.create': dialog(AddSpool, {
    filament: z.string().optional(),
    material: z.string().optional(),
    colour: z.string().nullish(),
    count: z.int().optional(),
    kept: z.record(z.string(), z.string()).optional(),
  }),
  'spool.edit': recordDialog('spool', EditSpool),
  'spool.weigh': recordDialog('spool', WeighSpool),
  'spool.move': recordDialog('spool', MoveSpool),
  'spool.retire': recordDialog('spool', ({ id }) => <RetireForm kind="spool" id={id} />),
  'spools.addReported': dialog(AddReportedSpools, {}),
  'spools.edit': dialog(EditSpools, BY_IDS),
  'spools.weigh': dialog(WeighSpools, BY_IDS),
  'spools.move': dialog(MoveSpools, BY_IDS),
  'spools.retire': dialog(RetireSpools, BY_IDS),
};

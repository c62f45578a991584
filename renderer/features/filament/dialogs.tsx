import { z } from 'zod';
import { BY_IDS, dialog, NotFoundDialog, recordDialog } from '../../components/define-dialog.tsx';
import { RetireForm } from '../../components/forms/confirm-form.tsx';
import { useReplica } from '../../store/replica/replica-store.ts';
import { EditSpools, MoveSpools, RetireSpools } from './forms/bulk-spool-forms.tsx';
import { AddFilament, EditFilament } from './forms/filament-forms.tsx';
import { LoadSlot, MoveSpool } from './forms/move-spool-forms.tsx';
import { AddSpool, EditSpool, WeighSpool } from './forms/spool-forms.tsx';
import { WeighSpools } from './forms/weigh-spools.tsx';

export const FILAMENT_DIALOGS = {
  'filament.create': dialog(AddFilament, {}),
  'filament.edit': recordDialog('filament', EditFilament),
  'filament.retire': recordDialog('filament', ({ id }) => <RetireForm kind="filament" id={id} />),
  'spool.create': dialog(AddSpool, { filament: z.string().optional() }),
  'spool.edit': recordDialog('spool', EditSpool),
  'spool.weigh': recordDialog('spool', WeighSpool),
  'spool.move': recordDialog('spool', MoveSpool),
  'spool.load': dialog(SlotForm, { printer: z.string(), slot: z.int(), link: z.boolean().optional() }),
  'spool.retire': recordDialog('spool', ({ id }) => <RetireForm kind="spool" id={id} />),
  'spools.edit': dialog(EditSpools, BY_IDS),
  'spools.weigh': dialog(WeighSpools, BY_IDS),
  'spools.move': dialog(MoveSpools, BY_IDS),
  'spools.retire': dialog(RetireSpools, BY_IDS),
};

type SlotFormProps = Readonly<{ printer: string; slot: number; link?: boolean | undefined }>;

function SlotForm({ printer: id, slot, link = false }: SlotFormProps) {
  const printer = useReplica(({ tables }) => tables.printers.get(id));
  return printer ? (
    <LoadSlot printer={printer} slot={slot} link={link} />
  ) : (
    <NotFoundDialog kind="printer" id={id} />
  );
}

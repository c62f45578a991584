import { RefreshCcw, Wrench } from 'lucide-react';
import { ActionMenu } from '../../parts/action-menu.tsx';
import type { MenuAction } from '../../parts/action-menu.tsx';
import { useRecordActions } from '../../parts/record-actions.tsx';
import { useAct } from '../../store/commander-context.ts';
import { openDialog } from '../../store/desk.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import type { Doing } from '../../view/printers.ts';

/** A printer's action menu. */
export function PrinterActions({ printer }: Readonly<{ printer: Doing }>) {
  const { t } = useWords();
  const { id, state, print, retired } = printer;
  const job = useReplica(({ tables }) => tables.prints.get(print ?? '')?.job);
  const act = useAct();
  const keptActions = useRecordActions('printer', printer);
  const actions = () => {
    const kept = keptActions();
    if (retired) return kept;
    const maintained = state === 'maintenance';
    const maintain: MenuAction = {
      label: t(maintained ? 'printers.actions.backToWork' : 'printers.actions.intoMaintenance'),
      icon: <Wrench aria-hidden size={15} />,
      run: () => act({ type: 'printer.maintain', id, on: !maintained }, `printer:${id}`),
    };
    const changeSpool: readonly MenuAction[] =
      print === null || job === undefined
        ? []
        : [
            {
              label: t('printers.actions.changeSpool'),
              icon: <RefreshCcw aria-hidden size={15} />,
              run: () => openDialog({ form: 'job.changeSpool', id: job, print }),
            },
          ];
    return [...kept.slice(0, -1), ...changeSpool, maintain, ...kept.slice(-1)];
  };
  return <ActionMenu label={t('printers.menu', { id })} actions={actions} />;
}

/** The buttons for what a printer needs. */
import { Check, Play, RefreshCcw, RotateCcw, TriangleAlert, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { ItemOf } from '#shared/attention/item.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { type ControlTarget, controlTargetOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { type OpenDialog, openDialog } from '../../store/ui-store.ts';
import { PauseDispatch } from '../dispatch/pause-dispatch.tsx';
import { EndOverrun, ReachAnswers } from '../ejection/ejection-actions.tsx';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { CompleteButton } from '../maintenance/tasks.tsx';
import { ConfirmAction } from '../printers/live/confirm-action.tsx';
import { mayBeWhole } from '../prints/extent.ts';
import { AlarmAnswers, UnwatchedFix } from './alarm-actions.tsx';
import { ChooseSpoolButton, OpenLink, CommandButton } from './buttons.tsx';
import { dialogForControl } from './control-tasks.ts';
import { WaitFix } from './fix-buttons.tsx';
import { useNeedsRestart } from './fault-steps.tsx';
import { ModelAnswers } from './model-answers.tsx';
import type { PrinterItem } from '#shared/attention/topics.ts';

const ICON = { 'aria-hidden': true, size: 15 } as const;

export function PrinterAction({ item, roomy }: Readonly<{ item: PrinterItem; roomy: boolean }>): ReactNode {
  const { t } = useTranslator();
  const { id } = item.subject;
  switch (item.kind) {
    case 'fault':
      return <Fault item={item} />;
    case 'alarm':
      return item.print ? (
        <AlarmAnswers item={item} print={item.print} />
      ) : (
        <OpenLink href={routeHref('printers', id)} />
      );
    case 'unwatched':
      return <UnwatchedFix item={item} />;
    case 'runout':
      return (
        <DialogButton needs="printer.changeSpool" dialog={{ form: 'printer.changeSpool', id }}>
          <RefreshCcw {...ICON} />
          {t('tasks.actions.changeSpool', { count: 1 })}
        </DialogButton>
      );
    case 'paused':
      return <Resume printer={id} />;
    case 'waiting':
    case 'question':
    case 'notReady':
    case 'failures':
    case NEEDS_CLEARING:
    case 'start':
    case 'controlOff':
      return <WaitFix item={item} roomy={roomy} />;
    case 'oldVersion':
      return <StopOldVersion item={item} />;
    case 'model':
      return <ModelAnswers item={item} />;
    case 'identity':
      return <OpenLink href={routeHref('printers', id)} />;
    case 'offline':
      // If the printer was found at a new address, its page offers to use that.
      return item.newAddress === null ? (
        <Reconnect item={item} />
      ) : (
        <OpenLink href={routeHref('printers', id)} />
      );
    case 'plug':
      if (item.action === 'openPrinter') return <OpenLink href={routeHref('printers', id)} />;
      return (
        <DialogButton needs="printers.manage" dialog={{ form: 'printer.plug', id }}>
          {t('power.attention.action')}
        </DialogButton>
      );
    case 'unknownOutcome':
      return <OutcomeMenu item={item} />;
    case 'failed':
      return (
        <>
          <DialogButton needs="print.fail" dialog={{ form: 'print.fail', id: item.print.id }}>
            <RotateCcw {...ICON} />
            {t('tasks.actions.reprint')}
          </DialogButton>
          <PartsGood id={item.print.id} />
        </>
      );
    case 'notStarted':
    case 'toolMap':
      return (
        <CommandButton needs="printer.dismiss" command={{ type: 'printer.dismiss', id }} printer={id}>
          {t('components.dismiss')}
        </CommandButton>
      );
    case 'overrun':
      return <EndOverrun item={item} />;
    case 'reach':
      return <ReachAnswers printer={id} />;
    case 'shortPush':
      return (
        <DialogButton needs="printer.edit" dialog={{ form: 'printer.ejection', id }}>
          {t('ejection.shortPush.action')}
        </DialogButton>
      );
    case 'stack':
      return (
        <DialogButton needs="printer.refill" dialog={{ form: 'printer.refill', id }}>
          {t('ejection.refill.action')}
        </DialogButton>
      );
    case 'overdue':
      return (
        <CommandButton
          needs="job.finish"
          command={{ type: 'job.finish', id: item.print.job ?? '', print: item.print.id }}
          printer={id}
        >
          <Check {...ICON} />
          {t('jobs.finish')}
        </CommandButton>
      );
    case 'spoolChange':
      return <SpoolChange item={item} />;
    case 'slots':
      return <ChooseSpoolButton printer={id} />;
    case 'usage':
      return (
        <DialogButton needs="print.correct" dialog={{ form: 'print.show', id: item.print.id }}>
          {t('tasks.actions.check')}
        </DialogButton>
      );
    case 'maintenance':
      return <CompleteButton task={item.task} />;
    case 'dispatchPaused':
      return <PauseDispatch />;
    case 'unreachable':
      return (
        <OpenLink href={routeHref('printers', item.printers.length === 1 ? item.printers[0]?.id : null)} />
      );
  }
}

function StopOldVersion({ item: { action, print, subject } }: Readonly<{ item: ItemOf<'oldVersion'> }>) {
  const label = useTranslator().t('stock.oldVersion.stop');
  return action === 'stop' ? (
    <CommandButton
      needs="job.stop"
      command={{ type: 'job.stop', id: print.job ?? '', print: print.id }}
      printer={subject.id}
    >
      {label}
    </CommandButton>
  ) : (
    <DialogButton needs="print.fail" dialog={{ form: 'print.fail', id: print.id }}>
      {label}…
    </DialogButton>
  );
}

/**
 * Marks a failed print's parts as good in one tap. It is not offered for a print that is known to have ended early,
 * although the dialog still has that choice.
 */
function PartsGood({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const print = useRecord('prints', id);
  if (print === undefined || !mayBeWhole(print)) return null;
  return (
    <span className="task-second">
      <CommandButton
        needs="print.correct"
        command={{ type: 'print.correct', id, outcome: 'done' }}
        printer={print.printer}
      >
        {t('tasks.actions.partsGood')}
      </CommandButton>
    </span>
  );
}

/**
 * A fault that has not put the printer on hold ends when the printer stops reporting it, so the button only opens the
 * printer. If the firmware has to be restarted, it opens the dialog all the same.
 */
function Fault({ item: { action, subject } }: Readonly<{ item: ItemOf<'fault'> }>) {
  const { t } = useTranslator();
  const { id } = subject;
  if (!useNeedsRestart(id) && action !== 'release') return <OpenLink href={routeHref('printers', id)} />;
  return (
    <DialogButton needs="printer.release" dialog={{ form: 'printer.release', id }}>
      {t('tasks.actions.release')}
    </DialogButton>
  );
}

/** Many printers pause for a run-out without saying so, so the spool can be changed too. */
function Resume({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const target = useLivePrinter(printer, controlTargetOf);
  const [asking, setAsking] = useState<ControlTarget | null>(null);
  const [busy, setBusy] = useState(false);
  const resume = async (seen: ControlTarget) => {
    setBusy(true);
    await client.control(seen, { action: 'resume' }, `printer:${printer}`);
    setBusy(false);
  };
  const ask = (seen: ControlTarget) => {
    const dialog = dialogForControl('resume', printer);
    if (dialog) openDialog(dialog);
    else setAsking(seen);
  };
  const changeSpool = t('printers.actions.changeSpool');
  return (
    <Allowed needs="prints.control">
      {target?.actions.includes('resume') ? (
        <BusyButton busy={busy} icon={<Play {...ICON} />} onClick={() => ask(target)}>
          {t('live.actions.resume')}
        </BusyButton>
      ) : (
        <span className="muted">{t('live.resumeAtPrinter')}</span>
      )}
      <button
        type="button"
        className="button icon"
        aria-label={changeSpool}
        title={changeSpool}
        onClick={() => openDialog({ form: 'printer.changeSpool', id: printer })}
      >
        <RefreshCcw {...ICON} />
      </button>
      {asking && (
        <ConfirmAction
          action="resume"
          printers={[printer]}
          onConfirm={() => void resume(asking)}
          onClose={() => setAsking(null)}
        />
      )}
    </Allowed>
  );
}

function OutcomeMenu({
  item: { print: summary, subject, reason },
}: Readonly<{ item: ItemOf<'unknownOutcome'> }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const began = useReplica(({ tables }) => tables.prints.get(summary.id)?.attempt?.began);
  const print = { id: summary.job ?? '', print: summary.id };
  const ending = (type: 'job.finish' | 'job.requeue', label: string, icon: ReactNode): MenuAction => ({
    label,
    icon,
    needs: type,
    run: () => runCommand({ type, ...print }, `printer:${subject.id}`),
  });
  // A tile has no room for the whole reason.
  const notStarted = t(reason?.fileRemains ? 'live.outcome.fileDeleted' : 'live.outcome.notStarted');
  const actions: MenuAction[] = [
    ending('job.finish', t('live.outcome.done'), <Check {...ICON} />),
    {
      label: t('printers.actions.failed'),
      icon: <TriangleAlert {...ICON} />,
      needs: 'job.fail',
      run: () => openDialog({ form: 'print.fail', id: summary.id }),
    },
    ...(began ? [] : [ending('job.requeue', notStarted, <Undo2 {...ICON} />)]),
  ];
  return (
    <ActionMenu label={t('live.outcome.question')} trigger={t('tasks.actions.settle')} actions={actions} />
  );
}

function SpoolChange({ item: { subject, loads } }: Readonly<{ item: ItemOf<'spoolChange'> }>) {
  const { t } = useTranslator();
  const { id } = subject;
  const toLoad = loads.filter(({ link }) => !link);
  const [first, second] = toLoad;
  // The filament is in the printer already, so there is nothing to fetch.
  if (first === undefined) return <ChooseSpoolButton printer={id} slot={loads[0]?.slot} />;
  const dialog: OpenDialog = second
    ? {
        form: 'printer.loadSpools',
        id,
        loads: toLoad.map(({ spool, slot, replaces }) => ({ spool, slot, replaces })),
      }
    : { form: 'printer.changeSpool', id, slot: first.slot, spool: first.spool };
  return (
    <DialogButton needs="printer.changeSpool" dialog={dialog}>
      <RefreshCcw {...ICON} />
      {t('tasks.actions.changeSpool', { count: toLoad.length })}
    </DialogButton>
  );
}

function Reconnect({ item: { action, subject } }: Readonly<{ item: ItemOf<'offline'> }>) {
  const { t } = useTranslator();
  const check = (
    <DialogButton needs="printers.manage" dialog={{ form: 'printer.connect', id: subject.id }}>
      {t('tasks.actions.reconnect')}
    </DialogButton>
  );
  if (action === 'reconnect') return check;
  // A duplicate may also be another printer whose address was mistyped.
  return (
    <>
      <DialogButton needs="printer.retire" dialog={{ form: 'printer.retire', id: subject.id }}>
        {t('tasks.actions.retireDuplicate')}
      </DialogButton>
      <span className="task-second">{check}</span>
    </>
  );
}

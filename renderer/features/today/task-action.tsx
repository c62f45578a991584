/** The one action that finishes each thing that needs a person. */
import { Check, Play, RefreshCcw, RotateCcw, TriangleAlert, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import { MAX_BATCH, type SingleInput } from '#shared/domain/commands.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { type ControlTarget, controlTargetOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { type OpenDialog, openDialog } from '../../store/ui-store.ts';
import { PauseDispatch } from '../dispatch/pause-dispatch.tsx';
import { EndOverrun, ReachAnswers } from '../ejection/ejection-actions.tsx';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { PlateQuantity } from '../files/plate-quantity.tsx';
import { SuggestionButtons } from '../files/suggestions.tsx';
import { setFilter } from '../filters-store.ts';
import { ApprovalButtons } from '../jobs/approval.tsx';
import type { JobSubset } from '../jobs/list-selectors.ts';
import { clearJobFilters, filterJobsBy } from '../jobs/view-store.ts';
import { CompleteButton } from '../maintenance/tasks.tsx';
import { ToFillAction } from '../personalised/fill-actions.tsx';
import { ToSliceAction } from '../models/slice-actions.tsx';
import { AnswerButton } from '../orders/answers/answer-button.tsx';
import { ConfirmAction } from '../printers/live/confirm-action.tsx';
import { mayBeWhole } from '../prints/extent.ts';
import { WarningCure } from '../shop/warning-cure.tsx';
import { ChooseEarlierOrders } from '../stores/earlier-orders.tsx';
import { allOf } from './direct-start.ts';
import { ChooseSpoolButton, Open, Runs } from './buttons.tsx';
import { taskBehind } from './control-tasks.ts';
import { Cure } from './cure.tsx';
import { useNeedsRestart } from './fault-steps.tsx';
import { ModelAnswers } from './model-answers.tsx';
import { screenOf } from './screen-of.ts';
import { ShadeButton } from './shade-button.tsx';
import { PickFilesButton } from '../files/uploads/file-picker.tsx';
import { BackupPlaceAnswers } from '../backups/place-answers.tsx';

const ICON = { 'aria-hidden': true, size: 15 } as const;

/** A `roomy` place offers more than a compact tile does. */
type Props = Readonly<{ item: AttentionItem; roomy?: boolean }>;

/**
 * Renders nothing that the role may not use. A refusal is a notice with the scope `printer:` or `job:` and the subject's
 * id, or else `page`.
 */
export function TaskAction(props: Props) {
  return (
    <div className="task-action">
      <Action {...props} />
    </div>
  );
}

function Action({ item, roomy = false }: Props): ReactNode {
  const { t } = useTranslator();
  const { id } = item.subject;
  switch (item.kind) {
    case 'fault':
      return <Fault item={item} />;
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
      return <Cure item={item} roomy={roomy} />;
    case 'stock':
      return <Reorder item={item} />;
    case 'oldVersion':
      return <StopOldVersion item={item} />;
    case 'model':
      return <ModelAnswers item={item} />;
    case 'identity':
      return <Open href={routeHref('printers', id)} />;
    case 'offline':
      // The printer's page offers a new address that it was found at.
      return item.newAddress === null ? <Reconnect item={item} /> : <Open href={routeHref('printers', id)} />;
    case 'plug':
      if (item.action === 'openPrinter') return <Open href={routeHref('printers', id)} />;
      return (
        <DialogButton needs="printers.manage" dialog={{ form: 'printer.plug', id }}>
          {t('power.attention.action')}
        </DialogButton>
      );
    case 'unknownOutcome':
      return <Settle item={item} />;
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
      return (
        <Runs needs="printer.dismiss" command={{ type: 'printer.dismiss', id }} printer={id}>
          {t('components.dismiss')}
        </Runs>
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
        <Runs
          needs="job.finish"
          command={{ type: 'job.finish', id: item.print.job ?? '', print: item.print.id }}
          printer={id}
        >
          <Check {...ICON} />
          {t('jobs.finish')}
        </Runs>
      );
    case 'spoolChange':
      return <SpoolChange item={item} />;
    case 'slots':
      return <ChooseSpoolButton printer={id} />;
    case 'colour': {
      if (item.shade !== undefined)
        return <ShadeButton jobs={item.jobs.map((job) => job.id)} colour={item.colour} shade={item.shade} />;
      const edits = item.jobs.map((job): SingleInput => ({ type: 'job.edit', id: job.id, anyColour: true }));
      return (
        <Runs needs="jobs.manage" command={allOf(...edits.slice(0, MAX_BATCH))}>
          {t('materials.allowAnyColour')}
        </Runs>
      );
    }
    case 'approval':
      return <Approval id={id} />;
    case 'store':
    case 'folder':
      return (
        <Allowed needs="settings.manage">
          <Open href={settingsHref('integrations')} />
        </Allowed>
      );
    case 'notImported':
    case 'notQueued':
      return <FromFolder item={item} />;
    case 'usage':
      return (
        <DialogButton needs="print.correct" dialog={{ form: 'print.show', id: item.print.id }}>
          {t('tasks.actions.check')}
        </DialogButton>
      );
    case 'maintenance':
      return <CompleteButton task={item.task} />;
    case 'accessHeld':
      return (
        <DialogButton needs="settings.edit" dialog={{ form: 'recovery.reviewAccess' }}>
          {t('recovery.access.open')}
        </DialogButton>
      );
    case 'dispatchPaused':
      return <PauseDispatch />;
    case 'noForecast':
      return null;
    case 'staffedHours':
      return (
        <>
          <DialogButton needs="settings.edit" dialog={{ form: 'dispatch.settings' }}>
            {t('tasks.actions.setHours')}
          </DialogButton>
          <Runs needs="settings.edit" command={{ type: 'settings.edit', staffedHours: [] }}>
            {t('tasks.actions.alwaysStaffed')}
          </Runs>
        </>
      );
    case 'late':
    case 'unfit':
    case 'held':
      if (item.action === 'release') return <HeldJob printer={id} job={item.jobs[0]?.id ?? ''} />;
      if (item.jobs.length === 1) return <Open href={routeHref('jobs', item.jobs[0]?.id)} />;
      return (
        <Open
          href={routeHref('jobs')}
          onClick={() => showJobs(item.kind === 'unfit' ? 'blocked' : item.kind)}
        />
      );
    case 'storeOrders':
    case 'missedOrders': {
      const notices = item.kind === 'storeOrders' ? item.reason : 'missed';
      return (
        <Runs needs="store.dismiss" command={{ type: 'store.dismiss', store: id, notices }}>
          {t('components.dismiss')}
        </Runs>
      );
    }
    case 'paymentMethod':
      return (['printUnpaid', 'paidFirst'] as const).map((answer) => (
        <Runs
          key={answer}
          needs="store.answerPayment"
          command={{
            type: 'store.answerPayment',
            method: item.method,
            printUnpaid: answer === 'printUnpaid',
          }}
        >
          {t(`stores.attention.${answer}`)}
        </Runs>
      ));
    case 'whichRefunded':
      return (
        <div className="task-choices">
          {item.lines.map(({ id: line, text }) => (
            <Runs key={line} needs="order.refund" command={{ type: 'order.refund', id, line, units: 1 }}>
              {t('stores.attention.cancelUnit', { text })}
            </Runs>
          ))}
        </div>
      );
    case 'earlierOrders':
      return <ChooseEarlierOrders store={id} />;
    case 'unanswered':
      return <AnswerButton />;
    case 'toFill':
      return <ToFillAction item={item} />;
    case 'toSlice':
      return <ToSliceAction item={item} />;
    case 'samePart':
      return <SuggestionButtons item={item} />;
    case 'newPlates':
      return <PickFilesButton target={{ part: id }} />;
    case 'quantity':
      return (
        <PlateQuantity
          key={`${item.source.id}/${item.plateIndex}`}
          plate={{ fileId: item.source.id, plateIndex: item.plateIndex }}
          of={item.subject.id}
        />
      );
    case 'missingParts':
      return (
        <Runs needs="order.requeue" command={{ type: 'order.requeue', id }}>
          {t('tasks.actions.requeue')}
        </Runs>
      );
    case 'checkOrder':
      return (
        <>
          <Open href={routeHref('orders', id)} />
          <span className="task-second">
            <Runs needs="order.edit" command={{ type: 'order.edit', id, needsCheck: false }}>
              {t('tasks.actions.orderIsRight')}
            </Runs>
            {item.cancelled && (
              <Runs
                needs="order.edit"
                command={{ type: 'order.edit', id, needsCheck: false, refundedCents: 0 }}
              >
                {t('tasks.actions.notRefunded')}
              </Runs>
            )}
          </span>
        </>
      );
    case 'lateOrder':
      return <Open href={routeHref('orders', id)} />;
    case 'readyOrders':
      return <Open href={routeHref('orders', item.orders.length === 1 ? item.orders[0]?.id : null)} />;
    case 'unreachable':
      return <Open href={routeHref('printers', item.printers.length === 1 ? item.printers[0]?.id : null)} />;
    case 'warning':
      return <OpenWarning item={item} />;
    case 'readOnly':
    case 'workstationDown':
    case 'joinRequest':
      return <Open href={settingsHref('computers')} />;
  }
}

/** Filament and bought parts are ordered on different screens. */
function Reorder({ item }: Readonly<{ item: ItemOf<'stock'> }>) {
  const { t } = useTranslator();
  if (screenOf(item) === 'stock' || item.parts.length === 0) return <Open href={routeHref(screenOf(item))} />;
  return (['filament', 'stock'] as const).map((screen) => (
    <a key={screen} className="button" href={routeHref(screen)}>
      {t(`shell.screens.${screen}`)}
    </a>
  ));
}

function StopOldVersion({ item: { action, print, subject } }: Readonly<{ item: ItemOf<'oldVersion'> }>) {
  const label = useTranslator().t('stock.oldVersion.stop');
  return action === 'stop' ? (
    <Runs
      needs="job.stop"
      command={{ type: 'job.stop', id: print.job ?? '', print: print.id }}
      printer={subject.id}
    >
      {label}
    </Runs>
  ) : (
    <DialogButton needs="print.fail" dialog={{ form: 'print.fail', id: print.id }}>
      {label}…
    </DialogButton>
  );
}

function HeldJob({ printer, job: id }: Readonly<{ printer: string; job: string }>) {
  const { t } = useTranslator();
  return (
    <>
      <Runs needs="job.hold" command={{ type: 'job.hold', id, held: false }} printer={printer}>
        {t('tasks.actions.releaseJob')}
      </Runs>
      <span className="task-second">
        <DialogButton needs="job.cancel" dialog={{ form: 'job.cancel', id }}>
          {t('jobs.cancel')}
        </DialogButton>
      </span>
    </>
  );
}

/** One tap is too easy for a print that is known to have ended early. Its dialog still offers the choice. */
function PartsGood({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const print = useRecord('prints', id);
  if (print === undefined || !mayBeWhole(print)) return null;
  return (
    <span className="task-second">
      <Runs
        needs="print.correct"
        command={{ type: 'print.correct', id, outcome: 'done' }}
        printer={print.printer}
      >
        {t('tasks.actions.partsGood')}
      </Runs>
    </span>
  );
}

/** A fault that holds nothing ends when the printer stops reporting it, unless its firmware has to be restarted. */
function Fault({ item: { action, subject } }: Readonly<{ item: ItemOf<'fault'> }>) {
  const { t } = useTranslator();
  const { id } = subject;
  if (!useNeedsRestart(id) && action !== 'release') return <Open href={routeHref('printers', id)} />;
  return (
    <DialogButton needs="printer.release" dialog={{ form: 'printer.release', id }}>
      {t('tasks.actions.release')}
    </DialogButton>
  );
}

function FromFolder({ item }: Readonly<{ item: ItemOf<'notImported' | 'notQueued'> }>) {
  const { t } = useTranslator();
  const fileId = item.source.id;
  return (
    <>
      {item.kind === 'notQueued' && (
        <DialogButton needs="job.create" dialog={{ form: 'job.create', fileId, plateIndex: item.plateIndex }}>
          {t('folder.createJob')}
        </DialogButton>
      )}
      <Runs needs="folder.dismiss" command={{ type: 'folder.dismiss', file: fileId }}>
        {t('folder.ignore')}
      </Runs>
    </>
  );
}

function showJobs(subset: JobSubset): void {
  clearJobFilters();
  filterJobsBy({ subset });
  setFilter('jobs', { status: 'All', search: '' });
}

/** Backups are set up on the workstation that makes them. */
function OpenWarning({ item: { warning, subject } }: Readonly<{ item: ItemOf<'warning'> }>) {
  const allows = useAllows();
  const isOwn = useReplica(({ health }) => health?.members.find(({ self }) => self)?.id === subject.id);
  if (warning.code === 'channelFailing') return <Open href={settingsHref('notifications')} />;
  if (warning.code === 'backupSameDisk') return <BackupPlaceAnswers />;
  const isBackup = warning.code === 'backupFailed' && isOwn && allows('backups.manage');
  const open = <Open href={settingsHref(isBackup ? 'backups' : 'computers')} />;
  return isOwn ? <WarningCure warning={warning} fallback={open} /> : open;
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
    const dialog = taskBehind('resume', printer);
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

function Settle({ item: { print: summary, subject, reason } }: Readonly<{ item: ItemOf<'unknownOutcome'> }>) {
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

function Approval({ id }: Readonly<{ id: string }>) {
  const job = useRecord('jobs', id);
  const busy = usePendingCommands((all) => pendingFor(all, 'job', id)?.type === 'job.approve');
  return <Allowed needs="job.approve">{job && <ApprovalButtons job={job} busy={busy} />}</Allowed>;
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

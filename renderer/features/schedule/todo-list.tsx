import { CircleCheck, Link, Play, RefreshCcw } from 'lucide-react';
import { memo, type ReactNode, useState } from 'react';
import type { SpoolChange } from '../../../shared/dispatch/forecast.ts';
import type { Load } from '../../../shared/dispatch/round.ts';
import type { CommandInput, SingleInput } from '../../../shared/domain/commands.ts';
import { isAutomatic } from '../../../shared/domain/dispatch/rules.ts';
import type { Printer } from '../../../shared/domain/model.ts';
import { slotLabel } from '../../../shared/domain/printers/slot-states.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Modal } from '../../components/modal.tsx';
import { routeHref } from '../../shell/route.ts';
import { useNow } from '../../components/time.tsx';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { dueTasks } from '../../../shared/domain/maintenance/due.ts';
import { CompleteButton, TaskProgress } from '../maintenance/tasks.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useSpoolFirst, useTodo } from '../dispatch/plan-store.ts';
import { LastPrint, PrinterWait, NextStart } from '../dispatch/reasons.tsx';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { JobSummary } from '../jobs/job-summary.tsx';
import { startLabel, startOptions } from '../jobs/queue-selectors.ts';
import { useQueue } from '../jobs/queue-store.ts';
import { openStartForm } from '../jobs/start-job.tsx';
import { FaultHold } from '../printers/fault-hold.tsx';
import { ClearPlate } from '../printers/clear-plate.tsx';
import { PrintCheck } from '../prints/print-check.tsx';
import { printsToCheck } from '../prints/selectors.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { SlotAlert } from '../printers/slot-question.tsx';
import { slotQuestions } from '../printers/slot-selectors.ts';
import { ShortList } from './short-list.tsx';

/** What people should do now. Spool changes come first, since a confirmed plate may start a job for the old spool. */
export function TodoList() {
  const { t } = useTranslator();
  const todo = useTodo();
  const now = useNow();
  const due = useDeepSelector(({ tables }) => dueTasks(tables, now));
  const canCheck = useAllows()('print.correct');
  const unchecked = useDeepSelector(({ tables }) =>
    canCheck ? [...printsToCheck(tables.prints).keys()] : [],
  );
  const [changing, setChanging] = useState<SpoolChange | null>(null);
  if (todo === null) return <p className="muted">{t('schedule.planning')}</p>;
  const { plates, spoolChanges, starts } = todo;
  return (
    <>
      {plates.length + spoolChanges.length + starts.length + due.length + unchecked.length === 0 && (
        <EmptyState
          icon={<CircleCheck aria-hidden size={32} />}
          title={t('schedule.todo.empty')}
          action={null}
        >
          {t('schedule.todo.emptyText')}
        </EmptyState>
      )}
      <ShortList title={t('schedule.todo.spools')} className="todo-list" items={spoolChanges} initial={6}>
        {(change) => <SpoolTask key={change.printer} change={change} onOpen={() => setChanging(change)} />}
      </ShortList>
      <ShortList title={t('schedule.todo.plates')} className="todo-list" items={plates} initial={24}>
        {({ printer, next }) => <PlateTask key={printer} printer={printer} next={next} />}
      </ShortList>
      <ShortList title={t('schedule.todo.starts')} className="todo-list" items={starts} initial={6}>
        {(start) => <StartTask key={start.printer} {...start} />}
      </ShortList>
      <ShortList title={t('maintenance.dueTitle')} className="todo-list" items={due} initial={6}>
        {(task) => (
          <Task key={task.id} printer={task.printer}>
            <p className="dispatch-text">{task.name}</p>
            <TaskProgress task={task} />
            <CompleteButton task={task} />
          </Task>
        )}
      </ShortList>
      <ShortList title={t('usage.check.title')} className="todo-list" items={unchecked} initial={6}>
        {(printer) => (
          <Task key={printer} printer={printer}>
            <PrintCheck printer={printer} />
          </Task>
        )}
      </ShortList>
      {changing && <SpoolDialog change={changing} onClose={() => setChanging(null)} />}
    </>
  );
}

function Task({ printer, children }: Readonly<{ printer: string; children: ReactNode }>) {
  const { printerName } = useTranslator();
  const group = useReplica(({ tables }) => tables.printers.get(printer)?.group);
  return (
    <li className="card todo-task">
      <header>
        <h3 className="truncate">
          <a href={routeHref('printers', printer)}>{printerName(printer)}</a>
        </h3>
        <span className="muted truncate">{group}</span>
      </header>
      {children}
    </li>
  );
}

type PlateTaskProps = Readonly<{ printer: string; next: string | null }>;

const PlateTask = memo(function PlateTask({ printer, next }: PlateTaskProps) {
  const { t } = useTranslator();
  const spoolFirst = useSpoolFirst(printer);
  const automatic = useLivePrinter(printer, (live) => isAutomatic(live.printer));
  const job = useReplica(({ tables }) => tables.jobs.get(next ?? ''));
  return (
    <Task printer={printer}>
      <FaultHold printer={printer} />
      {spoolFirst && <p className="printer-alert">{t(`schedule.todo.${spoolFirst}`)}</p>}
      <PrinterWait printer={printer} except="plate" />
      <LastPrint printer={printer} />
      {automatic && <NextStart printer={printer} />}
      {!automatic && job && (
        <p className="muted dispatch-text">{t('schedule.todo.byHand', { job: job.id, file: job.file })}</p>
      )}
      <InlineNotice scope={`printer:${printer}`} />
      <ClearPlate printer={printer} primary={!spoolFirst} asks />
    </Task>
  );
});

/** Always opens the form: tasks move as the list changes, so a tap may hit the wrong one. */
function StartTask({ printer, job: id }: Readonly<{ printer: string; job: string }>) {
  const translator = useTranslator();
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const start = useQueue((shop) => startOptions(translator, shop, id).find((one) => one.printer === printer));
  const busy = usePendingCommands((pending) => pendingFor(pending, 'job', id)?.type === 'job.start');
  if (!job || !start) return null;
  return (
    <Task printer={printer}>
      <JobSummary job={job} printer={printer} spools={start.spools} />
      {start.blocked !== '' && <p className="printer-alert">{start.blocked}</p>}
      <Allowed needs="job.start">
        <BusyButton
          busy={busy}
          kind="primary"
          icon={<Play aria-hidden size={15} />}
          onClick={() => openStartForm(start)}
        >
          {startLabel(translator, start)}
        </BusyButton>
      </Allowed>
    </Task>
  );
}

function SpoolTask({ change, onOpen }: Readonly<{ change: SpoolChange; onOpen: () => void }>) {
  const { t, duration } = useTranslator();
  const { printer, loads, unknownSlots, job, jobs, workMs, otherColour } = change;
  const questions = useDeepSelector(({ tables }) =>
    slotQuestions(tables, printer).filter(({ slot }) => unknownSlots.includes(slot)),
  );
  const file = useReplica(({ tables }) => tables.jobs.get(job)?.file ?? '');
  const busy = usePendingCommands((pending) =>
    loads.some(({ spool }) => pendingFor(pending, 'spool', spool)),
  );
  const run = useRunCommand();
  // The filament is in the printer already, so there is nothing to fetch.
  const isLinking = loads.every(({ link }) => link);
  const Icon = isLinking ? Link : RefreshCcw;
  return (
    <Task printer={printer}>
      <p>{t('schedule.todo.unblocks', { count: jobs, duration: duration(workMs) })}</p>
      <p className="dispatch-text">
        {t('schedule.todo.next', { job, file })}
        {otherColour && <strong> {t('schedule.otherColour')}</strong>}
      </p>
      {questions.map((question) => (
        <SlotAlert key={question.slot} printer={printer} question={question} />
      ))}
      {questions.length > 0 && <InlineNotice scope={`printer:${printer}`} />}
      {loads.map((load) => (
        <LoadSteps key={load.slot} printer={printer} load={load} />
      ))}
      {loads.length > 0 && (
        <Allowed needs="spool.move">
          <BusyButton
            busy={busy}
            kind="primary"
            icon={<Icon aria-hidden size={15} />}
            onClick={isLinking ? () => run(loadCommand(printer, loads), 'page') : onOpen}
          >
            {t(isLinking ? 'schedule.todo.link' : 'schedule.todo.change', { count: loads.length })}
          </BusyButton>
        </Allowed>
      )}
    </Task>
  );
}

/** @param loaded what the printer holds now. A spool that someone else has loaded meanwhile is not taken out. */
function loadCommand(printer: string, loads: readonly Load[], loaded?: Printer['loaded']): CommandInput {
  const commands = loads.flatMap(({ spool: id, slot, replaces, link }): SingleInput[] => {
    if (link) return [{ type: 'spool.link', id, printer, slot }];
    const move = { type: 'spool.move', id, printer, slot } as const;
    return replaces !== null && loaded?.[slot - 1] === replaces
      ? [{ type: 'spool.move', id: replaces }, move]
      : [move];
  });
  return { type: 'batch', commands };
}

/** Holds one suggestion still while a person fetches the spools, even if the plan changes. */
function SpoolDialog({
  change: { printer, loads },
  onClose,
}: Readonly<{ change: SpoolChange; onClose: () => void }>) {
  const { t } = useTranslator();
  const run = useRunCommand();
  const automatic = useLivePrinter(printer, (live) => isAutomatic(live.printer));
  const loaded = useReplica(({ tables }) => tables.printers.get(printer)?.loaded);
  const confirm = () => {
    onClose();
    run(loadCommand(printer, loads, loaded), 'page');
  };
  return (
    <Modal
      title={t('schedule.todo.changeOn', { printer })}
      description={automatic ? t('schedule.todo.mayStart') : undefined}
      onClose={onClose}
    >
      <div className="dispatch-dialog">
        {loads.map((load) => (
          <LoadSteps key={load.slot} printer={printer} load={load} />
        ))}
      </div>
      <footer className="modal-foot">
        <button type="button" className="button" onClick={onClose}>
          {t('live.confirm.back')}
        </button>
        <button type="button" className="button primary" onClick={confirm}>
          {t('schedule.todo.loaded', { count: loads.length })}
        </button>
      </footer>
    </Modal>
  );
}

function LoadSteps({
  printer,
  load: { spool, slot, replaces, link },
}: Readonly<{ printer: string; load: Load }>) {
  const { t, printerName } = useTranslator();
  const hasSlots = useReplica(({ tables }) => tables.printers.get(printer)?.slots !== 1);
  const record = useReplica(({ tables }) => tables.spools.get(spool));
  const label = useReplica(({ tables }) => slotLabel(tables.printers.get(printer), slot));
  const action = link ? 'linkSlot' : hasSlots ? 'loadSlot' : 'load';
  const place = record?.printer ? printerName(record.printer) : record?.location;
  return (
    <dl className="todo-load">
      {replaces !== null && (
        <>
          <dt>{t('schedule.todo.unload')}</dt>
          <dd>
            <SpoolLabel id={replaces} />
          </dd>
        </>
      )}
      <dt>{t(`schedule.todo.${action}`, { slot: label })}</dt>
      <dd>
        <SpoolLabel id={spool} />
      </dd>
      {place && !link && (
        <>
          <dt>{t('schedule.todo.location')}</dt>
          <dd>{place}</dd>
        </>
      )}
    </dl>
  );
}

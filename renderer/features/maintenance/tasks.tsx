import { Check, Pencil, Plus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { isDue, progressOf } from '#shared/domain/maintenance/due.ts';
import type { Task } from '#shared/domain/maintenance/schema.ts';
import type { Printer } from '#shared/domain/model.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Timestamp, useNow } from '../../components/time.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { tasksOf } from './selectors.ts';

const SHORT_LOG = 5;
const wholeHours = (seconds: number) => Math.floor(seconds / 3_600);

/** The tasks and the log on a printer's panel. */
export function PrinterMaintenance({ printer }: Readonly<{ printer: Printer }>) {
  const { t, number } = useTranslator();
  const all = useReplica(({ tables }) => tasksOf(tables.tasks, printer.id));
  const active = all.filter(({ retired }) => !retired);
  return (
    <section className="page-part maintenance" aria-labelledby="printer-maintenance">
      <header>
        <h2 id="printer-maintenance">{t('maintenance.title')}</h2>
        <p className="muted">
          {t('maintenance.printed', { hours: number(wholeHours(printer.printedSeconds)) })}
        </p>
        {!printer.retired && (
          <DialogButton needs="task.create" dialog={{ form: 'task.create', ids: [printer.id] }}>
            <Plus size={15} />
            {t('maintenance.add')}
          </DialogButton>
        )}
      </header>
      {active.length === 0 ? (
        <p className="muted">{t('maintenance.empty')}</p>
      ) : (
        <ul>
          {active.map((task) => (
            <TaskRow key={task.id} task={task} printer={printer} />
          ))}
        </ul>
      )}
      <InlineNotice scope={`tasks:${printer.id}`} />
      <MaintenanceLog tasks={all} />
    </section>
  );
}

function TaskRow({ task, printer }: Readonly<{ task: Task; printer: Printer }>) {
  const { t } = useTranslator();
  const run = useRunCommand();
  const due = isDue(task, printer, useNow());
  const { id, name } = task;
  return (
    <li>
      <div>
        <p>
          <strong>{name}</strong> {due && <span className="task-due">{t('maintenance.due')}</span>}
        </p>
        <TaskProgress task={task} />
      </div>
      <CompleteButton task={task} />
      <ActionMenu
        label={t('maintenance.menu', { name })}
        actions={[
          {
            label: t('maintenance.edit'),
            icon: <Pencil size={15} />,
            needs: 'task.edit',
            run: () => openDialog({ form: 'task.edit', id }),
          },
          {
            label: t('maintenance.remove'),
            icon: <Trash2 size={15} />,
            needs: 'task.retire',
            danger: true,
            run: () => run({ type: 'task.retire', id }, `tasks:${printer.id}`),
          },
        ]}
      />
    </li>
  );
}

/** `212 of 200 print hours · 31 of 90 days`. */
function TaskProgress({ task }: Readonly<{ task: Task }>) {
  const { t, number } = useTranslator();
  const printedSeconds = useReplica(({ tables }) => tables.printers.get(task.printer)?.printedSeconds ?? 0);
  const progress = progressOf(task, { printedSeconds }, useNow());
  const format = (unit: 'hours' | 'days', count: number | null) =>
    count === null ? [] : [t(`maintenance.${unit}`, { count, used: number(Math.floor(progress[unit])) })];
  const parts = [...format('hours', task.everyHours), ...format('days', task.everyDays)];
  return <p className="muted">{parts.join(' · ') || t('maintenance.asNeeded')}</p>;
}

export function CompleteButton({ task: { id, name } }: Readonly<{ task: Pick<Task, 'id' | 'name'> }>) {
  const { t } = useTranslator();
  return (
    <Allowed needs="task.complete">
      <button
        type="button"
        className="button"
        aria-label={t('maintenance.completeNamed', { name })}
        onClick={() => openDialog({ form: 'task.complete', id })}
      >
        <Check size={15} />
        {t('maintenance.complete')}
      </button>
    </Allowed>
  );
}

function MaintenanceLog({ tasks }: Readonly<{ tasks: readonly Task[] }>) {
  const { t, number } = useTranslator();
  const [limit, setLimit] = useState(SHORT_LOG);
  const entries = tasks
    .flatMap(({ name, log }) => log.map((entry) => ({ ...entry, name })))
    .sort((a, b) => b.at - a.at);
  if (entries.length === 0) return null;
  return (
    <>
      <h3>{t('maintenance.log')}</h3>
      <ul>
        {entries.slice(0, limit).map(({ at, name, note, operator, printedSeconds }, position) => (
          <li key={position}>
            <div>
              <p>{note === '' ? name : t('activity.detailed', { phrase: name, detail: note })}</p>
              <p className="past-when muted">
                <Timestamp at={at} />
                {operator !== '' && <span>{operator}</span>}
                <span>{t('maintenance.printed', { hours: number(wholeHours(printedSeconds)) })}</span>
              </p>
            </div>
          </li>
        ))}
      </ul>
      {entries.length > limit && (
        <button type="button" className="button" onClick={() => setLimit(Infinity)}>
          {t('maintenance.showAll', { number: number(entries.length) })}
        </button>
      )}
    </>
  );
}

/** Shows one print, and lets a person correct it, accept its estimate or give it to a job. */
import { CircleHelp, TriangleAlert } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { holdsStock } from '#shared/domain/jobs/schema.ts';
import type { Job, Print } from '#shared/domain/model.ts';
import { isRemoved } from '#shared/domain/prints/correction.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { jobView } from '../../store/replica/names.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useLiveOrArchived } from '../../store/archive/use-archive.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica, useTable } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { correctionSchema, correctionValues, OUTCOMES } from './correction-form.ts';
import { FigureFields } from './figure-fields.tsx';
import { PrintFacts } from './print-facts.tsx';
import { nameKey, partName } from '#shared/domain/parts/name.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';

type PrintProps = Readonly<{ print: Print }>;

export function PrintDialog({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const allows = useAllows();
  const print = useLiveOrArchived('prints', id);
  // A dialog that is replaced at once would lose track of the control that opened it.
  if (print === undefined) return null;
  if (print === null) return <NotFoundDialog kind="print" id={id} />;
  if (print === 'failed')
    return (
      <ReadOnly title={t('usage.title', { id })}>
        <p className="modal-text">{t('usage.unreadable')}</p>
      </ReadOnly>
    );
  const isRunning = print.outcome === 'running';
  const canEdit = isRunning ? print.outside !== null && allows('print.assign') : allows('print.correct');
  return canEdit ? <CorrectPrint key={String(isRunning)} print={print} /> : <ShowPrint print={print} />;
}

function useTitle(print: Print): string {
  const { t } = useTranslator();
  return useReplica(({ tables }) => nameOfPrint(tables, print)) || t('usage.title', { id: print.id });
}

function ReadOnly({ title, children }: Readonly<{ title: string; children: ReactNode }>) {
  return (
    <Modal title={title} onClose={closeDialog}>
      {children}
      <footer className="modal-foot">
        <CloseButton />
      </footer>
    </Modal>
  );
}

function ShowPrint({ print }: PrintProps) {
  const { t, grams, duration } = useTranslator();
  return (
    <ReadOnly title={useTitle(print)}>
      <div className="modal-text">
        <PrintFacts print={print} />
        {print.usage
          .filter((figure) => !isRemoved(figure))
          .map(({ spool, usedMg, source }, n) => (
            <p key={n} className="print-amount">
              {spool === null ? t('history.noSpool') : <SpoolLabel id={spool} />}
              <strong>{grams(usedMg)}</strong>
              <span className="muted">{t(`usage.sources.${source}`)}</span>
            </p>
          ))}
        {print.duration && (
          <p className="print-amount">
            <strong>{duration(print.duration.seconds * 1_000)}</strong>
            <span className="muted">{t(`usage.sources.${print.duration.source}`)}</span>
          </p>
        )}
      </div>
    </ReadOnly>
  );
}

function CorrectPrint({ print: current }: PrintProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  // The rows refer to the figures that the person sees. The command is refused if those have changed.
  const [print] = useState(current);
  const printer = useRecord('printers', print.printer);
  const isLive = useReplica(({ tables }) => tables.prints.has(print.id));
  const [defaults] = useState(() => correctionValues(print, printer, decimal));
  const questions = usageQuestions(print);
  const hasEnded = print.outcome !== 'running';
  return (
    <CommandForm
      title={useTitle(print)}
      submit={t(questions.length > 0 ? 'usage.accept' : 'usage.save')}
      schema={correctionSchema(print, defaults, decimal)}
      defaults={defaults}
      command={(command) => command}
    >
      <PrintFacts print={current} />
      {questions.length > 0 && (
        <p className="printer-alert print-wide">
          <CircleHelp size={14} />
          {questions.map((question) => t(`history.questions.${question}`)).join(' ')}
        </p>
      )}
      {hasEnded && <FigureFields print={print} defaults={defaults} />}
      {hasEnded && <DurationField print={print} initial={defaults.duration} />}
      {hasEnded && (
        <SelectField name="outcome" label={t('usage.fields.outcome')} width={3}>
          {[...OUTCOMES, ...(print.outcome === 'unknown' ? (['unknown'] as const) : [])].map((outcome) => (
            <option key={outcome} value={outcome}>
              {t(`printers.page.outcome.${outcome}`)}
            </option>
          ))}
        </SelectField>
      )}
      {print.outcome === 'done' && print.job !== null && <ReprintWarning job={print.job} />}
      {isLive && print.outside !== null && <JobField print={print} />}
    </CommandForm>
  );
}

/** Warns before a finished print's parts are taken from its job, since a free printer starts on them at once. */
function ReprintWarning({ job }: Readonly<{ job: string }>) {
  const { t } = useTranslator();
  const outcome = useWatch<Values>({ name: 'outcome' });
  const isCancelled = useRecord('jobs', job)?.status === 'Cancelled';
  if (outcome === 'done' || isCancelled) return null;
  return (
    <p role="alert" className="printer-alert print-wide">
      <TriangleAlert size={14} />
      {t('usage.reprints')}
    </p>
  );
}

function DurationField({ print, initial }: PrintProps & Readonly<{ initial: string | undefined }>) {
  const { t } = useTranslator();
  const source = useWatch<Values>({ name: 'duration' }) === initial ? print.duration?.source : 'entered';
  return (
    <TextField
      name="duration"
      label={t('usage.fields.duration')}
      hint={source && t(`usage.sources.${source}`)}
      width={3}
    />
  );
}

/** Lists the jobs with a waiting copy. Those with the print's name come first, but a person has to choose. */
function JobField({ print }: PrintProps) {
  const { t } = useTranslator();
  const jobs = useTable('jobs');
  const chosen = useWatch<Values>({ name: 'job' });
  const key = nameKey(partName(useTitle(print)));
  const matches = (job: Job) => Number(nameKey(partName(jobView(job).name)) === key);
  const options = [...jobs.values()]
    .filter((job) => holdsStock(job) || job.id === print.job || job.id === chosen)
    .sort((a, b) => matches(b) - matches(a) || inQueueOrder(a, b));
  return (
    <SelectField name="job" label={t('usage.fields.job')}>
      <option value="">{t('usage.fields.noJob')}</option>
      {options
        .map((job) => jobView(job))
        .map(({ id, name, customer }) => (
          <option key={id} value={id}>
            {joinFacts(name, customer)}
          </option>
        ))}
    </SelectField>
  );
}

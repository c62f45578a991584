import { useMemo, useState } from 'react';
import type { Job, Print } from '../../../../shared/domain/model.ts';
import type { Translator } from '../../../../shared/i18n/translator.ts';
import { useUiStore } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { estimateUsedMg } from '../../printers/progress-selectors.ts';
import { runningPrints } from '../queue-selectors.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { CheckboxField, SelectField, TextField } from '../../../components/forms/fields.tsx';
import { SpoolOptions } from './record-options.tsx';
import { formatNumberInput } from '../../../components/forms/format-input.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';

type PrintProps = Readonly<{ job: Job; print: Print }>;

/** Explains how the suggested weight was estimated. */
const formatEstimateHint = ({ t }: Translator, { estimateSeconds }: Job) =>
  t(estimateSeconds === null ? 'forms.job.notProposed' : 'forms.job.proposed');

/** Hint for the last of several fields. Also names the spool that is charged. */
const formatChargeHint = ({ t }: Translator, { estimateSeconds }: Job, spool: string) =>
  t(estimateSeconds === null ? 'forms.job.cancel.bookedUnknown' : 'forms.job.cancel.bookedProposed', {
    spool,
  });

/** Estimated filament used by the print when the form opened. */
const useEstimatedUsage = (job: Job, print: Print) =>
  useState(() => estimateUsedMg(print, job, Date.now()))[0];

/** Marks a print as failed, records the filament used and optionally requeues the copy. */
export function FailJob({ job, print }: PrintProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { jobFail, decimal } = useSchemas();
  const estimate = useEstimatedUsage(job, print);
  return (
    <CommandForm
      title={t('forms.job.fail.title', { id: job.id, printer: print.printer })}
      description={t('forms.job.fail.description', { file: job.file, spool: print.spool })}
      submit={t('forms.job.fail.submit')}
      danger
      schema={jobFail}
      defaults={{ usedMg: formatNumberInput(estimate, decimal, 1_000), retry: 'yes' }}
      command={(body) => ({ type: 'job.fail', id: job.id, print: print.id, ...body })}
    >
      <TextField
        name="usedMg"
        label={t('forms.fields.used')}
        numeric
        hint={formatEstimateHint(translator, job)}
      />
      <CheckboxField name="retry" label={t('forms.fields.retry')} />
    </CommandForm>
  );
}

/** Continues a print from another spool. */
export function ChangeSpool({ job, print }: PrintProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { jobChangeSpool, decimal } = useSchemas();
  const estimate = useEstimatedUsage(job, print);
  const { spool, printer } = print;
  const instead = useMemo(() => ({ spool, printer }), [spool, printer]);
  return (
    <CommandForm
      title={t('forms.job.changeSpool.title', { id: job.id })}
      description={t('forms.job.changeSpool.description', {
        file: job.file,
        printer: print.printer,
        spool: print.spool,
      })}
      submit={t('forms.job.changeSpool.submit')}
      schema={jobChangeSpool}
      defaults={{ usedMg: formatNumberInput(estimate, decimal, 1_000), spool: '' }}
      command={(body) => ({ type: 'job.changeSpool', id: job.id, print: print.id, ...body })}
    >
      <SelectField name="spool" label={t('forms.fields.newSpool')}>
        <SpoolOptions none={t('forms.choose.spool')} replacing={instead} />
      </SelectField>
      <TextField
        name="usedMg"
        label={t('forms.fields.usedFrom', { spool: print.spool })}
        numeric
        hint={formatEstimateHint(translator, job)}
      />
    </CommandForm>
  );
}

/**
 * Returns the prints running when the form opened, followed by any started since, which would otherwise be
 * cancelled silently with no usage recorded. Append-only, so input stays with its print. Frozen while a
 * command may be in flight.
 */
function usePrintsToCancel(job: Job): readonly Print[] {
  const running = runningPrints(
    useReplica(({ tables }) => tables),
    job,
  );
  const isSent = useUiStore(({ draft }) => (draft?.doubt ?? null) !== null);
  const [prints, setPrints] = useState(running);
  const started = running.filter(({ id }) => !prints.some((known) => known.id === id));
  if (started.length > 0 && !isSent) setPrints([...prints, ...started]);
  return prints;
}

/** Confirms cancellation and asks how much filament each running print used. */
export function CancelJob({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { jobCancel, decimal } = useSchemas();
  const prints = usePrintsToCancel(job);
  const [openedAt] = useState(Date.now);
  const estimate = (print: Print) => formatNumberInput(estimateUsedMg(print, job, openedAt), decimal, 1_000);
  return (
    <CommandForm
      title={t('forms.job.cancel.title', { id: job.id })}
      description={formatCancelDescription(translator, job, prints)}
      submit={t('forms.job.cancel.submit')}
      danger
      schema={jobCancel(prints.map(({ id }) => id))}
      defaults={Object.fromEntries(prints.map((print, index) => [`used${index}`, estimate(print)]))}
      command={(body) => ({ type: 'job.cancel', id: job.id, ...body })}
    >
      {prints.length === 0
        ? undefined
        : prints.map((print, index) => (
            <TextField
              key={print.id}
              defaultValue={estimate(print)}
              name={`used${index}`}
              label={t('forms.fields.usedOn', { printer: print.printer })}
              numeric
              hint={
                index === prints.length - 1
                  ? formatChargeHint(translator, job, print.spool)
                  : t('forms.job.cancel.from', { spool: print.spool })
              }
            />
          ))}
    </CommandForm>
  );
}

/** Describes the effect of cancelling, which depends on whether the job is printing. */
function formatCancelDescription(
  { t, grams, andList: all, printerName }: Translator,
  { file, printer, weightMg, copies }: Job,
  running: readonly Print[],
): string {
  if (running.length > 0)
    return t('forms.job.cancel.printing', {
      file,
      where: all(running.map((print) => printerName(print.printer))),
    });
  const params = { file, grams: grams(weightMg) };
  if (printer === null)
    return t(copies > 1 ? 'forms.job.cancel.queueCopies' : 'forms.job.cancel.queue', params);
  return t(copies > 1 ? 'forms.job.cancel.queueOfCopies' : 'forms.job.cancel.queueOf', {
    ...params,
    printer,
  });
}

import { useMemo, useState } from 'react';
import type { Job, Print } from '../../shared/domain/model.ts';
import type { Words } from '../../shared/words/words.ts';
import { useDesk } from '../store/desk.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { proposedMg } from '../view/progress.ts';
import { runningPrints } from '../view/queue.ts';
import { CommandForm } from './command-form.tsx';
import { CheckField, SelectField, TextField } from './fields.tsx';
import { SpoolOptions } from './options.tsx';
import { numberText } from './texts.ts';
import { useSchemas } from './use-schemas.ts';

type PrintProps = Readonly<{ job: Job; print: Print }>;

/** Explains how the suggested weight was estimated. */
const hintFor = ({ t }: Words, { estimateSeconds }: Job) =>
  t(estimateSeconds === null ? 'forms.job.notProposed' : 'forms.job.proposed');

/** Hint for the last of several fields. Also names the spool that is charged. */
const bookedFor = ({ t }: Words, { estimateSeconds }: Job, spool: string) =>
  t(estimateSeconds === null ? 'forms.job.cancel.bookedUnknown' : 'forms.job.cancel.bookedProposed', {
    spool,
  });

/** Estimated filament used by the print when the form opened. */
const useProposed = (job: Job, print: Print) => useState(() => proposedMg(print, job, Date.now()))[0];

/** Marks a print as failed, records the filament used and optionally requeues the copy. */
export function FailJob({ job, print }: PrintProps) {
  const words = useWords();
  const { t } = words;
  const { jobFail, decimal } = useSchemas();
  const proposed = useProposed(job, print);
  return (
    <CommandForm
      title={t('forms.job.fail.title', { id: job.id, printer: print.printer })}
      description={t('forms.job.fail.description', { file: job.file, spool: print.spool })}
      submit={t('forms.job.fail.submit')}
      danger
      schema={jobFail}
      defaults={{ usedMg: numberText(proposed, decimal, 1_000), retry: 'yes' }}
      command={(body) => ({ type: 'job.fail', id: job.id, print: print.id, ...body })}
    >
      <TextField name="usedMg" label={t('forms.fields.used')} numeric hint={hintFor(words, job)} />
      <CheckField name="retry" label={t('forms.fields.retry')} />
    </CommandForm>
  );
}

/** Continues a print from another spool. */
export function ChangeSpool({ job, print }: PrintProps) {
  const words = useWords();
  const { t } = words;
  const { jobChangeSpool, decimal } = useSchemas();
  const proposed = useProposed(job, print);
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
      defaults={{ usedMg: numberText(proposed, decimal, 1_000), spool: '' }}
      command={(body) => ({ type: 'job.changeSpool', id: job.id, print: print.id, ...body })}
    >
      <SelectField name="spool" label={t('forms.fields.newSpool')}>
        <SpoolOptions none={t('forms.choose.spool')} instead={instead} />
      </SelectField>
      <TextField
        name="usedMg"
        label={t('forms.fields.usedFrom', { spool: print.spool })}
        numeric
        hint={hintFor(words, job)}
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
  const isSent = useDesk(({ draft }) => (draft?.doubt ?? null) !== null);
  const [prints, setPrints] = useState(running);
  const started = running.filter(({ id }) => !prints.some((known) => known.id === id));
  if (started.length > 0 && !isSent) setPrints([...prints, ...started]);
  return prints;
}

/** Confirms cancellation and asks how much filament each running print used. */
export function CancelJob({ job }: Readonly<{ job: Job }>) {
  const words = useWords();
  const { t } = words;
  const { jobCancel, decimal } = useSchemas();
  const prints = usePrintsToCancel(job);
  const [openedAt] = useState(Date.now);
  const proposed = (print: Print) => numberText(proposedMg(print, job, openedAt), decimal, 1_000);
  return (
    <CommandForm
      title={t('forms.job.cancel.title', { id: job.id })}
      description={cancelWords(words, job, prints)}
      submit={t('forms.job.cancel.submit')}
      danger
      schema={jobCancel(prints.map(({ id }) => id))}
      defaults={Object.fromEntries(prints.map((print, at) => [`used${at}`, proposed(print)]))}
      command={(body) => ({ type: 'job.cancel', id: job.id, ...body })}
    >
      {prints.length === 0
        ? undefined
        : prints.map((print, at) => (
            <TextField
              key={print.id}
              defaultValue={proposed(print)}
              name={`used${at}`}
              label={t('forms.fields.usedOn', { printer: print.printer })}
              numeric
              hint={
                at === prints.length - 1
                  ? bookedFor(words, job, print.spool)
                  : t('forms.job.cancel.from', { spool: print.spool })
              }
            />
          ))}
    </CommandForm>
  );
}

/** Describes the effect of cancelling, which depends on whether the job is printing. */
function cancelWords(
  { t, grams, all }: Words,
  { file, printer, weightMg, copies }: Job,
  running: readonly Print[],
): string {
  if (running.length > 0)
    return t('forms.job.cancel.printing', { file, where: all(running.map((print) => print.printer)) });
  const given = { file, grams: grams(weightMg) };
  if (printer === null)
    return t(copies > 1 ? 'forms.job.cancel.queueCopies' : 'forms.job.cancel.queue', given);
  return t(copies > 1 ? 'forms.job.cancel.queueOfCopies' : 'forms.job.cancel.queueOf', { ...given, printer });
}

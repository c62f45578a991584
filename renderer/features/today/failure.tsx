/** The one dialog for a print that has gone wrong: why, whether to print it again, and whether its plate is clear. */
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { SingleInput } from '#shared/domain/commands.ts';
import { isOnHold } from '#shared/domain/jobs/schema.ts';
import type { Print, Printer } from '#shared/domain/model.ts';
import { failureHold } from '#shared/domain/preflight/automatic.ts';
import { hasOpenAlarm } from '#shared/domain/prints/alarm-schema.ts';
import { isUnresolved } from '#shared/domain/prints/resolution.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { line } from '#shared/domain/text.ts';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { jobView } from '../../store/replica/names.ts';
import { useClients } from '../../store/clients.ts';
import { controlTargetOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { clearCommand, printOnPlate } from '../dispatch/selectors.ts';
import { UsageFields, useEndingUsage } from '../jobs/forms/print-forms.tsx';
import { usageCheck } from '../jobs/forms/usage-checked.ts';
import { mayBeWhole } from '../prints/extent.ts';
import { useStartAgain } from './after-failure.ts';
import { canPrintAgain } from './alarm-answers.ts';
import { AlreadyDone } from './already-done.tsx';
import { allOf } from './direct-start.ts';
import { FaultSteps, formatFault, releaseCommand, useNeedsRestart } from './fault-steps.tsx';
import { PrintSummary } from './print-summary.tsx';

const FAILURES = ['spaghetti', 'detached', 'clog', 'layerShift', 'warped', 'other'] as const;
/** The reason that ends the job. */
const NOT_NEEDED = 'notNeeded';
/** The reasons that do not count as a failure of the printer or the job. */
const CHANGES_OF_MIND = ['wrongFile', NOT_NEEDED] as const;

/** The answer that a print which has ended made its parts after all. */
const GOOD = 'good';

const mayRetry = (reason: string | undefined) => reason !== GOOD && reason !== NOT_NEEDED;

/** The detector does not say what it has seen, and mostly sees spaghetti. */
const reasonOfAlarm = ({ alarm }: Print) =>
  (alarm?.finding ?? 'spaghetti') === 'spaghetti' ? 'spaghetti' : 'other';

const Answer = z.object({
  // A radio group without a choice gives null.
  reason: z.preprocess(
    (value) => value ?? '',
    z
      .string()
      .min(1)
      .pipe(z.enum([...FAILURES, ...CHANGES_OF_MIND, GOOD])),
  ),
  note: line(120),
  retry: z.string(),
  cleared: z.string(),
});

export function FailureDialog({ id }: Readonly<{ id: string }>) {
  const print = useRecord('prints', id);
  const printer = useRecord('printers', print?.printer);
  return print && printer ? (
    <Failure print={print} printer={printer} />
  ) : (
    <NotFoundDialog kind="print" id={id} />
  );
}

/** Guides a person through releasing a fault, and asks about the print that the fault ended, if any. */
export function FaultDialog({ printer }: Readonly<{ printer: Printer }>) {
  const [id] = useState(() => {
    const print = printOnPlate(useReplica.getState().tables, printer);
    return print && isUnresolved(print) ? print.id : '';
  });
  const print = useRecord('prints', id);
  return print ? <Failure print={print} printer={printer} releases /> : <Release printer={printer} />;
}

function Release({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t } = translator;
  const [printerAtOpen] = useState(printer);
  const needsRestart = useNeedsRestart(printerAtOpen.id);
  return (
    <CommandForm
      title={t('tasks.release.title', { printer: printerAtOpen.id })}
      description={formatFault(translator, printerAtOpen)}
      submit={t('tasks.release.submit')}
      isBlocked={() => needsRestart}
      schema={z.object({})}
      defaults={{}}
      command={() => releaseCommand(printerAtOpen)}
    >
      <FaultSteps printer={printerAtOpen.id} />
    </CommandForm>
  );
}

type FailureProps = Readonly<{ print: Print; printer: Printer; releases?: boolean }>;

function Failure({ print, printer, releases = false }: FailureProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { jobFail } = useSchemas();
  const client = useClients().printers;
  const { id } = print;
  const job = useRecord('jobs', print.job);
  // The command uses the printer as it was when the dialog opened, so it is refused if someone else has acted since.
  const [printerAtOpen] = useState(printer);
  const [stage] = useState((): keyof typeof STAGES => {
    if (print.outcome !== 'running') return print.outcome === 'failed' ? 'failed' : 'stopped';
    return endsByHand(useReplica.getState().tables, print) ? 'byHand' : 'running';
  });
  const [plate] = useState(
    useLivePrinter(printer.id, (live, tables) => {
      if (stage === 'byHand') return { after: id };
      return printOnPlate(tables, live.printer)?.id === id ? clearCommand(live, tables) : null;
    }),
  );
  const target = useLivePrinter(printer.id, controlTargetOf);
  const needsRestart = useNeedsRestart(printer.id);
  const hasFile = useReplica(({ tables }) => print.job === null && tables.files.has(print.fileId));
  const canRetry = useReplica(({ tables }) => canPrintAgain(tables, print));
  const settings = useReplica(({ tables }) => settingsOf(tables));
  // A person's hold ends only if this person asks for the print again.
  const [wasHeld] = useState(job !== undefined && isOnHold(job) && failureHold(job, settings) === null);
  const otherPrints = (job?.running ?? 0) - Number(print.outcome === 'running');
  const usage = useEndingUsage(job, false);
  const estimates = stage === 'byHand' ? usage.values(print) : {};
  const restart = useStartAgain(print, releases);
  const scope = `print:${id}`;

  /** What the answer does besides recording why. */
  const effectsOf = (values: Partial<Values>) => {
    const endsJob = values.reason === NOT_NEEDED && job?.completedAt === null;
    const retry = canRetry && mayRetry(values.reason) && values.retry === 'yes';
    const cleared = Boolean(plate) && values.cleared === 'yes';
    // Only a retry names the job that starts. Any other answer changes the queue, so the choice is left to auto-start.
    return { retry, endsJob, cleared, start: cleared && retry ? restart : null };
  };

  const labelOf = (values: Partial<Values>) => {
    const { retry, endsJob, cleared, start } = effectsOf(values);
    if (endsJob) return t(cleared ? 'tasks.failure.clearCancelJob' : 'jobs.cancel');
    if (stage === 'running') return t('live.actions.cancel');
    if (releases)
      return start ? t('tasks.release.submitStart', { name: start.name }) : t('tasks.release.submit');
    if (start) return t('tasks.failure.clearStart');
    if (cleared) return t(retry ? 'tasks.failure.clearQueue' : 'printers.actions.clear');
    return t(retry ? 'tasks.failure.queue' : 'tasks.failure.save');
  };

  // Cancelling at the printer works without a majority, so it goes first. If the answer cannot be saved, Today asks
  // again.
  const stop = async ({ retry }: Readonly<{ retry: string }>) => {
    // Without a retry, the command itself stops the print and holds its job, so the copy cannot start elsewhere in
    // between.
    const holdsJob = retry !== 'yes' && print.attempt !== null;
    if (holdsJob || print.outcome !== 'running' || target === undefined) return true;
    return client.control(target, { action: 'cancel' }, scope);
  };

  const { title, reasons } = STAGES[stage];
  const likelyReason = releases || stage === 'failed' || stage === 'byHand' ? 'other' : '';
  return (
    <CommandForm
      title={t(releases ? 'tasks.release.title' : title, { printer: printer.id })}
      {...(stage === 'byHand' && { description: t('tasks.failure.stopFirst') })}
      {...(releases && { description: formatFault(translator, printerAtOpen) })}
      submit={<Label of={labelOf} />}
      isBlocked={() => releases && needsRestart}
      danger={stage === 'running'}
      schema={Answer.and(jobFail(stage === 'byHand' ? print.materials : []))}
      defaults={{
        ...estimates,
        reason: hasOpenAlarm(print) && !releases ? reasonOfAlarm(print) : likelyReason,
        note: '',
        retry: wasHeld ? '' : 'yes',
        // A printer that has had a fault heats again only if the person asks for it.
        cleared: releases ? '' : 'yes',
      }}
      command={({ materials, ...values }, changed) => {
        const { retry, endsJob, cleared, start } = effectsOf(values);
        const answer = (): (SingleInput | false | null)[] => {
          if (values.reason === GOOD) return [{ type: 'print.correct', id, outcome: 'done' }];
          const reason = values.reason === 'other' ? values.note : t(`parts.reasons.${values.reason}`);
          if (stage === 'byHand' && job) {
            const used = usage.stated(print, materials, changed);
            return [
              { type: 'job.fail', id: job.id, print: id, reason, materials: used },
              usageCheck(print),
              !retry && { type: 'job.hold', id: job.id, held: true },
            ];
          }
          const isFailure = FAILURES.some((failure) => failure === values.reason);
          const { fileId, plateIndex } = print;
          return [
            { type: isFailure ? 'print.fail' : 'print.cancel', id, reason, retry: values.retry === 'yes' },
            endsJob && job !== undefined && { type: 'job.cancel', id: job.id },
            retry && hasFile && { type: 'job.create', fileId, plateIndex, printer: printer.id },
          ];
        };
        // A hold after repeated failures has its own button.
        const clear = cleared && ({ type: 'printer.clear', id: printer.id, after: plate?.after } as const);
        const resume = retry && wasHeld && job && ({ type: 'job.hold', id: job.id, held: false } as const);
        return allOf(...answer(), resume, releases && releaseCommand(printerAtOpen), clear, start?.command);
      }}
      before={stage === 'running' ? stop : undefined}
    >
      <AlreadyDone when={print.resolution !== null || (stage !== 'running' && print.outcome === 'done')} />
      {releases && <FaultSteps printer={printerAtOpen.id} />}
      <PrintSummary print={print} />
      {/* After a fault, the reason is known. It is asked for only if the parts may be whole all the same. */}
      {(!releases || mayBeWhole(print)) && <ReasonFields reasons={reasons} isHeld={wasHeld} />}
      {stage === 'byHand' && <UsageFields print={print} defaults={estimates} hint={usage.hint(print)} />}
      {canRetry && <RetryField />}
      {job?.completedAt === null && <EndsJob name={jobView(job).name} otherPrints={otherPrints} />}
      {plate && <CheckboxField name="cleared" label={t('printers.actions.clear')} />}
      <div className="task-done">
        <InlineNotice scope={scope} />
      </div>
    </CommandForm>
  );
}

/** How far the print had got when the dialog opened. With `byHand`, only a person can say that it has ended. */
const STAGES = {
  running: { title: 'tasks.failure.cancelTitle', reasons: [...FAILURES, ...CHANGES_OF_MIND] },
  byHand: { title: 'tasks.failure.title', reasons: FAILURES },
  failed: { title: 'tasks.failure.title', reasons: [...FAILURES, GOOD] },
  stopped: { title: 'tasks.failure.stoppedTitle', reasons: [...FAILURES, ...CHANGES_OF_MIND, GOOD] },
} as const;

const Label = ({ of }: Readonly<{ of: (values: Partial<Values>) => string }>) => of(useWatch<Values>());

function RetryField() {
  const { t } = useTranslator();
  return (
    mayRetry(useWatch<Values>({ name: 'reason' })) && <CheckboxField name="retry" label={t('jobs.again')} />
  );
}

function EndsJob({ name, otherPrints }: Readonly<{ name: string; otherPrints: number }>) {
  const { t } = useTranslator();
  return (
    useWatch<Values>({ name: 'reason' }) === NOT_NEEDED && (
      <p className="task-next" role="status">
        {t('tasks.failure.endsJob', { name })}{' '}
        {otherPrints > 0 && <strong>{t('tasks.failure.stopsOthers', { count: otherPrints })}</strong>}
      </p>
    )
  );
}

type Reason = (typeof FAILURES)[number] | (typeof CHANGES_OF_MIND)[number] | typeof GOOD;

function ReasonFields({ reasons, isHeld }: Readonly<{ reasons: readonly Reason[]; isHeld: boolean }>) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Values>();
  const reason = useWatch<Values>({ name: 'reason' });
  const suggestRetry = (picked: string) =>
    setValue('retry', !isHeld && FAILURES.some((failure) => failure === picked) ? 'yes' : '', {
      shouldDirty: true,
    });
  return (
    <>
      <ChoiceField
        name="reason"
        label={t(reasons.includes(GOOD) ? 'tasks.actions.settle' : 'parts.reason')}
        choices={reasons.map((value) => ({
          value,
          label: t(value === GOOD ? 'tasks.actions.partsGood' : `parts.reasons.${value}`),
        }))}
        onPick={suggestRetry}
      />
      {reason === 'other' && (
        <TextField name="note" label={t('tasks.failure.note')} placeholder={t('parts.optional')} />
      )}
    </>
  );
}

import { useState } from 'react';
import { expectedUsageMg } from '#shared/domain/prints/usage.ts';
import { reservationsOf } from '#shared/domain/prints/schema.ts';
import { readingWhenEnded } from '#shared/domain/prints/checkpoint.ts';
import type { Job, JobView, Print, PrintMaterial } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { useUiStore } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { estimateUsedMg, reportedFraction } from '../../printers/progress-selectors.ts';
import { formatSpools, runningPrints } from '../queue-selectors.ts';
import { jobView } from '../../../store/replica/names.ts';
import { estimateOf } from '#shared/domain/prints/duration.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { TextField } from '../../../components/forms/fields.tsx';
import { formatNumberInput } from '../../../components/forms/format-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { formatRunOut } from '../../../lib/format-job.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { livePrinter } from '../../../store/live/live-state.ts';
import { getLiveShop } from '../../../store/live/use-live-shop.ts';
import { BadPartsFields } from './parts-forms.tsx';

type PrintProps = Readonly<{ job: Job; print: Print }>;

/** Estimates the usage of a job's prints at the time when the form opened. */
function useUsageEstimate(job: Job | undefined) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const [openedAt] = useState(Date.now);
  const [shop] = useState(getLiveShop);
  const reported = (print: Print) => {
    const printer = shop.tables.printers.get(print.printer);
    return printer?.print === print.id ? reportedFraction(livePrinter(shop, printer)) : null;
  };
  return {
    values: (print: Print, field = 'usedMg'): Values =>
      Object.fromEntries(
        print.materials.map((material) => [
          toolField(material.tool, field),
          formatNumberInput(
            job ? estimateUsedMg(material, print, job, openedAt, reported(print)) : 0,
            decimal,
            1_000,
          ),
        ]),
      ),
    /** Explains where the values come from. */
    hint(print: Print) {
      if (reported(print) !== null) return t('forms.job.fromProgress');
      return t(estimateOf(print, job) === null ? 'forms.job.notProposed' : 'forms.job.proposed');
    },
  };
}

type Amounts = readonly Readonly<{ tool: number; usedMg: number }>[];

/** The amounts that a form for ending prints starts with. A connected printer's own figures come first. */
export function useEndingUsage(job: Job | undefined, isDone: boolean) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const estimate = useUsageEstimate(job);
  const metered = (print: Print, tool: number) =>
    readingWhenEnded(print, isDone)?.usage.filter((figure) => figure.tool === tool) ?? [];
  const isMetered = (print: Print) => (print.reading?.usage.length ?? 0) > 0;
  return {
    values(print: Print, field = 'usedMg'): Values {
      const estimates = estimate.values(print, field);
      const text = (mg: number) => formatNumberInput(mg, decimal, 1_000);
      const valueOf = (material: PrintMaterial, name: string) => {
        const figures = metered(print, material.tool);
        const mg = Math.max(0, sumBy(figures, 'usedMg') - sumBy(material.earlier, 'usedMg'));
        if (isDone && figures.length === 0) return text(expectedUsageMg(material));
        return isMetered(print) ? text(Math.round(mg / 100) * 100) : (estimates[name] ?? '');
      };
      return Object.fromEntries(
        print.materials.map((material) => {
          const name = toolField(material.tool, field);
          return [name, valueOf(material, name)];
        }),
      );
    },
    hint: (print: Print) => (isMetered(print) ? t('usage.fromPrinter') : isDone ? '' : estimate.hint(print)),
    /** On a connected printer, an amount that was left as it is does not count as a person's. */
    stated(print: Print, amounts: Amounts, changed: (field: string) => boolean, field = 'usedMg') {
      const stated = amounts.flatMap((amount) => {
        if (changed(toolField(amount.tool, field)) || (print.attempt === null && !isMetered(print)))
          return [amount];
        return isDone || metered(print, amount.tool).length > 0 ? [] : [{ ...amount, estimated: true }];
      });
      return stated.length > 0 ? stated : undefined;
    },
  };
}

type UsageFieldsProps = Readonly<{
  print: Print;
  defaults: Values;
  /** Set in a form for several prints, whose labels then name the printer. */
  field?: string;
  /** Follows the last field. */
  hint?: string;
}>;

/** The grams used of each material. */
export function UsageFields({ print: { materials, printer }, defaults, field, hint = '' }: UsageFieldsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const labelOf = (material: PrintMaterial) => {
    if (materials.length === 1) return field ? t('materials.usedOn', { printer }) : t('forms.fields.used');
    const spool = formatSpools([material, ...material.next]) || t('materials.unknownSpool');
    return field ? t('materials.usedFromOn', { spool, printer }) : t('materials.usedFrom', { spool });
  };
  return materials.map((material) => {
    const name = toolField(material.tool, field ?? 'usedMg');
    const hints = [formatRunOut(translator, [material]), material === materials.at(-1) ? hint : ''];
    return (
      <TextField
        key={name}
        name={name}
        defaultValue={defaults[name] ?? ''}
        label={labelOf(material)}
        numeric
        hint={hints.filter(Boolean).join(' ')}
      />
    );
  });
}

/** Finishes a print whose result differs from the plan. */
export function FinishPrint({ job, print }: PrintProps) {
  const { t } = useTranslator();
  const { jobFinish } = useSchemas();
  const usage = useEndingUsage(job, true);
  const planned = usage.values(print);
  const skipped = Math.min(print.parts, print.reading?.skippedParts ?? 0);
  return (
    <CommandForm
      title={t('forms.job.finish.title', { job: job.id, printer: print.printer })}
      description={t('forms.job.finish.description', {
        spool: formatSpools(reservationsOf(print)) || t('materials.unknownSpool'),
      })}
      submit={t('jobs.finish')}
      schema={jobFinish(print.materials)}
      defaults={{ ...planned, badParts: String(skipped), reason: '' }}
      command={(body, changed) => ({
        type: 'job.finish',
        id: job.id,
        print: print.id,
        ...body,
        materials: usage.stated(print, body.materials, changed),
        // Skipped parts are counted without being stated.
        badParts: changed('badParts') || changed('reason') ? body.badParts : 0,
      })}
    >
      <UsageFields print={print} defaults={planned} hint={usage.hint(print)} />
      {skipped > 0 && <p className="print-wide">{t('usage.owed', { count: skipped })}</p>}
      {print.members.length === 0 && <BadPartsFields of={print.parts} />}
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
  const isSent = useUiStore(({ draft }) => (draft?.unconfirmed ?? null) !== null);
  const [prints, setPrints] = useState(running);
  const started = running.filter(({ id }) => !prints.some((known) => known.id === id));
  if (started.length > 0 && !isSent) setPrints([...prints, ...started]);
  return prints;
}

const isStoppedRemotely = ({ attempt }: Print) => attempt !== null && attempt.state !== 'unknown';

/** Confirms cancellation and asks how much filament each running print used. */
export function CancelJob({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { jobCancel } = useSchemas();
  // An outside print goes on without the job.
  const running = usePrintsToCancel(job).filter(({ outside }) => outside === null);
  // Connected printers report their own usage.
  const prints = running.filter((print) => !isStoppedRemotely(print));
  const estimate = useEndingUsage(job, false);
  const estimates = Object.fromEntries(
    prints.flatMap((print, index) => Object.entries(estimate.values(print, `used${index}`))),
  );
  return (
    <CommandForm
      title={t('forms.job.cancel.title', { job: job.id })}
      description={formatCancelDescription(translator, jobView(job), running)}
      submit={t('forms.job.cancel.submit')}
      danger
      schema={jobCancel(prints)}
      defaults={estimates}
      command={({ used }, changed) => ({
        type: 'job.cancel',
        id: job.id,
        used: prints.map((print, index) => ({
          print: print.id,
          materials: estimate.stated(print, used[index]?.materials ?? [], changed, `used${index}`),
        })),
      })}
    >
      {prints.length === 0
        ? undefined
        : prints.map((print, index) => (
            <UsageFields
              key={print.id}
              print={print}
              defaults={estimates}
              field={`used${index}`}
              hint={index === prints.length - 1 ? estimate.hint(print) : ''}
            />
          ))}
    </CommandForm>
  );
}

/** Describes the effect of cancelling, which depends on whether the job is printing. */
function formatCancelDescription(
  { t, grams, andList: all, printerName }: Translator,
  { printer, weightMg, copies }: JobView,
  running: readonly Print[],
): string {
  if (running.length > 0) {
    const names = (prints: readonly Print[]) => all(prints.map((print) => printerName(print.printer)));
    const where = names(running.filter((print) => !isStoppedRemotely(print)));
    const printers = names(running.filter(isStoppedRemotely));
    return [
      where && t('forms.job.cancel.printing', { where }),
      printers && t('live.cancelStops', { printers }),
    ]
      .join(' ')
      .trim();
  }
  const params = { grams: grams(weightMg) };
  if (printer === null)
    return t(copies > 1 ? 'forms.job.cancel.queueCopies' : 'forms.job.cancel.queue', params);
  return t(copies > 1 ? 'forms.job.cancel.queueOfCopies' : 'forms.job.cancel.queueOf', {
    ...params,
    printer,
  });
}

import { CircleAlert, TriangleAlert } from 'lucide-react';
import { createContext, use, useId, useMemo } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatBlocker, formatFix } from '#shared/contract/blocker-messages.ts';
import type { Job } from '#shared/domain/model.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import type { JobPlate } from '#shared/domain/jobs/plates.ts';
import { isSubstitute } from '#shared/domain/prints/substitutes.ts';
import { mainFilament } from '#shared/domain/parts/plates.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Id } from '#shared/domain/text.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { CheckboxField, SelectField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { plateOf } from '#shared/domain/jobs/schema.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { closeDialog, type OpenDialog, reopenAfterwards } from '../../../store/ui-store.ts';
import { Fixes } from '../../today/fix-buttons.tsx';
import { useNextJobs } from '../../dispatch/plan-store.ts';
import { PlateThumbnail } from '../../files/thumbnail.tsx';
import { useQueueShop } from '../queue-store.ts';
import { planStart, type StartPlan } from '../start-plan.ts';
import { PrinterOptions } from './record-options.tsx';
import { MappedFilament, ToolField } from './tool-field.tsx';

/** The other fields depend on the printer. See `planStart`. */
const schema = z.object({ printer: Id }).catchall(z.string().optional());

type PlanFor = (values: Partial<Record<string, string>>) => StartPlan | null;
const PlanContext = createContext<PlanFor>(() => null);
const usePlan = () => use(PlanContext)(useWatch<Values>());

/** The fields, the button and the command share one plan. */
function cached(planFor: PlanFor): PlanFor {
  const plans = new Map<string, StartPlan | null>();
  return (values) => {
    const key = JSON.stringify(values);
    if (!plans.has(key)) plans.set(key, planFor(values));
    return plans.get(key) ?? null;
  };
}

/** Starts a job on a chosen printer, with exactly the slots, spools and warnings that it shows. */
export function StartPrint({ job, printer }: Readonly<{ job: Job; printer: string }>) {
  const { id } = job;
  const { t } = useTranslator();
  const { tables } = useQueueShop();
  const next = useNextJobs();
  const planFor = useMemo(
    () => cached((values) => planStart(tables, job, values, next)),
    [tables, job, next],
  );
  const automatic = Object.fromEntries(job.materials.map(({ tool }) => [toolField(tool, 'spool'), '']));
  return (
    <PlanContext value={planFor}>
      <CommandForm
        title={t('forms.job.start.title', { job: id })}
        submit={<SubmitLabel />}
        isBlocked={(values) => planFor(values)?.canStart === false}
        schema={schema}
        defaults={{ printer: job.printer ?? printer, supply: '', acceptParts: '', ...automatic }}
        command={(values) =>
          planFor(values)?.shown.command ?? { type: 'job.start', id, printer: values.printer }
        }
      >
        <PlanFields job={job} />
      </CommandForm>
    </PlanContext>
  );
}

/** Says everything that a click confirms. */
function SubmitLabel() {
  const { t } = useTranslator();
  const plan = usePlan();
  if (!plan?.canStart) return t('jobs.start');
  const { warnings, clearPlate, loads: count } = plan.shown;
  const isAnyway = warnings.length > 0;
  if (count > 0)
    return t(`forms.job.start.${clearPlate ? 'clearLoaded' : 'loaded'}`, {
      count,
      action: t(`forms.job.start.actions.${isAnyway ? 'anyway' : 'start'}`),
    });
  if (isAnyway) return t(clearPlate ? 'live.startClearAnyway' : 'forms.job.start.submit');
  return t(clearPlate ? 'jobs.startClear' : 'jobs.start');
}

function PlanFields({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const { getValues, setValue } = useFormContext<Values>();
  const printer = useWatch<Values>({ name: 'printer' });
  const isConnected = useReplica(({ tables }) => Boolean(tables.printers.get(printer)?.connection));
  const plan = usePlan();
  const { warnings = [], blockers = [], recordLoads = null, loads = 0 } = plan?.shown ?? {};
  // A choice of slots and spools was made for one printer.
  const resetTools = () => {
    for (const name of Object.keys(getValues())) if (name !== 'printer') setValue(name, '');
  };
  return (
    <>
      <SelectField name="printer" label={t('forms.fields.printer')} onPick={resetTools}>
        <PrinterOptions none={t('forms.choose.printer')} />
      </SelectField>
      {plan && job.part !== null && <PlateSummary jobPlate={plan.requirements.jobPlate} />}
      {plan && plan.supplies.length > 1 && <SupplyField plan={plan} />}
      <div role="status" className="reasons-overruled">
        <ReasonList job={job.id} printer={printer} reasons={blockers} blocking />
        <ReasonList job={job.id} printer={printer} reasons={warnings} blocking={false} />
      </div>
      {blockers.length === 0 && isSubstitute(job, warnings) && (
        <>
          <p className="material-note hint">{t('jobs.substitute.toStock')}</p>
          {job.order !== null && <CheckboxField name="acceptParts" label={t('jobs.substitute.accept')} />}
        </>
      )}
      {recordLoads && (
        <p className="record-loads">
          <span className="hint">{t('forms.job.start.stillReported')}</span>
          <button type="button" className="button" onClick={() => runCommand(recordLoads, 'page')}>
            {t('forms.job.start.recordLoads', { count: loads })}
          </button>
        </p>
      )}
      {isConnected && plateOf(job).fileId === null && <p className="hint">{t('live.manual')}</p>}
      {plan?.requirements.tools.map((need) => (
        <ToolField key={need.entry.tool} printer={printer} plan={plan} need={need} />
      ))}
    </>
  );
}

/** The plate that the chosen printer gets. */
function PlateSummary({ jobPlate }: Readonly<{ jobPlate: JobPlate }>) {
  const { t, printTime, modelName } = useTranslator();
  const { partsPerPlate: count, estimateSeconds, printerModel } = jobPlate;
  return (
    <p className="material-note start-plate">
      <PlateThumbnail plate={jobPlate} colour={mainFilament(jobPlate.materials)?.colour} />
      {joinFacts(
        t('jobs.plateOf', { count }),
        estimateSeconds && printTime(estimateSeconds * 1_000),
        printerModel && modelName(printerModel),
      )}
    </p>
  );
}

/** Has no default, so that neither a load nor another colour is confirmed by accident. */
function SupplyField({ plan: { supplies, slots } }: Readonly<{ plan: StartPlan }>) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Values>();
  const chosen = useWatch<Values>({ name: 'supply' });
  const group = useId();
  return (
    <fieldset className="supplies">
      <legend>{t('forms.job.start.supply')}</legend>
      {supplies.map(({ key, loads, links, mapping }) => (
        <label key={key}>
          <input
            type="radio"
            name={group}
            checked={chosen === key}
            onChange={() => setValue('supply', key, { shouldDirty: true })}
          />
          <strong>
            {loads > links.length
              ? t('forms.job.start.loadFirst', { count: loads - links.length })
              : loads > 0
                ? t('forms.job.start.linkFirst', { count: loads })
                : t('forms.job.start.asLoaded')}
          </strong>
          {mapping.map((mapped) => (
            <MappedFilament key={mapped.tool} mapped={mapped} slots={slots} />
          ))}
        </label>
      ))}
    </fieldset>
  );
}

/** A fix may lead to another screen, or to a dialog after which the person still wants to start. */
function leaveFor(clicked: EventTarget, start: OpenDialog): void {
  if (clicked instanceof HTMLAnchorElement) closeDialog();
  else reopenAfterwards(start);
}

type ReasonListProps = Readonly<{
  job: string;
  printer: string;
  reasons: readonly Blocker[];
  blocking: boolean;
}>;

function ReasonList({ job, printer, reasons, blocking }: ReasonListProps) {
  const translator = useTranslator();
  const { t } = translator;
  if (reasons.length === 0) return null;
  const title = t(blocking ? 'forms.job.start.final' : 'forms.job.start.overruled');
  const Icon = blocking ? CircleAlert : TriangleAlert;
  const fixes = new Map(
    reasons.map((reason) => [formatBlocker(translator, reason), formatFix(translator, reason)]),
  );
  return (
    <section className="overruled" data-final={blocking} aria-label={title}>
      <p>
        <Icon size={15} />
        {t('forms.job.start.list', { title })}
      </p>
      <ul>
        {[...fixes].map(([reason, fix]) => (
          <li key={reason}>
            {reason} <span className="fix">{fix}</span>
          </li>
        ))}
      </ul>
      <div
        className="button-row"
        role="presentation"
        onClick={({ target }) => leaveFor(target, { form: 'job.start', id: job, printer })}
      >
        <Fixes blockers={reasons} job={job} printer={printer} except={['start', 'clearPlate']} />
      </div>
    </section>
  );
}

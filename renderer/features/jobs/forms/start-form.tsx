import { CircleAlert, type LucideIcon, TriangleAlert } from 'lucide-react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatBlocker } from '../../../../shared/contract/blocker-messages.ts';
import type { Blocker } from '../../../../shared/domain/preflight/blockers.ts';
import type { JobMaterial } from '../../../../shared/domain/jobs/schema.ts';
import type { MappedMaterial } from '../../../../shared/domain/preflight/mapping.ts';
import type { Job } from '../../../../shared/domain/model.ts';
import { Id, unique } from '../../../../shared/domain/text.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { SelectField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { formatRunOut } from '../../../lib/format-job.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { MaterialChips } from '../material-chips.tsx';
import { chosenSpools, planStart } from '../start-plan.ts';
import { PrinterOptions, SpoolOptions } from './record-options.tsx';
import { useQueueShop } from '../queue-store.ts';

/** The other fields are the spools, which depend on the printer. */
const schema = z.object({ printer: Id }).catchall(z.string().optional());

type JobProps = Readonly<{ job: Job }>;

/** Starts a job on a chosen printer with a spool for each material, overriding any warnings shown. */
export function StartPrint({ job, printer }: JobProps & Readonly<{ printer: string }>) {
  const { id, file } = job;
  const { t } = useTranslator();
  const automatic = Object.fromEntries(job.materials.map(({ tool }) => [toolField(tool, 'spool'), '']));
  return (
    <CommandForm
      title={t('forms.job.start.title', { id })}
      description={t('forms.job.start.description', { file })}
      submit={<SubmitLabel job={job} />}
      schema={schema}
      defaults={{ printer: job.printer ?? printer, ...automatic }}
      command={(values) => {
        const { spools, clearPlate, warnings } = planStart(useReplica.getState().tables, job, values);
        return {
          type: 'job.start',
          id,
          printer: values.printer,
          spools: chosenSpools(spools),
          cleared: clearPlate,
          anyway: warnings.length > 0,
        };
      }}
    >
      <SelectField name="printer" label={t('forms.fields.printer')}>
        <PrinterOptions none={t('forms.choose.printer')} />
      </SelectField>
      <PlanFields job={job} />
    </CommandForm>
  );
}

function usePlan(job: Job) {
  const { tables } = useQueueShop();
  const values = useWatch<Values>();
  const isConnected = Boolean(tables.printers.get(values.printer ?? '')?.connection);
  return { ...planStart(tables, job, values), isConnected };
}

function SubmitLabel({ job }: JobProps) {
  const { t } = useTranslator();
  const { warnings, clearPlate, isConnected } = usePlan(job);
  if (warnings.length > 0)
    return t(clearPlate && isConnected ? 'live.startClearAnyway' : 'forms.job.start.submit');
  return t(clearPlate ? 'jobs.startClear' : 'jobs.start');
}

function PlanFields({ job }: JobProps) {
  const { t, number } = useTranslator();
  const { materials, spools, clearPlate, warnings, blockers, isConnected } = usePlan(job);
  // "Start anyway" does not mention the plate, so the list must.
  const ignored =
    clearPlate && !isConnected && warnings.length > 0 ? [{ code: 'plate' } as const, ...warnings] : warnings;
  return (
    <>
      <div role="status" className="reasons-overruled">
        <ReasonList
          title={t('forms.job.start.overruled')}
          icon={TriangleAlert}
          reasons={ignored}
          blocking={false}
        />
        <ReasonList title={t('forms.job.start.final')} icon={CircleAlert} reasons={blockers} blocking />
      </div>
      {isConnected && job.fileId === null && <p className="hint">{t('live.manual')}</p>}
      {materials.map((material) => (
        <SpoolField
          key={material.tool}
          label={
            materials.length > 1
              ? t('materials.spoolFor', { number: number(material.tool + 1) })
              : t('forms.fields.spool')
          }
          material={material}
          mapped={spools.find(({ tool }) => tool === material.tool)}
        />
      ))}
    </>
  );
}

type SpoolFieldProps = Readonly<{ label: string; material: JobMaterial; mapped: MappedMaterial | undefined }>;

/** What one material needs, the choice of its spool, and where that spool is. */
function SpoolField({ label, material, mapped }: SpoolFieldProps) {
  const translator = useTranslator();
  const { t, grams, number } = translator;
  const printer = useWatch<Values>({ name: 'printer' });
  const name = toolField(material.tool, 'spool');
  return (
    <div className="material-mapping">
      <p className="material-head">
        <MaterialChips materials={[material]} />
        <span className="amount">{grams(material.weightMg)}</span>
      </p>
      <SelectField name={name} label={label}>
        <SpoolOptions name={name} none={t('materials.bestMatch')} printer={printer} />
      </SelectField>
      {mapped?.spool && (
        <p role="status" className="chosen-spool">
          <SpoolLabel id={mapped.spool} />
          <strong>
            {mapped.slot === null
              ? t('materials.loadFirst')
              : t('materials.slot', { slot: number(mapped.slot) })}
          </strong>
          {mapped.next.length > 0 && <span>{formatRunOut(translator, [mapped])}</span>}
        </p>
      )}
    </div>
  );
}

type ReasonListProps = Readonly<{
  title: string;
  icon: LucideIcon;
  reasons: readonly Blocker[];
  blocking: boolean;
}>;

function ReasonList({ title, icon: Icon, reasons, blocking }: ReasonListProps) {
  const translator = useTranslator();
  const { t } = translator;
  if (reasons.length === 0) return null;
  return (
    <section className="overruled" data-final={blocking} aria-label={title}>
      <p>
        <Icon aria-hidden size={15} />
        {t('forms.job.start.list', { title })}
      </p>
      <ul>
        {unique(reasons.map((reason) => formatBlocker(translator, reason))).map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
    </section>
  );
}

import { CircleAlert, type LucideIcon, TriangleAlert } from 'lucide-react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { Job } from '../../../../shared/domain/model.ts';
import { Id } from '../../../../shared/domain/text.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { getStartBlockers } from '../start-blockers.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { SelectField } from '../../../components/forms/fields.tsx';
import { PrinterOptions, SpoolOptions } from './record-options.tsx';

const schema = z.object({ printer: Id, spool: Id });

type StartAnywayProps = Readonly<{ job: Job; printer: string; spool: string }>;

/** Lets an operator override compatibility checks and start a job. */
export function StartAnyway({ job, printer, spool }: StartAnywayProps) {
  const { id, file } = job;
  const translator = useTranslator();
  const { t } = translator;
  return (
    <CommandForm
      title={t('forms.job.start.title', { id })}
      description={t('forms.job.start.description', { file })}
      submit={t('forms.job.start.submit')}
      schema={schema}
      defaults={{ printer: job.printer ?? printer, spool: job.spool ?? spool }}
      command={(chosen) => {
        const blockers = getStartBlockers(translator, useReplica.getState().tables, { job: id, ...chosen });
        return { type: 'job.start', id, ...chosen, cleared: blockers?.plate === true, anyway: true };
      }}
    >
      <SelectField name="printer" label={t('forms.fields.printer')}>
        <PrinterOptions none={t('forms.choose.printer')} />
      </SelectField>
      <SelectField name="spool" label={t('forms.fields.spool')}>
        <SpoolOptions none={t('forms.choose.spool')} />
      </SelectField>
      <Reasons job={id} />
    </CommandForm>
  );
}

/** Lists the overridable and blocking problems for the selected printer and spool. */
function Reasons({ job }: Readonly<{ job: string }>) {
  const [printer = '', spool = ''] = useWatch<Record<string, string>>({ name: ['printer', 'spool'] });
  const tables = useReplica((replica) => replica.tables);
  const translator = useTranslator();
  const { t } = translator;
  const blockers = getStartBlockers(translator, tables, { job, printer, spool });
  return (
    <div role="status" className="reasons-overruled">
      {blockers !== null && blockers.overridable.length === 0 && blockers.blocking.length === 0 && (
        <p className="muted">{t('forms.job.start.nothing')}</p>
      )}
      <ReasonList
        title={t('forms.job.start.overruled')}
        icon={TriangleAlert}
        reasons={blockers?.overridable ?? []}
        blocking={false}
      />
      <ReasonList
        title={t('forms.job.start.final')}
        icon={CircleAlert}
        reasons={blockers?.blocking ?? []}
        blocking
      />
    </div>
  );
}

type ReasonListProps = Readonly<{
  title: string;
  icon: LucideIcon;
  reasons: readonly string[];
  blocking: boolean;
}>;

function ReasonList({ title, icon: Icon, reasons, blocking }: ReasonListProps) {
  const { t } = useTranslator();
  if (reasons.length === 0) return null;
  return (
    <section className="overruled" data-final={blocking} aria-label={title}>
      <p>
        <Icon aria-hidden size={15} />
        {t('forms.job.start.list', { title })}
      </p>
      <ul>
        {reasons.map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
    </section>
  );
}

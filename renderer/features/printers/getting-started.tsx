import { Check, ListChecks, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { ImportButton } from '../imports/import-export-menu.tsx';
import { SampleRecords } from '../samples/sample-records.tsx';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { Allowed } from '../../components/allowed.tsx';

/** Setup checklist for a shop without printers. Offers sample data if the shop is empty. */
export function GettingStarted() {
  const { t } = useTranslator();
  const hasSpools = useReplica(({ tables }) => tables.spools.size > 0);
  const hasJobs = useReplica(({ tables }) => tables.jobs.size > 0);
  return (
    <>
      <ol className="first-steps">
        <Step title={t('printers.steps.printers')} description={t('printers.steps.printersDescription')}>
          <Allowed needs="printer.create">
            <button
              type="button"
              className="button primary"
              onClick={() => openDialog({ form: 'printer.create' })}
            >
              <Plus aria-hidden size={16} />
              {t('printers.add')}
            </button>
          </Allowed>
          <ImportButton />
        </Step>
        <Step
          title={t('printers.steps.spools')}
          description={t('printers.steps.spoolsDescription')}
          done={hasSpools ? t('printers.steps.done') : null}
        >
          <Allowed needs="spool.create">
            <button type="button" className="button" onClick={() => openDialog({ form: 'spool.create' })}>
              <Plus aria-hidden size={16} />
              {t('printers.steps.addSpool')}
            </button>
          </Allowed>
        </Step>
        <Step
          title={t('printers.steps.jobs')}
          description={t('printers.steps.jobsDescription')}
          done={hasJobs ? t('printers.steps.done') : null}
        >
          <a className="button" href="#/jobs">
            <ListChecks aria-hidden size={16} />
            {t('printers.steps.openJobs')}
          </a>
        </Step>
      </ol>
      <SampleRecords />
    </>
  );
}

type StepProps = Readonly<{
  title: string;
  description: string;
  /** The "done" label, or null if the step is incomplete. */
  done?: string | null;
  children: ReactNode;
}>;

function Step({ title, description, done = null, children }: StepProps) {
  return (
    <li className="first-step">
      <h3>
        {title}
        {done !== null && (
          <span className="first-step-done">
            <Check aria-hidden size={14} />
            {done}
          </span>
        )}
      </h3>
      <p>{description}</p>
      <div className="first-step-actions">{children}</div>
    </li>
  );
}

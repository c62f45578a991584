import { Circle, CircleCheck } from 'lucide-react';
import { useEffect } from 'react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { Shop } from '#shared/domain/model.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { type OpenDialog, openDialog, useUiStore } from '../../store/ui-store.ts';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { isSample } from '../samples/sample-data.ts';

/** The id of the shop whose checklist was completed or hidden in this browser. */
const useClosed = create<{ shop: string }>()(persist(() => ({ shop: '' }), { name: 'printraft.checklist' }));

/** The way to a new shop's first print. Admins see it until that is done, or until they hide it. */
export function Checklist() {
  const shop = useUiStore((state) => state.shop);
  const isClosed = useClosed((closed) => closed.shop === shop);
  const isAdmin = useAllows()('workstations.manage');
  return shop && isAdmin && !isClosed ? <OpenChecklist shop={shop} /> : null;
}

/** A shop is complete without these, so they are never ticked off. */
const EXTRAS = [
  ['spool', { form: 'spool.create' }],
  ['import', { form: 'import' }],
  ['hours', { form: 'dispatch.settings' }],
] as const satisfies readonly (readonly [string, OpenDialog])[];

function OpenChecklist({ shop }: Readonly<{ shop: string }>) {
  const { t } = useTranslator();
  const pickFiles = usePickFiles();
  const { hasPrinter, hasJob, hasPrinted } = useDeepSelector(({ tables }) => setupProgress(tables));
  const isComplete = hasPrinter && hasPrinted;
  useEffect(() => {
    // Otherwise, archiving the jobs would bring the checklist back.
    if (isComplete) useClosed.setState({ shop });
  }, [isComplete, shop]);
  if (isComplete) return null;
  const steps = [
    { step: 'printer', isDone: hasPrinter, act: () => openDialog({ form: 'printer.create' }) },
    { step: 'file', isDone: hasJob, act: () => pickFiles('queue') },
    { step: 'print', isDone: hasPrinted, act: null },
  ] as const;
  const next = steps.find(({ isDone }) => !isDone)?.step;
  return (
    <section className="card checklist" aria-label={t('checklist.title')}>
      <header>
        <strong>{t('checklist.title')}</strong>
        <button type="button" className="button quiet" onClick={() => useClosed.setState({ shop })}>
          {t('checklist.hide')}
        </button>
      </header>
      <ol>
        {steps.map(({ step, isDone, act }) => (
          <li key={step} data-done={isDone}>
            {isDone ? (
              <CircleCheck role="img" aria-label={t('checklist.done')} size={20} />
            ) : (
              <Circle size={20} />
            )}
            {isDone || act === null ? (
              <span>{t(`checklist.steps.${step}`)}</span>
            ) : (
              <button type="button" className={step === next ? 'button primary' : 'button'} onClick={act}>
                {t(`checklist.steps.${step}`)}
              </button>
            )}
            {step === next && <p className="muted">{t(`checklist.help.${step}`)}</p>}
          </li>
        ))}
      </ol>
      <footer>
        <span className="muted">{t('checklist.optional')}</span>
        {EXTRAS.map(([name, dialog]) => (
          <button key={name} type="button" className="button small" onClick={() => openDialog(dialog)}>
            {t(`checklist.extras.${name}`)}
          </button>
        ))}
      </footer>
    </section>
  );
}

const own = <R extends Readonly<{ id: string }>>(table: ReadonlyMap<string, R>) =>
  [...table.values()].filter(({ id }) => !isSample(id));

/** How far a new shop has got. Sample data does not count. */
function setupProgress(shop: Pick<Shop, 'printers' | 'jobs'>) {
  const jobs = own(shop.jobs);
  return {
    hasPrinter: own(shop.printers).some(({ retired }) => !retired),
    hasJob: jobs.some(({ completedAt, done }) => completedAt === null || done > 0),
    hasPrinted: jobs.some(({ done }) => done > 0),
  };
}

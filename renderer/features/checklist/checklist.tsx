import { Circle, CircleCheck } from 'lucide-react';
import { useEffect } from 'react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { Shop } from '#shared/domain/model.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { routeHref } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { openDialog, useUiStore } from '../../store/ui-store.ts';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { isSample } from '../samples/sample-data.ts';

/** The id of the shop whose checklist was completed or hidden in this browser. */
const useClosed = create<{ shop: string }>()(persist(() => ({ shop: '' }), { name: 'printraft.checklist' }));

/** The setup steps of a new shop. Admins see them until all are done, or until they hide them. */
export function Checklist() {
  const shop = useUiStore((state) => state.shop);
  const isClosed = useClosed((closed) => closed.shop === shop);
  const isAdmin = useAllows()('workstations.manage');
  return shop && isAdmin && !isClosed ? <OpenChecklist shop={shop} /> : null;
}

function OpenChecklist({ shop }: Readonly<{ shop: string }>) {
  const { t, number } = useTranslator();
  const progress = useDeepSelector(({ tables, health }) =>
    setupProgress(tables, health?.members.length ?? 1),
  );
  const left = REQUIRED.filter((step) => !progress.done[step]);
  const isComplete = left.length === 0;
  useEffect(() => {
    // Otherwise, disconnecting a printer would bring the checklist back.
    if (isComplete) useClosed.setState({ shop });
  }, [isComplete, shop]);
  if (isComplete) return null;
  return (
    <section className="card checklist" aria-label={t('checklist.title')}>
      <header>
        <strong>{t('checklist.title')}</strong>
        <p className="muted">
          {t('checklist.progress', {
            done: number(REQUIRED.length - left.length),
            total: number(REQUIRED.length),
          })}
        </p>
        <button type="button" className="button quiet" onClick={() => useClosed.setState({ shop })}>
          {t('checklist.hide')}
        </button>
      </header>
      <ol>
        {STEPS.map((step) => (
          <li key={step} data-done={progress.done[step]}>
            {progress.done[step] ? (
              <>
                <CircleCheck role="img" aria-label={t('checklist.done')} size={20} />
                <span>{t(`checklist.steps.${step}`)}</span>
              </>
            ) : (
              <OpenStep step={step} progress={progress} isNext={step === left[0]} />
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

type OpenStepProps = Readonly<{ step: Step; progress: SetupProgress; isNext: boolean }>;

function OpenStep({ step, progress: { onlyPrinter, hasOpenJob }, isNext }: OpenStepProps) {
  const { t, orList } = useTranslator();
  const kinds = orList(distinct(Object.values(MANIFESTS).map(({ name, brand }) => brand ?? name)));
  const pickFiles = usePickFiles();
  const actions: Record<Step, () => void> = {
    printer: () =>
      openDialog(
        onlyPrinter === null ? { form: 'printer.create' } : { form: 'printer.connect', id: onlyPrinter },
      ),
    spool: () => openDialog({ form: 'spool.create' }),
    print: () => (hasOpenJob ? location.assign(routeHref('jobs')) : pickFiles('queue')),
    computer: () => openDialog({ form: 'shop.invite' }),
  };
  return (
    <>
      <Circle size={20} />
      <button type="button" className={isNext ? 'button primary' : 'button'} onClick={actions[step]}>
        {t(`checklist.steps.${step}`)}
      </button>
      <p className="muted">
        {t(`checklist.help.${step === 'print' && hasOpenJob ? 'start' : step}`, { kinds })}
      </p>
    </>
  );
}

const STEPS = ['printer', 'spool', 'print', 'computer'] as const;
type Step = (typeof STEPS)[number];
const REQUIRED = STEPS.filter((step) => step !== 'spool');

type SetupProgress = Readonly<{
  done: Readonly<Record<Step, boolean>>;
  /** The shop's only printer, which the first step connects instead of adding another. */
  onlyPrinter: string | null;
  hasOpenJob: boolean;
}>;

const own = <R extends Readonly<{ id: string }>>(table: ReadonlyMap<string, R>) =>
  [...table.values()].filter(({ id }) => !isSample(id));

/** How far a new shop has got with its setup. Sample data does not count. */
function setupProgress(
  shop: Pick<Shop, 'printers' | 'spools' | 'jobs'>,
  workstations: number,
): SetupProgress {
  const printers = own(shop.printers).filter(({ retired }) => !retired);
  const jobs = own(shop.jobs);
  return {
    done: {
      printer: printers.some(({ connection }) => connection !== null),
      spool: own(shop.spools).some(({ retired }) => !retired),
      print: jobs.some(({ done }) => done > 0),
      computer: workstations > 1,
    },
    onlyPrinter: printers.length === 1 ? (printers[0]?.id ?? null) : null,
    hasOpenJob: jobs.some(({ completedAt }) => completedAt === null),
  };
}

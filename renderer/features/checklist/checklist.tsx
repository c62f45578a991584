import { Circle, CircleCheck } from 'lucide-react';
import { useEffect, useState } from 'react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { Purpose } from '#shared/domain/settings/schema.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { type OpenDialog, openDialog, useUiStore } from '../../store/ui-store.ts';
import { reportedSpools } from '../filament/reported-spools.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { OrdersCurrencyOffer } from '../imports/currency-offer.tsx';
import { StoreDialog } from '../stores/store-dialog.tsx';
import { PurposeChoice } from './purpose.tsx';
import { setupSteps, startedByHand, type Step } from './steps.ts';

const SCOPE = 'checklist';

/** The shop whose checklist was completed or hidden in this browser, with its purpose if it had one. */
const useClosed = create<{ shop: string }>()(persist(() => ({ shop: '' }), { name: 'printraft.checklist' }));

/** The way to a new shop's first print. Admins see it until that is done, or until they hide it. */
export function Checklist() {
  const id = useUiStore((state) => state.shop);
  const purpose = useShopSetting('purpose');
  const shop = [id, purpose].filter(Boolean).join(' ');
  const isClosed = useClosed((closed) => closed.shop === shop);
  const isAdmin = useAllows()('workstations.manage');
  return id && isAdmin && !isClosed ? <OpenChecklist shop={shop} purpose={purpose} /> : null;
}

function OpenChecklist({ shop, purpose }: Readonly<{ shop: string; purpose: Purpose | null }>) {
  const { t } = useTranslator();
  const steps = useDeepSelector(({ tables }) => setupSteps(tables));
  const reported = useReplica(({ tables }) => reportedSpools(tables).length);
  const actions = useStepActions(reported > 0);
  const next = steps.find(({ isDone }) => !isDone)?.step;
  const isComplete = next === undefined;
  useEffect(() => {
    // Otherwise, a printer's next new spool would bring the checklist back.
    if (isComplete) useClosed.setState({ shop });
  }, [isComplete, shop]);
  if (isComplete) return null;
  const labelOf = (step: Step) =>
    step === 'spools' && reported > 0
      ? t('filament.reported.add', { count: reported })
      : t(`checklist.steps.${step}`);
  return (
    <section className="card checklist" aria-label={t('checklist.title')}>
      <header>
        <strong>{t('checklist.title')}</strong>
        <button type="button" className="button quiet" onClick={() => useClosed.setState({ shop })}>
          {t('checklist.hide')}
        </button>
      </header>
      <PurposeChoice />
      <OrdersCurrencyOffer />
      <ol>
        {steps.map(({ step, isDone }) => {
          const act = actions[step];
          return (
            <li key={step} data-done={isDone}>
              {isDone ? (
                <CircleCheck role="img" aria-label={t('checklist.done')} size={20} />
              ) : (
                <Circle size={20} />
              )}
              {isDone || act === null ? (
                <span>{labelOf(step)}</span>
              ) : (
                <button type="button" className={step === next ? 'button primary' : 'button'} onClick={act}>
                  {labelOf(step)}
                </button>
              )}
              {step === next && <p className="muted">{t(`checklist.help.${step}`)}</p>}
            </li>
          );
        })}
      </ol>
      <InlineNotice scope={SCOPE} />
      <Extras purpose={purpose} />
    </section>
  );
}

const opens = (dialog: OpenDialog) => () => openDialog(dialog);

/** What each step's button does, or null if it has none. */
function useStepActions(reportsSpools: boolean): Readonly<Record<Step, (() => void) | null>> {
  const pickFiles = usePickFiles();
  const run = useRunCommand();
  const byHand = useDeepSelector(({ tables }) => startedByHand(tables));
  const turnOnAutoStart = () =>
    run(asOneCommand(byHand.map((id) => ({ type: 'printer.edit', id, autoDispatch: true }))), SCOPE);
  return {
    printer: opens({ form: 'printer.create' }),
    spools: opens({ form: reportsSpools ? 'spools.addReported' : 'spool.create' }),
    file: () => pickFiles('queue'),
    library: () => pickFiles('library'),
    products: opens({ form: 'product.listings' }),
    orders: opens({ form: 'import' }),
    prices: opens({ form: 'cost.settings' }),
    details: opens({ form: 'shop.details' }),
    quote: opens({ form: 'order.create' }),
    signIn: opens({ form: 'people.create' }),
    pupils: opens({ form: 'people.create' }),
    autoStart: byHand.length === 0 ? null : turnOnAutoStart,
    print: null,
  };
}

/** A shop is complete without these, so they are never ticked off. */
const EXTRAS = {
  selling: ['store', 'costs', 'hours'],
  service: ['import', 'hours'],
  class: ['spool', 'hours'],
  personal: ['spool', 'import', 'hours'],
} as const;

function Extras({ purpose }: Readonly<{ purpose: Purpose | null }>) {
  const { t } = useTranslator();
  const currency = useShopSetting('currency');
  const [isConnecting, setConnecting] = useState(false);
  const actions = {
    spool: opens({ form: 'spool.create' }),
    import: opens({ form: 'import' }),
    hours: opens({ form: 'dispatch.settings' }),
    costs: opens({ form: 'cost.settings' }),
    store: () => setConnecting(true),
  };
  return (
    <footer>
      <span className="muted">{t('checklist.optional')}</span>
      {EXTRAS[purpose ?? 'personal'].map((name) => (
        <button key={name} type="button" className="button small" onClick={actions[name]}>
          {t(`checklist.extras.${name}`, { currency })}
        </button>
      ))}
      {isConnecting && <StoreDialog onClose={() => setConnecting(false)} />}
    </footer>
  );
}

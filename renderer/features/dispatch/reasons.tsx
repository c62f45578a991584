/** What automatic dispatch has decided, and what it waits for. */
import { TriangleAlert, Zap } from 'lucide-react';
import { formatDecision, formatWait } from '#shared/dispatch/messages.ts';
import { ruleOf } from '#shared/dispatch/waits.ts';
import { TextWithIds } from '../../components/text-with-ids.tsx';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { jobView } from '../../store/replica/names.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { useAgenda } from './plan-store.ts';
import { isReadyAfter } from './selectors.ts';
import { formatBlockers } from '#shared/contract/blocker-messages.ts';

function Reason({ text, urgent = false }: Readonly<{ text: string; urgent?: boolean }>) {
  const Icon = urgent ? TriangleAlert : Zap;
  return (
    <p className="dispatch-reason" data-urgent={urgent}>
      <Icon size={13} />
      {text}
    </p>
  );
}

/** Why a printer that has opted in starts nothing now. */
export function PrinterWait({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const reason = useAgenda(({ printers, now }) => {
    const wait = printers.get(printer);
    if (wait === undefined || ['manual', 'onTrial', 'fault'].includes(wait.code)) return null;
    return {
      text: formatWait(translator, wait, now),
      urgent: wait.code !== 'noJob' && ruleOf(wait).action !== null,
    };
  });
  return reason && <Reason {...reason} />;
}

/** What a printer's next job lacks, apart from the printer and the spools that the plan will load. */
export function NextLacks({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const text = useAgenda(({ next }) => formatBlockers(translator, next.get(printer)?.lacks ?? []));
  return text && <Reason text={text} urgent />;
}

/** Why the printer's current print was chosen. Renders nothing after a manual start. */
export function StartReason({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const decision = useLivePrinter(printer, ({ print }) => print?.decision);
  if (!decision) return null;
  return <Reason text={translator.t('schedule.started', { reason: formatDecision(translator, decision) })} />;
}

/** What confirming an automatic printer's plate will start. */
export function NextStart({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const next = useAgenda(({ next, delay, now }) => ({
    planned: next.get(printer),
    delay: delay && formatWait(translator, delay, now),
  }));
  const job = useRecord('jobs', next?.planned?.job);
  const isHeld = useLivePrinter(printer, (live) => live.printer.fault !== null);
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('clear', live, tables));
  if (isHeld) return <p className="muted">{t('schedule.plate.held')}</p>;
  if (next === null) return null;
  if (!job || !next.planned) return <p className="muted">{t('schedule.plate.nothing')}</p>;
  const { decision, lacks, otherColour } = next.planned;
  const isLater = !isReady || next.delay !== null || decision === null;
  const reason = decision ? formatDecision(translator, decision) : formatBlockers(translator, lacks);
  return (
    <p className="dispatch-text">
      <strong>
        <TextWithIds>
          {t(isLater ? 'schedule.plate.startsLater' : 'schedule.plate.starts', {
            file: jobView(job).name,
          })}
        </TextWithIds>
      </strong>{' '}
      <span className="muted">{next.delay ?? reason}</span>
      {otherColour && <strong> {t('schedule.otherColour')}</strong>}
    </p>
  );
}

import { memo } from 'react';
import type { Printer } from '../../../shared/domain/model.ts';
import { isolateRtl } from '../../../shared/i18n/bidi.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import {
  toPrinterStatus,
  type PrinterStatus as PrinterFields,
} from '../../store/replica/printer-selectors.ts';
import { FaultHold } from './fault-hold.tsx';
import { NextJob } from './next-job.tsx';
import { DueTasks } from '../maintenance/tasks.tsx';
import { PrintCheck } from '../prints/print-check.tsx';
import { PrinterActions } from './printer-actions.tsx';
import { PrinterStatus } from './printer-status.tsx';
import { ExternalPrint, RunningJob } from './running-job.tsx';
import { SlotList } from './slot-list.tsx';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { type LiveState, liveStateOf } from '../../store/live/live-state.ts';
import { PrinterAlerts } from './live/printer-alerts.tsx';
import { LiveReadings } from './live/readings.tsx';
import { PrinterCamera } from './camera/printer-camera.tsx';
import { AutomaticNext } from '../dispatch/automatic-next.tsx';

type PrinterCardProps = Readonly<{
  id: string;
  /** Heading level: 3 under a group heading. */
  level: 2 | 3;
}>;

/**
 * Subscribes only to its own printer, so a change re-renders one card. Edits to descriptive fields re-render
 * only the subtitle.
 */
export const PrinterCard = memo(function PrinterCard({ id, level }: PrinterCardProps) {
  const { t, printerName } = useTranslator();
  const printer = useDeepSelector(({ tables }) => {
    const found = tables.printers.get(id);
    return found && toPrinterStatus(found);
  });
  const state = useLivePrinter(id, liveStateOf);
  if (!printer || !state) return null;
  const Heading = level === 2 ? 'h2' : 'h3';
  return (
    <article className="card printer" data-state={state} aria-label={t('printers.card', { printer: id })}>
      <header className="card-head">
        <div className="card-title">
          <Heading className="truncate">
            <a href={routeHref('printers', id)}>{printerName(id)}</a>
          </Heading>
          <Subtitle id={id} level={level} />
        </div>
        <SavingIndicator subject="printer" id={id} />
        {printer.connection !== null && <PrinterCamera printer={id} place="card" />}
        <PrinterActions printer={printer} />
      </header>
      <PrinterBody printer={printer} state={state} />
    </article>
  );
});

/** What a printer's card and its page have in common. Each top-level element takes a row of the card's grid. */
export function PrinterBody({ printer, state }: Readonly<{ printer: PrinterFields; state: LiveState }>) {
  const { id, print, retired } = printer;
  const autoDispatch = useReplica(({ tables }) => tables.printers.get(id)?.autoDispatch);
  const isConnected = printer.connection !== null;
  return (
    <>
      <PrinterStatus printer={printer} state={state} />
      <div className="printer-work">
        <FaultHold printer={id} />
        {isConnected && <PrinterAlerts printer={id} />}
        <DueTasks printer={id} />
        <PrintCheck printer={id} />
        {print !== null && <RunningJob print={print} />}
        {print === null && isConnected && <ExternalPrint printer={id} />}
        {!retired && !(autoDispatch && isConnected) && <NextJob printer={printer} state={state} />}
        {!retired && autoDispatch && <AutomaticNext printer={id} isConnected={isConnected} />}
      </div>
      <InlineNotice scope={`printer:${id}`} />
      <div className="printer-equipment">
        {isConnected && <LiveReadings printer={id} />}
        {!retired && <SlotList printer={printer} />}
      </div>
    </>
  );
}

function Subtitle({ id, level }: PrinterCardProps) {
  const subtitle = useReplica(({ tables }) => {
    const printer = tables.printers.get(id);
    if (!printer) return '';
    // The group heading already shows the group.
    return formatPrinterSubtitle(level === 2 ? printer : { ...printer, group: '' });
  });
  return (
    <p className="muted" title={subtitle}>
      {subtitle}
    </p>
  );
}

/** `Prusa MK4S · Hall 2 · By the window`. */
export function formatPrinterSubtitle({
  maker,
  model,
  group,
  note,
}: Pick<Printer, 'maker' | 'model' | 'group' | 'note'>): string {
  return [`${maker} ${model}`, group, note]
    .filter((part) => part !== '')
    .map(isolateRtl)
    .join(' · ');
}

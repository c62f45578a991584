import { ArrowLeft, SearchX } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Printer } from '../../../../shared/domain/model.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { PrinterActions } from '../printer-actions.tsx';
import { PrinterMaintenance } from '../../maintenance/tasks.tsx';
import { formatPrinterSubtitle, PrinterBody } from '../printer-card.tsx';
import { PrinterControls } from '../controls/printer-controls.tsx';
import { PrinterDetails } from './printer-details.tsx';
import { PrintHistory } from '../../history/print-history.tsx';
import { PrinterQueue } from './printer-queue.tsx';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { liveStateOf } from '../../../store/live/live-state.ts';
import { TemperatureChart } from './temperature-chart.tsx';
import { PrinterCamera } from '../camera/printer-camera.tsx';

/** A printer's status, queue, specifications and history. */
export function PrinterPage({ id }: Readonly<{ id: string }>) {
  const printer = useReplica(({ tables }) => tables.printers.get(id));
  return (
    <div className="printer-page">
      {printer === undefined ? <PrinterNotFound id={id} /> : <PrinterPageContent printer={printer} />}
    </div>
  );
}

function BackLink() {
  const { t } = useTranslator();
  return (
    <a className="back" href={routeHref('printers')}>
      <ArrowLeft aria-hidden size={15} />
      {t('printers.page.back')}
    </a>
  );
}

function PrinterPageContent({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  const { id } = printer;
  const state = useLivePrinter(id, liveStateOf) ?? 'free';
  return (
    <>
      <BackLink />
      <header className="screen-head">
        <div className="screen-title">
          <h1 tabIndex={-1}>{printer.name}</h1>
          <p className="muted">{formatPrinterSubtitle(printer)}</p>
        </div>
        <div className="screen-actions">
          <SavingIndicator subject="printer" id={id} />
          <PrinterActions printer={printer} />
        </div>
      </header>
      <div className="page-columns">
        <section
          className="card page-now"
          data-state={state}
          aria-label={t('printers.page.state', { printer: id })}
        >
          <PrinterBody printer={printer} state={state} />
          <PrinterControls printer={id} />
        </section>
        <div className="page-side">
          <PrinterCamera printer={id} place="page" />
          {printer.connection !== null && <TemperatureChart printer={id} />}
          <PrinterMaintenance printer={printer} />
          <PrinterQueue printer={id} />
        </div>
        <PrinterDetails printer={printer} />
        <PrintHistory printer={id} />
      </div>
    </>
  );
}

function PrinterNotFound({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const text = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Focus the message in place of the heading so screen readers announce it.
    text.current?.focus();
  }, []);
  return (
    <div ref={text} tabIndex={-1} className="page-missing">
      <EmptyState
        level={1}
        icon={<SearchX aria-hidden size={32} />}
        title={t('printers.page.missingTitle', { id })}
        action={
          <a className="button" href={routeHref('printers')}>
            {t('printers.page.back')}
          </a>
        }
      >
        {t('printers.page.missing')}
      </EmptyState>
    </div>
  );
}

import { ArrowLeft, X } from 'lucide-react';
import { useEffect } from 'react';
import { Trans } from 'react-i18next';
import type { AttentionItem } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import type { Printer } from '#shared/domain/model.ts';
import { FileName } from '../../../components/file-name.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { Elapsed } from '../../../components/time.tsx';
import { routeHref } from '../../../shell/route.ts';
import { isForScreen } from '../../../shell/use-shortcuts.ts';
import { runStatusOf } from '../../../store/live/live-state.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { freeSince, getPrinterState } from '../../../store/replica/printer-selectors.ts';
import { useRecord, useReplica } from '../../../store/replica/replica-store.ts';
import { EjectionStatus } from '../../ejection/ejection-status.tsx';
import { PrinterJournal } from '../../history/journal.tsx';
import { PrinterMaintenance } from '../../maintenance/tasks.tsx';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { ClearPlate } from '../../today/plate.tsx';
import { PlatePicture } from '../../today/print-summary.tsx';
import { TaskAction } from '../../today/task-action.tsx';
import { usePrinterAttention } from '../../today/attention-store.ts';
import { PrinterCamera } from '../camera/printer-camera.tsx';
import { PrinterControls } from '../controls/printer-controls.tsx';
import { formatPrinterSubtitle } from '../group-selectors.ts';
import { PrintControls } from '../live/print-controls.tsx';
import { PrinterAlerts } from '../live/printer-alerts.tsx';
import { Source, Temperatures, Trays } from '../live/readings.tsx';
import { PowerSwitch } from '../power/power-switch.tsx';
import { PrinterActions } from '../printer-actions.tsx';
import { ExternalPrint, RunningJob } from '../running-job.tsx';
import { SlotList } from '../slot-list.tsx';
import { StateBand } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';
import { NextJobs } from './next-jobs.tsx';
import { PrinterDetails } from './printer-details.tsx';
import { TemperatureChart } from './temperature-chart.tsx';

/** Everything about one printer: beside the others, or as a page in a narrow window. */
export function PrinterPanel({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const printer = useRecord('printers', id);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Escape' && isForScreen(event)) location.assign(routeHref('printers'));
    };
    addEventListener('keydown', onKey);
    // The panel takes room from the tiles, which may move this printer's out of view.
    const link = document.querySelector(`.printer-link[href="${CSS.escape(routeHref('printers', id))}"]`);
    link?.closest('article, tr')?.scrollIntoView({ block: 'nearest' });
    return () => removeEventListener('keydown', onKey);
  }, [id]);
  return (
    <section
      className="side-panel"
      data-drop={printer?.retired === false ? id : undefined}
      aria-label={t('printers.page.label', { printer: id })}
    >
      <header>
        <div className="card-title">
          <h1 tabIndex={-1} title={printer?.name}>
            {printer?.name ?? t('printers.page.missingTitle', { id })}
          </h1>
          {printer && <p className="muted">{formatPrinterSubtitle(printer)}</p>}
        </div>
        <SavingIndicator subject="printer" id={id} />
        <PrinterActions id={id} />
        <a
          className="button icon quiet side-panel-close"
          href={routeHref('printers')}
          aria-label={t('printers.page.back')}
          title={t('printers.page.back')}
        >
          <ArrowLeft size={18} />
          <X size={18} />
        </a>
      </header>
      {printer ? (
        <Content printer={printer} />
      ) : (
        <p className="page-part muted">{t('printers.page.missing')}</p>
      )}
    </section>
  );
}

function Content({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  const { id, retired } = printer;
  const isConnected = printer.connection !== null;
  return (
    <>
      <Now printer={printer} />
      {!retired && (
        <section className="page-part" aria-labelledby="printer-filament">
          <h2 id="printer-filament">{t('printers.page.filament')}</h2>
          {isConnected && <Trays printer={id} />}
          <SlotList printer={printer} />
        </section>
      )}
      {!retired && <NextJobs printer={printer} />}
      <EjectionStatus printer={printer} />
      {isConnected && <TemperatureChart printer={id} />}
      <PrinterMaintenance printer={printer} />
      <PrinterJournal key={id} id={id} />
      <PrinterDetails printer={printer} />
    </>
  );
}

function Now({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  const { id, print } = printer;
  const condition = useCondition(id);
  const items = usePrinterAttention(id);
  if (!condition) return null;
  const { state, item: main } = condition;
  const isConnected = printer.connection !== null;
  // These kinds of item have sections of their own.
  const listed = items.filter(({ kind }) => kind !== 'slots' && kind !== 'maintenance' && kind !== 'overdue');
  return (
    <section aria-label={t('printers.page.state', { printer: id })}>
      <StateBand condition={condition}>
        {(state === getPrinterState(printer) || state === 'paused') && <StateDuration printer={printer} />}
      </StateBand>
      <div className="page-part printer-now">
        {listed.map((item) => (
          <Need key={item.id} item={item} isMain={item.id === main?.id} printer={printer} />
        ))}
        {isConnected && <PrinterAlerts printer={id} items={items} />}
        <InlineNotice scope={`printer:${id}`} />
        {print !== null && <RunningJob print={print} />}
        {print === null && isConnected && <ExternalPrint printer={id} />}
        {isConnected && (
          <div className="card-actions">
            <PrintControls printer={id} />
          </div>
        )}
        <Temperatures printer={id} />
        <PrinterControls printer={id} />
        <PowerSwitch key={id} printer={id} />
        <PrinterCamera printer={id} place="page" />
        {isConnected && <Source printer={id} />}
      </div>
    </section>
  );
}

/** The band names the main item already. */
type NeedProps = Readonly<{ item: AttentionItem; isMain: boolean; printer: Printer }>;

function Need({ item, isMain, printer }: NeedProps) {
  const translator = useTranslator();
  const { title, detail, file } = formatItem(translator, item);
  const print = 'print' in item ? item.print : null;
  // A running print is shown below.
  const isRunning = print !== null && [printer.print, printer.connection?.external?.print].includes(print.id);
  return (
    <div role="group" className="printer-need" data-severity={item.severity} aria-label={title}>
      {!isMain && <strong>{title}</strong>}
      {(item.kind === NEEDS_CLEARING || item.kind === 'failed') && <PlatePicture item={item} />}
      {file !== '' && !isRunning && (
        <p>
          {print?.job ? (
            <a href={routeHref('jobs', print.job)}>
              <FileName file={file} />
            </a>
          ) : (
            <FileName file={file} />
          )}
        </p>
      )}
      {print?.customer && !isRunning && item.kind !== NEEDS_CLEARING && (
        <p className="muted">{print.customer}</p>
      )}
      {detail !== '' && <p>{detail}</p>}
      {hasOwnAction(item) && (
        <div className="card-actions">
          <TaskAction item={item} />
          {item.kind === 'failed' && <ClearPlate printer={printer.id} />}
        </div>
      )}
    </div>
  );
}

/** The other actions only lead here, or are offered by another part of the panel. */
const hasOwnAction = (item: AttentionItem) =>
  item.kind === 'offline'
    ? item.newAddress === null
    : !['openPrinter', 'resume', 'settle', 'recognise'].includes(item.action);

function StateDuration({ printer }: Readonly<{ printer: Printer }>) {
  const { t, duration } = useTranslator();
  const at = useReplica(({ tables }) =>
    printer.print === null
      ? (printer.connection?.external?.startedAt ?? freeSince(tables.prints, printer))
      : (tables.prints.get(printer.print)?.startedAt ?? null),
  );
  // The records know only when a print was sent or first seen.
  const reported = useLivePrinter(printer.id, (live) => {
    const seconds = runStatusOf(live)?.elapsedSeconds ?? 0;
    return seconds < 60 ? null : duration(seconds * 1_000);
  });
  if (at === null || printer.retired) return null;
  return (
    <span className="progress-figures">
      <Trans
        t={t}
        i18nKey={getPrinterState(printer) === 'printing' ? 'printers.elapsed' : 'printers.duration'}
        components={{ since: reported ? <Reported text={reported} /> : <Elapsed at={at} /> }}
      />
    </span>
  );
}

/** A component, because `Trans` replaces an element's children. */
const Reported = ({ text }: Readonly<{ text: string }>) => text;

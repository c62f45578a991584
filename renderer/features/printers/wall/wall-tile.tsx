import { TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import { Trans } from 'react-i18next';
import type { Job, Print, Printer } from '../../../../shared/domain/model.ts';
import { printName } from '../../../../shared/domain/prints/names.ts';
import { FileName } from '../../../components/file-name.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Timestamp, useNow } from '../../../components/time.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useQueue } from '../../jobs/queue-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { freeSince, lastPrintOn } from '../../../store/replica/printer-selectors.ts';
import { wallStateOf } from '../wall-selectors.ts';
import { progressOf, formatProgress, reportedProgressOf } from '../progress-selectors.ts';
import { nextOn } from '../../jobs/queue-selectors.ts';
import { ProgressBar } from '../print-progress.tsx';
import { liveStateOf } from '../../../store/live/live-state.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { formatAlerts, formatHold, formatFailure, formatRunName } from '../live/format-live.ts';
import { Layer, LiveProgress } from '../live/live-progress.tsx';
import { SimulatedMark, StaleMark, Temperatures } from '../live/readings.tsx';
import { PrinterCamera } from '../camera/printer-camera.tsx';
import { formatWait } from '../../../../shared/dispatch/messages.ts';
import { isAutomatic } from '../../../../shared/domain/dispatch/rules.ts';
import { useAgenda, usePlan } from '../../dispatch/plan-store.ts';

/** A printer on the wall. Subscribes only to its own records. */
export const WallTile = memo(function WallTile({ id }: Readonly<{ id: string }>) {
  const { t, printerName } = useTranslator();
  const printer = useReplica(({ tables }) => tables.printers.get(id));
  const state = useLivePrinter(id, wallStateOf);
  if (!printer || !state) return null;
  return (
    <article className="tile" data-state={state} aria-label={t('printers.card', { printer: id })}>
      <div className="tile-head">
        <h2 className="truncate">
          <a href={routeHref('printers', id)}>{printerName(id)}</a>
        </h2>
        {printer.connection !== null && <SimulatedMark printer={id} />}
      </div>
      <p className="tile-state">
        {state === 'maintenance' ? (
          <StatusBadge state={state}>{t('printers.wall.maintenance')}</StatusBadge>
        ) : (
          <StatusBadge state={state} />
        )}
      </p>
      {printer.connection === null ? <Recorded printer={printer} /> : <Reported printer={printer} />}
    </article>
  );
});

function Recorded({ printer }: Readonly<{ printer: Printer }>) {
  return printer.print === null ? <Idle printer={printer} /> : <Printing print={printer.print} />;
}

/** A tile has room for one text, so a problem replaces the file name and the progress. */
function Reported({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { id } = printer;
  const alert = useLivePrinter(id, (live) => {
    const state = liveStateOf(live);
    if (state === 'unknown') return translator.t('live.outcome.question');
    const isHindered =
      state === 'offline' || state === 'error' || state === 'paused' || live.status?.state === 'busy';
    return (
      formatHold(translator, live) ??
      (isHindered ? formatAlerts(translator, live)[0] : null) ??
      formatFailure(translator, live)
    );
  });
  const file = useLivePrinter(
    id,
    (live, tables) => reportedProgressOf(live) && formatRunName(translator, live, tables),
  );
  const isStale = useLivePrinter(id, ({ status }) => status?.stale);
  return (
    <>
      <div className="tile-body">
        <div className="tile-text">
          {alert && <p className="tile-file tile-alert">{alert}</p>}
          {!alert &&
            (file ? (
              <p className="tile-file">
                <FileName file={file} />
              </p>
            ) : (
              <Recorded printer={printer} />
            ))}
        </div>
        {!alert && <PrinterCamera printer={id} place="wall" />}
      </div>
      <div className="tile-live">
        {!alert && <LiveProgress printer={id} />}
        <div className="tile-readings">
          {isStale ? <StaleMark printer={id} /> : <Temperatures printer={id} compact />}
          <Layer printer={id} />
        </div>
      </div>
    </>
  );
}

/** The current file and the remaining time. */
function Printing({ print: id }: Readonly<{ print: string }>) {
  const print = useReplica(({ tables }) => tables.prints.get(id));
  const job = useReplica(({ tables }) => tables.jobs.get(print?.job ?? ''));
  if (!print || !job) return null;
  return (
    <>
      <p className="tile-file">
        <FileName file={job.file} />
      </p>
      <Time print={print} job={job} />
    </>
  );
}

function Time({ print, job }: Readonly<{ print: Print; job: Job }>) {
  const translator = useTranslator();
  const { t, duration: span, number } = translator;
  const now = useNow();
  const progress = progressOf(print, job, now);
  if (progress === null) return <SinceTime at={print.startedAt} />;
  const over = progress.overMs;
  return (
    <>
      <ProgressBar progress={progress} job={job.id} valueText={formatProgress(translator, progress, now)} />
      <p className="tile-time">
        {over === null ? (
          <>
            <span>{t('printers.wall.left', { time: span(progress.leftMs) })}</span>
            <span>{t('printers.wall.percent', { percent: number(progress.percent) })}</span>
          </>
        ) : (
          <span className="tile-over">
            <TriangleAlert aria-hidden />
            {t('printers.wall.over', { time: span(over) })}
          </span>
        )}
      </p>
    </>
  );
}

/** The next job, or the print still on the plate, and how long the printer has been idle. */
function Idle({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { id, state, note } = printer;
  const since = useReplica(({ tables }) => freeSince(tables.prints, printer));
  const fileOnPlate = useReplica(({ tables }) => {
    const last = lastPrintOn(tables.prints, id);
    return last && printName(last, tables.jobs.get(last.job ?? ''));
  });
  const planned = useAgenda((agenda) => agenda.next.get(id) ?? null);
  const next = useQueue(
    (tables) => tables.jobs.get(nextOn(translator, tables, id, planned)?.job ?? '')?.file,
  );
  const wait = usePlan(({ printers, now }) => {
    const found = printers.get(id);
    return found && isAutomatic(printer) ? formatWait(translator, found, now) : null;
  });
  const showsNext = state === 'ready' && !isAutomatic(printer);
  if (state === 'maintenance') return <p className="tile-file">{note}</p>;
  return (
    <>
      <p className="tile-file">
        {state === 'plate' && <FileName file={fileOnPlate ?? ''} />}
        {state === 'ready' && wait}
        {showsNext && next === undefined && t('printers.wall.nothingNext')}
        {showsNext && next !== undefined && (
          <Trans
            t={t}
            i18nKey={planned ? 'printers.wall.nextFile' : 'printers.wall.waitingFile'}
            components={{ file: <FileName file={next} /> }}
          />
        )}
      </p>
      <SinceTime at={since} />
    </>
  );
}

function SinceTime({ at }: Readonly<{ at: number }>) {
  const { t } = useTranslator();
  return (
    <p className="tile-time">
      <span>
        <Trans t={t} i18nKey="printers.wall.since" components={{ moment: <Timestamp at={at} /> }} />
      </span>
    </p>
  );
}

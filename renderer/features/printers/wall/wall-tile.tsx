import { TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import { Trans } from 'react-i18next';
import type { Job, Print, Printer } from '../../../../shared/domain/model.ts';
import { FileName } from '../../../components/file-name.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Timestamp, useNow } from '../../../components/time.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useQueue } from '../../jobs/queue-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { freeSince, lastPrintOn } from '../../../store/replica/printer-selectors.ts';
import { wallStateOf } from '../wall-selectors.ts';
import { progressOf, formatProgress } from '../progress-selectors.ts';
import { nextOn } from '../../jobs/queue-selectors.ts';
import { ProgressBar } from '../print-progress.tsx';

/** A printer on the wall. Subscribes only to its own records. */
export const WallTile = memo(function WallTile({ id }: Readonly<{ id: string }>) {
  const { t, printerName } = useTranslator();
  const printer = useReplica(({ tables }) => tables.printers.get(id));
  const state = useReplica(({ tables }) => (printer ? wallStateOf(tables, printer) : 'free'));
  if (!printer) return null;
  return (
    <article className="tile" data-state={state} aria-label={t('printers.card', { printer: id })}>
      <h2 className="truncate">
        <a href={routeHref('printers', id)}>{printerName(id)}</a>
      </h2>
      <p className="tile-state">
        {state === 'maintenance' ? (
          <StatusBadge state={state}>{t('printers.wall.maintenance')}</StatusBadge>
        ) : (
          <StatusBadge state={state} />
        )}
      </p>
      {printer.print === null ? <Idle printer={printer} /> : <Printing print={printer.print} />}
    </article>
  );
});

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
  const fileOnPlate = useReplica(
    ({ tables }) => tables.jobs.get(lastPrintOn(tables.prints, id)?.job ?? '')?.file,
  );
  const next = useQueue((tables) => tables.jobs.get(nextOn(translator, tables, id)?.job ?? '')?.file);
  if (state === 'maintenance') return <p className="tile-file">{note}</p>;
  return (
    <>
      <p className="tile-file">
        {state === 'plate' && <FileName file={fileOnPlate ?? ''} />}
        {state === 'ready' && next === undefined && t('printers.wall.nothingNext')}
        {state === 'ready' && next !== undefined && (
          <Trans t={t} i18nKey="printers.wall.nextFile" components={{ file: <FileName file={next} /> }} />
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

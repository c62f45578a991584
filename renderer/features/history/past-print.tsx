import type { ReactNode } from 'react';
import type { Print } from '#shared/domain/model.ts';
import { isRemoved } from '#shared/domain/prints/correction.ts';
import type { Figure } from '#shared/domain/prints/usage-schema.ts';
import { FileName } from '../../components/file-name.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Timestamp } from '../../components/time.tsx';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { PrintPhoto } from '../prints/print-photo.tsx';
import { type EndedPrint, formatAmount, formatPrintTime, needsChecking } from './selectors.ts';
import { formatReason } from '../prints/format-reason.ts';

const STATES = {
  done: 'Done',
  failed: 'failed',
  cancelled: 'Cancelled',
  unknown: 'unknown',
  running: 'Running',
} as const;

const NO_FIGURES = [{ spool: null, usedMg: 0, source: 'unknown' }] as const;

type PastPrintProps = Readonly<{ print: EndedPrint; name: string; children: ReactNode }> & RowPosition;

/** A row of a print history. `children` name its job or its printer. */
export function PastPrint({ print, name, children, ...position }: PastPrintProps) {
  const translator = useTranslator();
  const { t } = translator;
  return (
    <li {...position} data-outcome={print.outcome}>
      <span>
        <PrintOutcome print={print} />
      </span>
      <span className="past-file">
        {(print.photoAt !== null || print.fileId !== null) && <PrintPhoto print={print} />}
        <PrintName id={print.id} name={name} />
        <span className="past-reason muted">{children}</span>
        {print.failureReason !== '' && (
          <span className="past-reason muted">{formatReason(translator, print)}</span>
        )}
      </span>
      <span>
        <PrintFigures print={print} />
      </span>
      <span className="past-when muted">
        <Timestamp at={print.endedAt} />
        <span title={print.duration ? t(`history.sources.${print.duration.source}`) : undefined}>
          {formatPrintTime(translator, print.duration)}
        </span>
        {print.operator !== '' && <span>{t('printers.page.by', { operator: print.operator })}</span>}
      </span>
    </li>
  );
}

export function PrintOutcome({ print }: Readonly<{ print: Print }>) {
  const { t } = useTranslator();
  return (
    <>
      <StatusBadge state={STATES[print.outcome]}>{t(`printers.page.outcome.${print.outcome}`)}</StatusBadge>
      {needsChecking(print) && <span className="past-check">{t('history.filters.unchecked')}</span>}
      {print.substitute && <span className="past-check">{t('jobs.substitute.mark')}</span>}
    </>
  );
}

export const PrintName = ({ id, name }: Readonly<{ id: string; name: string }>) => (
  <button type="button" className="past-name" onClick={() => openDialog({ form: 'print.show', id })}>
    <FileName file={name} />
  </button>
);

export const PrintFigures = ({ print: { usage } }: Readonly<{ print: Print }>) =>
  (usage.length > 0 ? usage.filter((figure) => !isRemoved(figure)) : NO_FIGURES).map((figure, n) => (
    <Usage key={n} {...figure} />
  ));

function Usage(figure: Pick<Figure, 'spool' | 'usedMg' | 'source'>) {
  const translator = useTranslator();
  const { t } = translator;
  const amount = formatAmount(translator, figure);
  return (
    <span className="past-spool">
      {figure.spool === null ? (
        <span className="muted">{t('history.noSpool')}</span>
      ) : (
        <SpoolLabel id={figure.spool} />
      )}
      <span className="amount">
        {amount ?? t('history.unknownAmount')}{' '}
        {amount !== null && <span className="muted">{t(`history.sources.${figure.source}`)}</span>}
      </span>
    </span>
  );
}

import type { ReactNode } from 'react';
import { FileName } from '../../../components/file-name.tsx';
import { idOf, type RowPosition, VirtualList } from '../../../components/virtual-list.tsx';
import { LoadMore } from '../../../components/load-more.tsx';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Timestamp } from '../../../components/time.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { usageBySpool } from '../../../../shared/domain/prints/usage.ts';
import { type FinishedPrint, printDurationMs } from '../history-selectors.ts';
import { usePrinterHistory } from './use-printer-history.ts';

const ROW_HEIGHT = 34;

/** A printer's past prints, newest first. */
export function PrinterHistory({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const { prints, job, hasMore, loading, failed, loadMore } = usePrinterHistory(printer);
  return (
    <section className="card page-part page-history" aria-labelledby="printer-history">
      <h2 id="printer-history">{t('printers.page.history')}</h2>
      {prints.length === 0 && (
        <p className="muted">{t(hasMore ? 'printers.page.historyNone' : 'printers.page.historyEmpty')}</p>
      )}
      {prints.length > 0 && (
        <VirtualList as="ul" className="page-prints" items={prints} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {(print, position) => (
            <PastPrint print={print} {...position}>
              <span className="id muted">{print.job}</span>{' '}
              <FileName file={print.outside?.file ?? job(print.job ?? '')?.file ?? ''} />
            </PastPrint>
          )}
        </VirtualList>
      )}
      <LoadMore hasMore={hasMore} loading={loading} failed={failed} onLoad={loadMore} />
    </section>
  );
}

const STATES = {
  done: 'Done',
  failed: 'failed',
  cancelled: 'Cancelled',
  unknown: 'Cancelled',
  running: 'Running',
} as const;

/** A row of a print history. `children` name its job or its printer. */
export function PastPrint({
  print,
  children,
  ...position
}: Readonly<{ print: FinishedPrint; children: ReactNode }> & RowPosition) {
  const { t, grams, duration: span } = useTranslator();
  return (
    <li {...position} data-outcome={print.outcome}>
      <span className="past-state">
        <StatusBadge state={STATES[print.outcome]}>{t(`printers.page.outcome.${print.outcome}`)}</StatusBadge>
      </span>
      <span className="past-file">
        {children}
        {print.failureReason !== '' && <span className="past-reason muted">{print.failureReason}</span>}
      </span>
      <span>
        {usageBySpool(print).map(({ spool, usedMg }, n) => (
          <span key={n} className="past-spool">
            <SpoolLabel id={spool} />
            <span className="amount">{grams(usedMg)}</span>
          </span>
        ))}
      </span>
      <span className="past-when muted">
        <Timestamp at={print.endedAt} />
        <span>{t('printers.page.took', { time: span(printDurationMs(print)) })}</span>
        {print.operator !== '' && <span>{t('printers.page.by', { operator: print.operator })}</span>}
      </span>
    </li>
  );
}

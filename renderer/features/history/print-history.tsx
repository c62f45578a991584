import { useState } from 'react';
import { LoadMore } from '../../components/load-more.tsx';
import { idOf, type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { PastPrint } from './past-print.tsx';
import type { EndedPrint } from './selectors.ts';
import { type PrintFilter, usePrintHistory } from './use-print-history.ts';

const ROW_HEIGHT = 54;

type PrintHistoryProps = Readonly<{ printer?: string; spool?: string }> & Pick<PrintListProps, 'step'>;

/** The past prints of a printer or a spool. */
export function PrintHistory({ printer, spool, step }: PrintHistoryProps) {
  const { t } = useTranslator();
  const filter: PrintFilter = (print) =>
    print.printer === printer || print.usage.some((figure) => figure.spool === spool);
  return (
    <section className="card page-part" aria-labelledby="print-history">
      <h2 id="print-history">{t('printers.page.history')}</h2>
      <PrintList
        filter={filter}
        empty={t('printers.page.historyEmpty')}
        showsPrinter={printer === undefined}
        step={step}
      />
    </section>
  );
}

type PrintListProps = Readonly<{
  filter: PrintFilter;
  empty: string;
  showsPrinter: boolean;
  /** Shows this many prints at a time, for a list that does not scroll with the page. */
  step?: number | undefined;
}>;

/** Ended prints, newest first. */
export function PrintList({ filter, empty, showsPrinter, step = Infinity }: PrintListProps) {
  const { t, printerName } = useTranslator();
  const { prints, nameOf, ...older } = usePrintHistory(filter);
  const [limit, setLimit] = useState(step);
  const row = (print: EndedPrint, position: RowPosition) => (
    <PastPrint key={print.id} print={print} name={nameOf(print) || t('history.unnamed')} {...position}>
      {print.job === null ? (
        t('reports.noJob')
      ) : (
        <a className="id" href={routeHref('jobs', print.job)}>
          {print.job}
        </a>
      )}
      {showsPrinter && (
        <>
          {' · '}
          <a href={routeHref('printers', print.printer)}>{printerName(print.printer)}</a>
        </>
      )}
    </PastPrint>
  );
  const showMore = () => {
    if (prints.length <= limit) older.onLoad();
    setLimit(limit + step);
  };
  return (
    <>
      {prints.length === 0 ? (
        <p className="muted">{older.hasMore ? t('history.noneLoaded') : empty}</p>
      ) : step === Infinity ? (
        <VirtualList as="ul" className="page-prints" items={prints} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {row}
        </VirtualList>
      ) : (
        <ul className="page-prints">{prints.slice(0, limit).map((print) => row(print, {}))}</ul>
      )}
      <LoadMore {...older} hasMore={older.hasMore || prints.length > limit} onLoad={showMore} />
    </>
  );
}

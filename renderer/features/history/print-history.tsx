import { LoadMore } from '../../components/load-more.tsx';
import { idOf, VirtualList } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { PastPrint } from './past-print.tsx';
import { type PrintFilter, usePrintHistory } from './use-print-history.ts';

const ROW_HEIGHT = 54;

/** The past prints of a printer or a spool. */
export function PrintHistory({ printer, spool }: Readonly<{ printer?: string; spool?: string }>) {
  const { t } = useTranslator();
  const filter: PrintFilter = (print) =>
    print.printer === printer || print.usage.some((figure) => figure.spool === spool);
  return (
    <section className="card page-part page-history" aria-labelledby="print-history">
      <h2 id="print-history">{t('printers.page.history')}</h2>
      <PrintList
        filter={filter}
        empty={t('printers.page.historyEmpty')}
        showsPrinter={printer === undefined}
      />
    </section>
  );
}

type PrintListProps = Readonly<{ filter: PrintFilter; empty: string; showsPrinter: boolean }>;

/** Ended prints, newest first. */
export function PrintList({ filter, empty, showsPrinter }: PrintListProps) {
  const { t, printerName } = useTranslator();
  const { prints, nameOf, ...older } = usePrintHistory(filter);
  return (
    <>
      {prints.length === 0 ? (
        <p className="muted">{older.hasMore ? t('history.noneLoaded') : empty}</p>
      ) : (
        <VirtualList as="ul" className="page-prints" items={prints} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {(print, position) => (
            <PastPrint print={print} name={nameOf(print) || t('history.unnamed')} {...position}>
              {print.job === null ? t('reports.noJob') : <span className="id">{print.job}</span>}
              {showsPrinter && (
                <>
                  {' · '}
                  <a href={routeHref('printers', print.printer)}>{printerName(print.printer)}</a>
                </>
              )}
            </PastPrint>
          )}
        </VirtualList>
      )}
      <LoadMore {...older} />
    </>
  );
}

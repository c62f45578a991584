import { LoadMore } from '../../components/load-more.tsx';
import { idOf, type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { PastPrint } from './past-print.tsx';
import type { EndedPrint } from './selectors.ts';
import { type PrintFilter, usePrintHistory } from './use-print-history.ts';

const ROW_HEIGHT = 54;

type PrintListProps = Readonly<{ filter: PrintFilter; empty: string }>;

/** Ended prints, newest first. */
export function PrintList({ filter, empty }: PrintListProps) {
  const { t, printerName } = useTranslator();
  const { prints, nameOf, ...older } = usePrintHistory(filter);
  const row = (print: EndedPrint, position: RowPosition) => (
    <PastPrint key={print.id} print={print} name={nameOf(print) || t('history.unnamed')} {...position}>
      {print.job === null ? (
        t('reports.noJob')
      ) : (
        <a href={routeHref('jobs', print.job)}>{t('jobs.columns.name')}</a>
      )}
      {' · '}
      <a href={routeHref('printers', print.printer)}>{printerName(print.printer)}</a>
    </PastPrint>
  );
  return (
    <>
      {prints.length === 0 ? (
        <p className="muted">{older.hasMore ? t('history.noneLoaded') : empty}</p>
      ) : (
        <VirtualList as="ul" className="page-prints" items={prints} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {row}
        </VirtualList>
      )}
      <LoadMore {...older} />
    </>
  );
}

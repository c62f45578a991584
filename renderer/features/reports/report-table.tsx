import { FIGURES, type Figures, GROUPINGS, type Report, STOCK_ROW } from '#shared/contract/reports.ts';
import { SortHeader } from '../../components/table-controls.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReportFormats } from './formats.ts';
import { useReportView } from './use-report.ts';

/** The figures of each printer, job, person or customer. */
export function ReportTable({ report }: Readonly<{ report: Report }>) {
  const { t, number } = useTranslator();
  const { figure } = useReportFormats(report.currency);
  const { sort, order } = useReportView();
  const { by, rows, rowCount, total } = report;
  const hasOrders = rows.some(({ id }) => id === STOCK_ROW);
  const columns = FIGURES.filter((name) => name !== 'utilisation' || by === 'printer');
  const sortBy = (column: typeof sort) => {
    const ascending = column === sort ? order === 'desc' : column === 'name';
    useReportView.setState({ sort: column, order: ascending ? 'asc' : 'desc' });
  };
  const headerOf = (column: 'name' | (typeof FIGURES)[number]) =>
    t(column === 'name' ? `reports.by.${by}` : `reports.figures.${column}`);
  const cells = (figures: Figures) => columns.map((name) => <td key={name}>{figure(figures, name)}</td>);
  return (
    <section className="card">
      <header>
        <h2>{t('reports.breakdown')}</h2>
        <GroupingSwitch />
      </header>
      <div className="scroll-x">
        <table className="report-table" aria-label={t('reports.breakdown')}>
          <thead>
            <tr>
              {(['name', ...columns] as const).map((column) => (
                <SortHeader
                  key={column}
                  column={column}
                  order={{ column: sort, descending: order === 'desc' }}
                  onSort={sortBy}
                >
                  {headerOf(column)}
                </SortHeader>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.id ?? row.name}>
                <th scope="row">
                  {by === 'job' && row.id !== null ? (
                    <a href={routeHref('jobs', row.id)}>{row.name}</a>
                  ) : (
                    (by === 'customer' && row.id === STOCK_ROW ? t('reports.stock') : row.name) || (
                      <span className="muted">{t('reports.unnamed')}</span>
                    )
                  )}{' '}
                  {by === 'job' && <span className="muted">{row.id ?? t('reports.noJob')}</span>}
                </th>
                {cells(row)}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{t('reports.total')}</th>
              {cells(total)}
            </tr>
          </tfoot>
        </table>
      </div>
      {by === 'customer' && hasOrders && <p className="muted">{t('reports.printingOnly')}</p>}
      {rows.length < rowCount && (
        <p className="muted">
          {t('reports.truncated', { shown: number(rows.length), all: number(rowCount) })}
        </p>
      )}
    </section>
  );
}

function GroupingSwitch() {
  const { t } = useTranslator();
  const view = useReportView();
  // Only printers have a utilisation.
  const sort = view.sort === 'utilisation' ? 'printSeconds' : view.sort;
  return (
    <div className="segments" role="group" aria-label={t('reports.groupBy')}>
      {GROUPINGS.map((by) => (
        <button
          key={by}
          type="button"
          aria-pressed={by === view.by}
          onClick={() => useReportView.setState({ by, sort })}
        >
          {t(`reports.by.${by}`)}
        </button>
      ))}
    </div>
  );
}

import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide-react';
import { useCallback, useEffect, useRef } from 'react';
import { VirtualList } from '../../../components/virtual-list.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { updateSelection, sortBy, useSpoolList } from '../spool-list-store.ts';
import { selectRange, toggleRow, withAll, withoutAll } from '../../../lib/selection.ts';
import { COLUMNS, unusedColumns } from '../spool-list-selectors.ts';
import type { Column, SpoolEntry, SpoolOrder } from '../spool-list-selectors.ts';
import { ListRow } from './list-row.tsx';
import type { SelectHandler } from './list-row.tsx';

type SpoolTableProps = Readonly<{
  entries: readonly SpoolEntry[];
  /** The ids of `entries`. */
  shown: readonly string[];
  order: SpoolOrder;
}>;

export function SpoolTable({ entries, shown, order }: SpoolTableProps) {
  const { t } = useTranslator();
  const unused = useReplica(({ tables }) => unusedColumns(tables.spools).join(' '));
  const latest = useRef(shown);
  useEffect(() => {
    latest.current = shown;
  }, [shown]);
  // A stable callback, so rows do not re-render when the list changes.
  const choose: SelectHandler = useCallback((id, range) => {
    updateSelection((selection) =>
      range ? selectRange(selection, id, latest.current) : toggleRow(selection, id),
    );
  }, []);
  return (
    <table
      role="table"
      className="spool-table"
      aria-label={t('filament.list.name')}
      aria-rowcount={entries.length + 1}
      data-unused={unused}
    >
      <thead role="rowgroup">
        <tr role="row">
          <th
            role="columnheader"
            scope="col"
            className="list-check"
            data-label={t('filament.list.selectAll')}
          >
            <SelectAll shown={shown} />
          </th>
          {COLUMNS.map((column) => (
            <ColumnHeader key={column} column={column} order={order} />
          ))}
          <th role="columnheader" scope="col">
            <span className="sr-only">{t('filament.spool.actions')}</span>
          </th>
        </tr>
      </thead>
      <VirtualList
        as="tbody"
        onKeyDown={handleArrowKeys}
        items={entries}
        getKey={spoolId}
        rowHeight={ROW_HEIGHT}
      >
        {({ spool, filament }, position) => (
          <ListRow spool={spool} filament={filament} choose={choose} {...position} />
        )}
      </VirtualList>
    </table>
  );
}

const ROW_HEIGHT = 46;

const spoolId = ({ spool }: SpoolEntry) => spool.id;

/** Arrow keys move between checkboxes; Shift extends the selection. */
function handleArrowKeys(event: React.KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const box = event.target;
  if (!(box instanceof HTMLInputElement) || box.type !== 'checkbox') return;
  const row = box.closest('tr');
  const next = event.key === 'ArrowDown' ? row?.nextElementSibling : row?.previousElementSibling;
  const other = next?.querySelector<HTMLInputElement>('input[type="checkbox"]');
  event.preventDefault();
  if (!other) return;
  other.focus();
  other.closest('tr')?.scrollIntoView({ block: 'nearest' });
  if (event.shiftKey && other.checked !== box.checked) other.click();
}

function SelectAll({ shown }: Readonly<{ shown: readonly string[] }>) {
  const { t } = useTranslator();
  const ids = useSpoolList(({ selection }) => selection.ids);
  const box = useRef<HTMLInputElement>(null);
  const selectedCount = shown.reduce((count, id) => count + (ids.has(id) ? 1 : 0), 0);
  const every = selectedCount === shown.length;
  const some = selectedCount > 0 && !every;
  useEffect(() => {
    if (box.current) box.current.indeterminate = some;
  }, [some]);
  return (
    <input
      ref={box}
      type="checkbox"
      aria-label={t('filament.list.selectAll')}
      title={t('filament.list.selectAll')}
      checked={every}
      onChange={() => updateSelection((selection) => (every ? withoutAll : withAll)(selection, shown))}
    />
  );
}

function ColumnHeader({ column, order }: Readonly<{ column: Column; order: SpoolOrder }>) {
  const { t } = useTranslator();
  const sorted = order.column === column;
  const Arrow = !sorted ? ChevronsUpDown : order.descending ? ArrowDown : ArrowUp;
  return (
    <th
      role="columnheader"
      scope="col"
      className={`list-${column}`}
      aria-sort={sorted ? (order.descending ? 'descending' : 'ascending') : 'none'}
    >
      <button type="button" className="sort" onClick={() => sortBy(column)}>
        {t(`filament.list.columns.${column}`)}
        <Arrow aria-hidden size={13} />
      </button>
    </th>
  );
}

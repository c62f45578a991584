import { useCallback, useEffect, useRef } from 'react';
import { VirtualList } from '../../../components/virtual-list.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { updateSelection, sortBy, useSpoolList } from '../spool-list-store.ts';
import { selectRange, toggleRow } from '../../../lib/selection.ts';
import { COLUMNS, unusedColumns } from '../spool-list-selectors.ts';
import type { SpoolEntry, SpoolOrder } from '../spool-list-selectors.ts';
import { ListRow } from './list-row.tsx';
import type { SelectHandler } from './list-row.tsx';
import { handleArrowKeys, SelectAll, SortHeader } from '../../../components/table-controls.tsx';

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
            <SelectAllSpools shown={shown} />
          </th>
          {COLUMNS.map((column) => (
            <SortHeader key={column} column={column} order={order} onSort={sortBy}>
              {t(`filament.list.columns.${column}`)}
            </SortHeader>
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

function SelectAllSpools({ shown }: Readonly<{ shown: readonly string[] }>) {
  const { t } = useTranslator();
  const ids = useSpoolList(({ selection }) => selection.ids);
  return (
    <SelectAll label={t('filament.list.selectAll')} shown={shown} selected={ids} update={updateSelection} />
  );
}

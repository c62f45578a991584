/** A table that is declared as a list of columns. Roles are explicit because its rows are laid out as grids. */
import {
  type ComponentProps,
  type ComponentType,
  memo,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import type { Translator } from '#shared/i18n/translator.ts';
import { type Selection, selectRange, toggleRow } from '../lib/selection.ts';
import type { SortOrder } from '../lib/sorting.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { InlineNotice } from './inline-notice.tsx';
import { handleArrowKeys, SelectAll, SelectRow, SortHeader } from './table-controls.tsx';
import { type RowPosition, VirtualList } from './virtual-list.tsx';

export type Column<Row, SortKey = never> = Readonly<{
  /** Names the column's grid area. Its header and cells have the class `column-ID`. */
  id: string;
  label: string;
  /** A grid track, such as `6rem` or `2fr`. It must not depend on the content, because each row is its own grid. */
  width: string;
  /** Replaces `width` once the table is tight, which is shortly before its rows are stacked. */
  tightWidth?: string;
  /** Must not call hooks. For live data, return a component. */
  cell: (row: Row) => ReactNode;
  /** What a click on the header passes to `onSort`. */
  sortKey?: SortKey;
  /** A `medium` column is dropped from stacked rows, and a `low` one as soon as the table gets tight. */
  priority?: 'medium' | 'low';
  align?: 'end';
  /** Whether the cell names its row for screen readers. */
  isRowHeader?: boolean;
  /** `hidden` leaves the label to screen readers. `repeated` also shows it in the cells of stacked rows. */
  labelStyle?: 'hidden' | 'repeated';
}>;

/** The last column, with room for this many icon buttons. */
export function actionsColumn<Row>(
  { t }: Translator,
  buttons: number,
  cell: (row: Row) => ReactNode,
): Column<Row> {
  const width = `calc(${buttons} * var(--icon-button))`;
  return { id: 'actions', label: t('filament.spool.actions'), labelStyle: 'hidden', width, cell };
}

/** What a `rowComponent` receives. It must pass everything but `row` on to its `tr`. */
export type RowProps<Row> = ComponentProps<'tr'> & Readonly<{ row: Row }>;

type TableSelection = Readonly<{
  ids: ReadonlySet<string>;
  /** Should be a stable function: a new one re-renders every row. */
  update: (change: (selection: Selection) => Selection) => void;
  /** The name of the checkbox in the header. */
  allLabel: string;
}>;

type DataTableProps<Row, SortKey> = Readonly<{
  label: string;
  className: string;
  /** In display order. The caller sorts them. */
  rows: readonly Row[];
  /** Should be memoised: a cell re-renders when its column or its row is a new object. */
  columns: readonly Column<Row, SortKey>[];
  /** Returns the id of a row's record. Should be a stable function. */
  getKey: (row: Row) => string;
  /** The kind of record. A failed action's error appears below the row whose scope is `SUBJECT:KEY`. */
  subject: string;
  rowLabel: (row: Row) => string;
  /** A row's estimated height, in pixels. */
  rowHeight: number;
  /** Replaces the plain `tr`, to add handlers or attributes. */
  rowComponent?: ComponentType<RowProps<Row>>;
  /** The table's width in rem up to which its rows are stacked: each takes several lines. */
  stackAt: number;
  /** The `grid-template` of a stacked row, with column ids as areas. Without one, the cells wrap like words. */
  stackedGrid?: string;
  /** Headings, by the key of the row that each stands above. They only repeat what their rows say. */
  headings?: ReadonlyMap<string, ReactNode> | undefined;
  /** Without an order, the headers do not sort. With a null column, none is marked as sorted. */
  order?: SortOrder<SortKey | null>;
  onSort?: (key: SortKey) => void;
  /** Adds a column of checkboxes. */
  selection?: TableSelection & Readonly<{ rowLabel: (row: Row) => string }>;
}>;

export function DataTable<Row, SortKey extends string>(props: DataTableProps<Row, SortKey>) {
  const { label, rows, columns, getKey, stackedGrid, order, onSort, selection } = props;
  const { t } = useTranslator();
  const keys = useMemo(() => rows.map(getKey), [rows, getKey]);
  const toggle = useToggle(keys, selection?.update);
  const tracks: readonly Track[] = selection ? [{ id: 'select', width: 'auto' }, ...columns] : columns;
  const tightTracks = tracks
    .filter(({ priority }) => priority !== 'low')
    .map(({ id, width, tightWidth }) => ({ id, width: tightWidth ?? width }));
  const style = {
    fontSize: `${props.stackAt}rem`,
    '--wide': gridTemplate(tracks),
    '--tight': gridTemplate(tightTracks),
    '--stacked': stackedGrid,
  };
  return (
    <div className={`card data-table ${props.className}`} style={style} data-wraps={!stackedGrid}>
      <table role="table" aria-label={label} aria-rowcount={rows.length + 1}>
        <thead role="rowgroup">
          <tr role="row">
            {selection && (
              <th role="columnheader" scope="col" className="column-select">
                <SelectAll
                  label={selection.allLabel}
                  shown={keys}
                  selected={selection.ids}
                  update={selection.update}
                />
              </th>
            )}
            {columns.map((column) =>
              order && onSort && column.sortKey ? (
                <SortHeader
                  key={column.id}
                  column={column.sortKey}
                  order={order}
                  onSort={onSort}
                  {...layoutOf(column)}
                >
                  {column.label}
                </SortHeader>
              ) : (
                <th key={column.id} role="columnheader" scope="col" {...layoutOf(column)}>
                  <span className={column.labelStyle === 'hidden' ? 'sr-only' : undefined}>
                    {column.label}
                  </span>
                </th>
              ),
            )}
            <th role="columnheader" scope="col" className="sr-only">
              {t('jobs.columns.message')}
            </th>
          </tr>
        </thead>
        <VirtualList
          as="tbody"
          items={rows}
          getKey={getKey}
          rowHeight={props.rowHeight}
          onKeyDown={handleArrowKeys}
        >
          {(row, position) => (
            <>
              {props.headings?.has(getKey(row)) && (
                <tr aria-hidden data-heading className="group-row">
                  <td>{props.headings.get(getKey(row))}</td>
                </tr>
              )}
              <MemoRow
                row={row}
                id={getKey(row)}
                subject={props.subject}
                label={props.rowLabel(row)}
                columns={columns}
                component={props.rowComponent}
                checkboxLabel={selection?.rowLabel(row)}
                selected={selection?.ids.has(getKey(row)) ?? false}
                onToggle={toggle}
                {...position}
              />
            </>
          )}
        </VirtualList>
      </table>
    </div>
  );
}

type Track = Pick<Column<never>, 'id' | 'width' | 'tightWidth' | 'priority' | 'align'>;

const gridTemplate = (tracks: readonly Track[]) =>
  `'${tracks.map(({ id }) => id).join(' ')}' / ${tracks.map(({ width }) => width).join(' ')}`;

/** The attributes that place a column's header and cells. */
const layoutOf = ({ id, priority, align }: Track) => ({
  className: `column-${id}`,
  style: { gridArea: id },
  'data-priority': priority,
  'data-align': align,
});

/** Returns a handler for the rows' checkboxes. It is stable, so that rows do not re-render when the list changes. */
function useToggle(keys: readonly string[], update: TableSelection['update'] | undefined) {
  const latest = useRef(keys);
  useEffect(() => {
    latest.current = keys;
  }, [keys]);
  return useCallback(
    (id: string, range: boolean) =>
      update?.((selection) =>
        range ? selectRange(selection, id, latest.current) : toggleRow(selection, id),
      ),
    [update],
  );
}

type TableRowProps<Row> = RowPosition &
  Readonly<{
    row: Row;
    id: string;
    subject: string;
    label: string;
    columns: readonly Column<Row, string>[];
    component: ComponentType<RowProps<Row>> | undefined;
    checkboxLabel: string | undefined;
    selected: boolean;
    onToggle: (id: string, range: boolean) => void;
  }>;

function TableRow<Row>({
  row,
  id,
  subject,
  label,
  columns,
  component: Component = PlainRow,
  checkboxLabel,
  selected,
  onToggle,
  ...position
}: TableRowProps<Row>) {
  return (
    <Component {...position} row={row} role="row" aria-label={label} data-selected={selected}>
      {checkboxLabel && (
        <td role="cell" className="column-select">
          <SelectRow label={checkboxLabel} checked={selected} onToggle={(range) => onToggle(id, range)} />
        </td>
      )}
      {columns.map((column) => (
        <MemoCell key={column.id} column={column} row={row} />
      ))}
      <td role="cell" className="column-notice">
        <InlineNotice scope={`${subject}:${id}`} />
      </td>
    </Component>
  );
}

function PlainRow({ row: _row, ...attributes }: RowProps<unknown>) {
  return <tr {...attributes} />;
}

function Cell<Row>({ column, row }: Readonly<{ column: Column<Row, string>; row: Row }>) {
  const { isRowHeader, label, labelStyle, cell } = column;
  return isRowHeader ? (
    <th role="rowheader" scope="row" {...layoutOf(column)}>
      {cell(row)}
    </th>
  ) : (
    <td role="cell" data-label={labelStyle === 'repeated' ? label : undefined} {...layoutOf(column)}>
      {cell(row)}
    </td>
  );
}

// The casts restore the type parameter, which `memo` drops.
const MemoRow = memo(TableRow) as typeof TableRow;
const MemoCell = memo(Cell) as typeof Cell;

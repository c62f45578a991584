import { Folder } from 'lucide-react';
import { useMemo } from 'react';
import type { Translator } from '#shared/i18n/translator.ts';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { FileName } from '../../components/file-name.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { setFilter } from '../filters-store.ts';
import { PartMenu, QueueButton } from './file-actions.tsx';
import { updateSelection, useFileSelection } from './library-store.ts';
import { Filament, MissingCopy, Models, type RowProps, Submitter, Tags } from './part-card.tsx';
import { partHref } from './parts.ts';
import type { FileColumn, FileOrder, PartRow } from './selectors.ts';
import { PartThumbnail } from './thumbnail.tsx';

const STACKED_GRID = `
  'select name name actions'
  'select printer printer actions' / auto minmax(0, 1fr) auto auto`;

type PartTableProps = Readonly<{ rows: readonly PartRow[]; order: FileOrder; showsFolders: boolean }>;

/** One line per part. */
export function PartTable({ rows, order, showsFolders }: PartTableProps) {
  const translator = useTranslator();
  const { t } = translator;
  const ids = useFileSelection((selection) => selection.ids);
  const columns = useMemo(() => partColumns(translator, showsFolders), [translator, showsFolders]);
  const sortBy = (column: FileColumn) =>
    setFilter('files', {
      order: { column, descending: column === order.column ? !order.descending : column === 'added' },
    });
  return (
    <DataTable
      label={t('shell.screens.files')}
      className="file-table"
      subject="part"
      rows={rows}
      columns={columns}
      getKey={idOf}
      rowLabel={({ name }) => name}
      rowHeight={48}
      stackAt={44}
      stackedGrid={STACKED_GRID}
      order={order}
      onSort={sortBy}
      selection={{
        ids,
        update: updateSelection,
        allLabel: t('files.bulk.selectAll'),
        rowLabel: ({ name }) => t('files.bulk.select', { name }),
      }}
    />
  );
}

function partColumns(translator: Translator, showsFolder: boolean): Column<PartRow, FileColumn>[] {
  const { t, day, duration } = translator;
  const header = (id: FileColumn) => ({ id, sortKey: id, label: t(`files.columns.${id}`) });
  return [
    {
      ...header('name'),
      width: '1.9fr',
      isRowHeader: true,
      cell: (row) => <Name row={row} showsFolder={showsFolder} />,
    },
    { ...header('printer'), width: '1fr', cell: (row) => <Models {...row} /> },
    { ...header('filament'), width: '9.2rem', priority: 'medium', cell: (row) => <Filament row={row} /> },
    {
      ...header('time'),
      width: '6.4rem',
      priority: 'medium',
      cell: ({ plates: [first] }) =>
        first?.plate.estimateSeconds && duration(first.plate.estimateSeconds * 1_000),
    },
    {
      ...header('added'),
      width: '7.4rem',
      priority: 'low',
      cell: ({ addedAt }) => <span className="muted">{day(addedAt)}</span>,
    },
    actionsColumn(translator, 2, (row) => (
      <>
        <QueueButton row={row} kind="quiet" />
        <PartMenu row={row} />
      </>
    )),
  ];
}

function Name({ row, showsFolder }: RowProps & Readonly<{ showsFolder: boolean }>) {
  const { id, name, folders, tags } = row;
  const folder = folders.filter(Boolean).join(', ');
  return (
    <div className="file-line">
      <PartThumbnail part={id} />
      <a href={partHref(id)} aria-label={name}>
        <FileName file={name} />
      </a>
      <Submitter row={row} />
      <MissingCopy row={row} />
      {showsFolder && folder !== '' && (
        <span className="muted wrap file-folder" title={folder}>
          <Folder aria-hidden size={13} /> {folder}
        </span>
      )}
      <Tags tags={tags} />
    </div>
  );
}

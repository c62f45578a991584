import { Folder, TriangleAlert } from 'lucide-react';
import { useMemo } from 'react';
import type { LibraryFile } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { MiddleCut } from '../../components/middle-cut.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { setFilter } from '../filters-store.ts';
import { FileMenu, QueueButton } from './file-actions.tsx';
import { Tags } from './file-card.tsx';
import { updateSelection, useFileSelection } from './library-store.ts';
import { describeHolders, type FileColumn, type FileOrder, summarisePlates } from './selectors.ts';
import { Thumbnail } from './thumbnail.tsx';

const STACKED_GRID = `
  'select name name actions'
  'select filament time actions' / auto 1fr auto auto`;

type FileTableProps = Readonly<{ files: readonly LibraryFile[]; order: FileOrder; showsFolders: boolean }>;

/** One line per file. */
export function FileTable({ files, order, showsFolders }: FileTableProps) {
  const translator = useTranslator();
  const { t } = translator;
  const ids = useFileSelection((selection) => selection.ids);
  const columns = useMemo(() => fileColumns(translator, showsFolders), [translator, showsFolders]);
  const sortBy = (column: FileColumn) =>
    setFilter('files', {
      order: { column, descending: column === order.column ? !order.descending : column === 'added' },
    });
  return (
    <DataTable
      label={t('shell.screens.files')}
      className="file-table"
      subject="file"
      rows={files}
      columns={columns}
      getKey={idOf}
      rowLabel={({ name }) => t('files.card', { name })}
      rowHeight={36}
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

function fileColumns(translator: Translator, showsFolder: boolean): Column<LibraryFile, FileColumn>[] {
  const { t, day, duration, millimetres } = translator;
  const header = (id: FileColumn) => ({ id, sortKey: id, label: t(`files.columns.${id}`) });
  return [
    {
      ...header('name'),
      width: '1fr',
      isRowHeader: true,
      cell: (file) => <Name file={file} showsFolder={showsFolder} />,
    },
    {
      ...header('printer'),
      width: 'var(--detail)',
      priority: 'low',
      cell({ printerModel, nozzleUm }) {
        const printer = joinFacts(printerModel, nozzleUm !== null && millimetres(nozzleUm));
        return (
          <p className="muted truncate" title={printer}>
            {printer}
          </p>
        );
      },
    },
    { ...header('filament'), width: 'var(--detail)', cell: (file) => <Filament file={file} /> },
    {
      ...header('time'),
      width: '6.4rem',
      cell({ plates }) {
        const { estimateSeconds } = summarisePlates(plates);
        return estimateSeconds !== null && duration(estimateSeconds * 1_000);
      },
    },
    {
      ...header('added'),
      width: '6.8rem',
      priority: 'medium',
      cell: ({ createdAt }) => <span className="muted">{day(createdAt)}</span>,
    },
    actionsColumn(translator, 2, (file) => (
      <>
        <QueueButton file={file} kind="quiet" />
        <FileMenu file={file} />
      </>
    )),
  ];
}

type FileProps = Readonly<{ file: LibraryFile }>;

function Name({ file, showsFolder }: FileProps & Readonly<{ showsFolder: boolean }>) {
  const { t } = useTranslator();
  const { id, name, folder, plates, tags } = file;
  return (
    <div className="file-line">
      <Thumbnail file={file} />
      <a href={routeHref('files', id)} aria-label={name}>
        <MiddleCut text={name} />
      </a>
      <MissingCopy file={file} />
      {plates.length > 1 && (
        <span className="muted nowrap">{t('files.plateCount', { number: plates.length })}</span>
      )}
      {showsFolder && folder !== '' && (
        <span className="muted truncate file-folder" title={folder}>
          <Folder aria-hidden size={13} /> {folder}
        </span>
      )}
      <Tags tags={tags} />
    </div>
  );
}

function Filament({ file }: FileProps) {
  const { t, roundedWeight } = useTranslator();
  const { weightMg, materials, colours } = summarisePlates(file.plates);
  const [colour = null, ...moreColours] = colours;
  const text = joinFacts(
    materials.length > 0 ? materials.join(', ') : t('files.unknownMaterial'),
    weightMg !== null && roundedWeight(weightMg),
  );
  return (
    <span className="product" title={text}>
      <Swatch hex={colour} more={moreColours} />
      <span className="truncate">{text}</span>
    </span>
  );
}

/** Marks a file with fewer copies than it could have. */
function MissingCopy({ file }: FileProps) {
  const translator = useTranslator();
  const warning = useReplica(({ health }) => {
    if (health === null || health.members.every(({ id }) => file.holders.includes(id))) return null;
    const { text, isRedundant } = describeHolders(translator, file.holders, health.members);
    return isRedundant ? null : text;
  });
  if (warning === null) return null;
  return (
    <span role="img" className="file-holders" data-redundant={false} aria-label={warning} title={warning}>
      <TriangleAlert aria-hidden size={13} />
    </span>
  );
}

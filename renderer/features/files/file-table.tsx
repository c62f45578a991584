import { Folder, TriangleAlert } from 'lucide-react';
import { memo, useCallback, useEffect, useRef } from 'react';
import type { LibraryFile } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { MiddleCut } from '../../components/middle-cut.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { handleArrowKeys, SelectAll, SelectRow, SortHeader } from '../../components/table-controls.tsx';
import { idOf, type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { selectRange, toggleRow } from '../../lib/selection.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { setFilter } from '../filters-store.ts';
import { FileMenu, QueueButton } from './file-actions.tsx';
import { Tags } from './file-card.tsx';
import { updateSelection, useFileSelection } from './library-store.ts';
import {
  describeHolders,
  FILE_COLUMNS,
  type FileColumn,
  type FileOrder,
  summarisePlates,
} from './selectors.ts';
import { Thumbnail } from './thumbnail.tsx';

const ROW_HEIGHT = 36;

type FileTableProps = Readonly<{ files: readonly LibraryFile[]; order: FileOrder; showsFolders: boolean }>;

/** One line per file. */
export function FileTable({ files, order, showsFolders }: FileTableProps) {
  const { t } = useTranslator();
  const selected = useFileSelection(({ ids }) => ids);
  const latest = useRef(files);
  useEffect(() => {
    latest.current = files;
  }, [files]);
  // A stable callback, so rows do not re-render when the list changes.
  const choose = useCallback((id: string, range: boolean) => {
    updateSelection((selection) =>
      range ? selectRange(selection, id, latest.current.map(idOf)) : toggleRow(selection, id),
    );
  }, []);
  const sortBy = (column: FileColumn) =>
    setFilter('files', {
      order: { column, descending: column === order.column ? !order.descending : column === 'added' },
    });
  return (
    <table
      role="table"
      className="file-table"
      aria-label={t('shell.screens.files')}
      aria-rowcount={files.length + 1}
    >
      <thead role="rowgroup">
        <tr role="row">
          <th role="columnheader" scope="col" className="list-check">
            <label>
              <SelectAll
                label={t('files.bulk.selectAll')}
                shown={files.map(idOf)}
                selected={selected}
                update={updateSelection}
              />
            </label>
          </th>
          {FILE_COLUMNS.map((column) => (
            <SortHeader key={column} column={column} order={order} onSort={sortBy}>
              {t(`files.columns.${column}`)}
            </SortHeader>
          ))}
          <th role="columnheader" scope="col" className="row-actions">
            <span className="sr-only">{t('filament.spool.actions')}</span>
          </th>
        </tr>
      </thead>
      <VirtualList as="tbody" onKeyDown={handleArrowKeys} items={files} getKey={idOf} rowHeight={ROW_HEIGHT}>
        {(file, position) => (
          <FileRow
            file={file}
            selected={selected.has(file.id)}
            showsFolder={showsFolders}
            choose={choose}
            {...position}
          />
        )}
      </VirtualList>
    </table>
  );
}

type FileRowProps = RowPosition &
  Readonly<{
    file: LibraryFile;
    selected: boolean;
    showsFolder: boolean;
    choose: (id: string, range: boolean) => void;
  }>;

const FileRow = memo(function FileRow({ file, selected, showsFolder, choose, ...position }: FileRowProps) {
  const { t, day, duration, millimetres, roundedWeight } = useTranslator();
  const { id, name, folder, plates, printerModel, nozzleUm, tags } = file;
  const { estimateSeconds, weightMg, materials, colours } = summarisePlates(plates);
  const [colour = null, ...moreColours] = colours;
  const printer = joinFacts(printerModel, nozzleUm !== null && millimetres(nozzleUm));
  const filament = joinFacts(
    materials.length > 0 ? materials.join(', ') : t('files.unknownMaterial'),
    weightMg !== null && roundedWeight(weightMg),
  );
  return (
    <tr {...position} role="row" aria-label={t('files.card', { name })} data-selected={selected}>
      <td role="cell" className="list-check">
        <label>
          <SelectRow
            label={t('files.bulk.select', { name })}
            checked={selected}
            onToggle={(range) => choose(id, range)}
          />
        </label>
      </td>
      <th role="rowheader" scope="row" className="list-name">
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
        <InlineNotice scope={`file:${id}`} />
      </th>
      <td role="cell" className="list-printer truncate" title={printer}>
        {printer}
      </td>
      <td role="cell" className="list-filament" title={filament}>
        <span className="product">
          <Swatch hex={colour} more={moreColours} />
          <span className="truncate">{filament}</span>
        </span>
      </td>
      <td role="cell" className="list-time">
        {estimateSeconds !== null && duration(estimateSeconds * 1_000)}
      </td>
      <td role="cell" className="list-added">
        {day(file.createdAt)}
      </td>
      <td role="cell" className="row-actions">
        <QueueButton file={file} kind="quiet" />
        <FileMenu file={file} />
      </td>
    </tr>
  );
});

/** Marks a file with fewer copies than it could have. */
function MissingCopy({ file }: Readonly<{ file: LibraryFile }>) {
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

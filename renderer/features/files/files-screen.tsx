import { FileBox, LayoutGrid, Pencil, Rows3, SearchX } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useIncrementalRender } from '../../components/use-incremental-render.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { FolderList } from './folders.tsx';
import { FILE_VIEWS, useFileView } from './library-store.ts';
import { PartCard } from './part-card.tsx';
import { PartPage } from './part-page.tsx';
import { PartTable } from './part-table.tsx';
import { useLibrary } from './parts.ts';
import { SelectionBar } from './selection-bar.tsx';
import { findParts, foldersOf, openFolder, type PartRow, rowsOf, tagsOf } from './selectors.ts';
import { Suggestions } from './suggestions.tsx';
import { PickFilesButton } from './uploads/file-picker.tsx';

/** The library, or one part's page. */
export function FilesScreen() {
  const { t } = useTranslator();
  const { item } = useRoute();
  const library = useLibrary();
  if (item !== null) return <PartPage key={item} />;
  const rows = rowsOf(library);
  if (rows.length > 0) return <Library rows={rows} files={library.files} />;
  return (
    <>
      <ScreenHeader title={t('shell.screens.files')} summary={t('files.none')} />
      <EmptyState
        icon={<FileBox size={32} />}
        title={t('files.empty.title')}
        action={<PickFilesButton target="library" />}
      >
        {t('files.empty.text')}
      </EmptyState>
    </>
  );
}

const VIEW_ICONS = { list: Rows3, pictures: LayoutGrid };

function Library({ rows, files }: Readonly<{ rows: readonly PartRow[]; files: Shop['files'] }>) {
  const { t, fileSize } = useTranslator();
  const filter = useFilters((filters) => filters.files);
  const { order } = filter;
  const search = useDeferredValue(filter.search);
  const tags = tagsOf(files);
  // The selected tag may have been removed from its last file.
  const tag = filter.tag !== null && tags.includes(filter.tag) ? filter.tag : null;
  const folder = openFolder(files, filter.folder);
  const { view } = useFileView();
  const found = useMemo(
    () => findParts(rows, { search, folder, tag, order }),
    [rows, search, folder, tag, order],
  );
  const size = fileSize(sumBy(distinct(found.flatMap((row) => row.files)), 'sizeBytes'));
  return (
    <>
      <ScreenHeader
        title={t('shell.screens.files')}
        summary={t('files.summary', { count: found.length, size })}
      >
        <SearchBox
          label={t('files.search')}
          value={filter.search}
          onChange={(typed) => setFilter('files', { search: typed })}
        />
        <PickFilesButton target="library" />
      </ScreenHeader>
      <Suggestions />
      <div className="file-toolbar">
        <div role="group" className="segments" aria-label={t('filament.views.label')}>
          {FILE_VIEWS.map((choice) => {
            const Icon = VIEW_ICONS[choice];
            return (
              <button
                key={choice}
                type="button"
                aria-pressed={choice === view}
                onClick={() => useFileView.setState({ view: choice })}
              >
                <Icon size={15} />
                {t(`files.views.${choice}`)}
              </button>
            );
          })}
        </div>
        {tags.length > 0 && (
          <select
            aria-label={t('files.tag')}
            value={tag ?? ''}
            onChange={({ target: { value } }) => setFilter('files', { tag: value === '' ? null : value })}
          >
            <option value="">{t('files.allTags')}</option>
            {tags.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        )}
        {folder !== null && folder !== '' && (
          <Allowed needs="file.edit">
            <button
              type="button"
              className="button quiet"
              onClick={() =>
                openDialog({
                  form: 'files.move',
                  ids: foldersOf(files).get(folder)?.map(idOf) ?? [],
                  rename: folder,
                })
              }
            >
              <Pencil size={15} />
              {t('files.folders.rename')}
            </button>
          </Allowed>
        )}
      </div>
      <div className="file-library">
        <FolderList rows={rows} files={files} open={folder} />
        <div className="file-results">
          {found.length === 0 ? (
            <EmptyState
              icon={<SearchX size={32} />}
              title={t('files.notFound.title')}
              action={
                (folder !== null || tag !== null) && (
                  <button
                    type="button"
                    className="button"
                    onClick={() => setFilter('files', { folder: null, tag: null })}
                  >
                    {t('files.notFound.everywhere')}
                  </button>
                )
              }
            >
              {search !== '' && t('files.notFound.text', { search })}
            </EmptyState>
          ) : view === 'list' ? (
            <>
              <PartTable rows={found} order={order} showsFolders={folder === null} />
              <SelectionBar shown={found} />
            </>
          ) : (
            // A new filter starts again with a few cards, however far the last one was scrolled.
            <PartGrid key={JSON.stringify([search, folder, tag, order])} rows={found} />
          )}
        </div>
      </div>
    </>
  );
}

const CARDS_PER_STEP = 30;

function PartGrid({ rows }: Readonly<{ rows: readonly PartRow[] }>) {
  const [count, sentinel] = useIncrementalRender(rows.length, CARDS_PER_STEP);
  return (
    <>
      <div className="file-grid">
        {rows.slice(0, count).map((row) => (
          <PartCard key={row.id} row={row} />
        ))}
      </div>
      {sentinel}
    </>
  );
}

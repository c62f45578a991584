import { Folder } from 'lucide-react';
import type { Shop } from '#shared/domain/model.ts';
import { useScreen } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { foldersOf, openFolder, type PartRow } from './selectors.ts';

type FolderListProps = Readonly<{ rows: readonly PartRow[]; files: Shop['files']; open: string | null }>;

/** Renders nothing until a file is in a folder. */
export function FolderList({ rows, files, open }: FolderListProps) {
  const { t, number } = useTranslator();
  const folders = foldersOf(files);
  const named = [...folders.keys()].filter(Boolean);
  const countIn = (folder: string | null) =>
    rows.filter((row) => folder === null || row.folders.includes(folder)).length;
  if (named.length === 0) return null;
  const entry = (folder: string | null, label: string) => (
    <button
      key={folder}
      type="button"
      title={label}
      aria-pressed={folder === open}
      onClick={() => setFilter('files', { folder })}
    >
      {label === folder && <Folder size={15} />}
      <span className="wrap">{label}</span> <span className="segment-count">{number(countIn(folder))}</span>
    </button>
  );
  return (
    <div role="group" className="side-list file-folders" aria-label={t('files.folders.title')}>
      {entry(null, t('files.folders.all'))}
      {named.map((name) => entry(name, name))}
      {folders.has('') && entry('', t('files.folders.none'))}
    </div>
  );
}

/** The folder that new files go into: the one on screen, or an empty name for none. */
export function useUploadFolder(): string {
  const chosen = useFilters(({ files }) => files.folder);
  const open = useReplica(({ tables }) => (chosen === null ? null : openFolder(tables.files, chosen)));
  const allows = useAllows();
  return useScreen() === 'files' && allows('file.edit') ? (open ?? '') : '';
}

import { Folder } from 'lucide-react';
import type { Shop } from '#shared/domain/model.ts';
import { useScreen } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { foldersOf, openFolder } from './selectors.ts';

/** Renders nothing until a file is in a folder. */
export function FolderList({ files, open }: Readonly<{ files: Shop['files']; open: string | null }>) {
  const { t, number } = useTranslator();
  const folders = foldersOf(files);
  const named = [...folders].filter(([name]) => name !== '');
  const loose = folders.get('');
  if (named.length === 0) return null;
  const entry = (folder: string | null, label: string, count: number) => (
    <button
      key={folder}
      type="button"
      title={label}
      aria-pressed={folder === open}
      onClick={() => setFilter('files', { folder })}
    >
      {label === folder && <Folder size={15} />}
      <span className="truncate">{label}</span> <span className="segment-count">{number(count)}</span>
    </button>
  );
  return (
    <div role="group" className="side-list file-folders" aria-label={t('files.folders.title')}>
      {entry(null, t('files.page.back'), files.size)}
      {named.map(([name, { length }]) => entry(name, name, length))}
      {loose && entry('', t('files.folders.none'), loose.length)}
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

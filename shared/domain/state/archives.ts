import type { AttachedFile } from '../files/attachment-schema.ts';
import type { StoredFile } from '../files/schema.ts';
import {
  type ArchiveName,
  ARCHIVES,
  type Entities,
  hasArchive,
  type Part,
  type Shop,
  type State,
  type Table,
  type TableName,
} from '../model.ts';
import type { Id } from '../text.ts';

/** One value for each archive. */
export const createArchives = <T>(create: (name: ArchiveName) => T) =>
  Object.fromEntries(ARCHIVES.map((name) => [name, create(name)])) as Record<ArchiveName, T>;

/**
 * The tables for the personalised parts of archived orders, and for their files. No client receives them.
 * They are ordinary tables and not append-only archives, because a file's holders keep changing. A record is
 * either in its live table or here, never in both.
 */
export const ARCHIVE_TABLES = { parts: 'archivedParts', files: 'archivedFiles' } as const;

export const archiveTableOf = (table: TableName) =>
  table === 'parts' || table === 'files' ? ARCHIVE_TABLES[table] : undefined;

/** Live and archived parts. Together they hold all the lots on hand and all adjustments. */
export const allParts = ({ parts, archivedParts }: Shop): Part[] => [
  ...archivedParts.values(),
  ...parts.values(),
];

const asStored = (file: AttachedFile): StoredFile => ({ ...file, thumbnails: [], plates: [], mesh: null });

/** Every file whose contents the shop keeps. This builds a new map, so use `storedFile` to look up a few. */
export function allFiles({ files, archivedFiles, attachedFiles }: Shop): Table<StoredFile> {
  const all = new Map<Id, StoredFile>();
  for (const [id, file] of attachedFiles) all.set(id, asStored(file));
  for (const table of [archivedFiles, files]) for (const [id, file] of table) all.set(id, file);
  return all;
}

/** One of `allFiles`. */
export function storedFile(state: State, id: Id): StoredFile | undefined {
  const attached = state.attachedFiles.get(id);
  return liveOrArchived(state, 'files', id) ?? (attached && asStored(attached));
}

/** A record from its table, or else from that table's archive. */
export function liveOrArchived<T extends TableName>(state: State, table: T, id: Id) {
  const archiveTable = archiveTableOf(table);
  const archive = hasArchive(table) ? state.archive[table] : archiveTable && state[archiveTable];
  return (state[table].get(id) ?? archive?.get(id)) as Entities[T] | undefined;
}

import {
  type ArchiveName,
  ARCHIVES,
  type Entities,
  hasArchive,
  type State,
  type TableName,
} from '../model.ts';
import type { Id } from '../text.ts';

/** One value for each archive. */
export const createArchives = <T>(create: (name: ArchiveName) => T) =>
  Object.fromEntries(ARCHIVES.map((name) => [name, create(name)])) as Record<ArchiveName, T>;

/** A record from its table, or else from that table's archive. */
export const liveOrArchived = <T extends TableName>(state: State, table: T, id: Id) =>
  (state[table].get(id) ?? (hasArchive(table) ? state.archive[table].get(id) : undefined)) as
    Entities[T] | undefined;

/** A paged view of an archive: keeps the newest records up to date and loads older ones on demand. */
import { createStore, type StoreApi } from 'zustand';
import type { Page, PageOf } from '#shared/contract/protocol.ts';
import type { ArchiveName } from '#shared/domain/model.ts';
import type { ArchiveReader } from './archive-reader.ts';
import type { Replica } from '../replica/replica-store.ts';

export type ArchiveView<A extends ArchiveName> = Readonly<{
  /** Null until the first page has loaded. */
  loaded: Page<A> | null;
  /** Whether older records are loading. */
  loading: boolean;
  /** Whether the last read failed. */
  failed: boolean;
}>;

export type ArchiveHandle<A extends ArchiveName> = Readonly<{
  store: StoreApi<ArchiveView<A>>;
  /** Loads older pages until `isEnough` returns true; one page by default. */
  loadOlder: (isEnough?: (loaded: Page<A>) => boolean) => Promise<void>;
  /** Loads the newest page and refreshes it on every change, until the returned function is called. */
  watch: () => () => void;
}>;

/** Minimum interval between refreshes. */
const REFRESH_INTERVAL_MS = 400;
/** Maximum pages per load, however few records match. */
const MAX_PAGES_PER_LOAD = 50;

/**
 * Runs `read` now, and again after changes and reconnects, until the returned function is called.
 * @param read must not reject
 */
export function followChanges(
  replica: Pick<StoreApi<Replica>, 'subscribe'>,
  read: (isStopped: () => boolean) => Promise<void>,
  pauseMs = REFRESH_INTERVAL_MS,
): () => void {
  let stopped = false;
  let busy = false;
  let refreshQueued = false;
  const refresh = async () => {
    refreshQueued = busy;
    if (busy) return;
    busy = true;
    await read(() => stopped);
    setTimeout(() => {
      busy = false;
      if (refreshQueued && !stopped) void refresh();
    }, pauseMs);
  };
  const unsubscribe = replica.subscribe((next, before) => {
    if (next.index !== before.index || next.live !== before.live) void refresh();
  });
  void refresh();
  return () => {
    stopped = true;
    unsubscribe();
  };
}

export function openArchive<A extends ArchiveName>(
  reader: Pick<ArchiveReader, 'page'>,
  replica: Pick<StoreApi<Replica>, 'subscribe'>,
  archive: A,
  pauseMs = REFRESH_INTERVAL_MS,
): ArchiveHandle<A> {
  const store = createStore<ArchiveView<A>>(() => ({ loaded: null, loading: false, failed: false }));

  const refresh = async (isStopped: () => boolean) => {
    try {
      const newest = await reader.page(archive, null);
      if (!isStopped())
        store.setState(({ loaded }) => ({ loaded: withNewest(loaded, newest), failed: false }));
    } catch {
      // Retried on the next change or reconnect.
      if (!isStopped()) store.setState({ failed: true });
    }
  };

  /** Loads one older page. Returns whether loading can continue. */
  const readPage = async (): Promise<boolean> => {
    const { loaded } = store.getState();
    if (loaded === null || loaded.next === null) return false;
    try {
      const loadOlder = await reader.page(archive, loaded.next);
      const current = store.getState().loaded;
      // Discard the page if the list was reset in the meantime.
      const isSame = current?.next === loaded.next;
      store.setState({ ...(isSame && { loaded: withOlder(current, loadOlder) }), failed: false });
      return isSame;
    } catch {
      store.setState({ failed: true });
      return false;
    }
  };

  return {
    store,
    watch: () => followChanges(replica, refresh, pauseMs),
    async loadOlder(isEnough = () => true) {
      const { loaded, loading } = store.getState();
      if (loading || loaded === null || loaded.next === null) return;
      store.setState({ loading: true });
      for (let pages = 0; pages < MAX_PAGES_PER_LOAD && (await readPage()); pages += 1) {
        const current = store.getState().loaded;
        if (current === null || isEnough(current)) break;
      }
      store.setState({ loading: false });
    },
  };
}

/** Appends an older page. */
export function withOlder<R>(loaded: PageOf<R>, older: PageOf<R>): PageOf<R> {
  return { ...loaded, records: [...loaded.records, ...older.records], next: older.next };
}

/**
 * Prepends new records. Returns only the newest page if merging could leave a gap or the archive was
 * replaced.
 */
export function withNewest<R>(loaded: PageOf<R> | null, newest: PageOf<R>): PageOf<R> {
  const added = newest.length - (loaded?.length ?? 0);
  if (loaded === null || added < 0 || added >= newest.records.length) return newest;
  if (added === 0) return loaded;
  const records = [...newest.records.slice(0, added), ...loaded.records];
  return { records, next: loaded.next, length: newest.length };
}

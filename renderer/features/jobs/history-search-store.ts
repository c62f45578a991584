/**
 * Incremental search of archived records, newest first, with progress. One request is in flight at a time, so a
 * new query waits for at most one response. Stale results are never shown.
 */
import { createStore, type StoreApi } from 'zustand';
import type { PageOf } from '#shared/contract/protocol.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import type { Replica } from '../../store/replica/replica-store.ts';

type Row = Readonly<{ id: string }>;

export type HistorySource<Q, R> = Readonly<{
  /** Rejects with `RequestFailure`. */
  search: (query: Q, before: number | null, limit: number) => Promise<PageOf<R>>;
  /** Decides which of the earlier results are shown until those for a new query arrive. */
  matches: (record: R, query: Q) => boolean;
}>;

export type HistorySearchState<R = Row> = Readonly<{
  found: readonly R[];
  searching: boolean;
  /** Whether the last request failed. */
  failed: boolean;
  /** Records scanned so far and in total; null until the first response. */
  progress: Readonly<{ scanned: number; total: number }> | null;
}>;

export type HistorySearch<Q, R> = Readonly<{
  store: StoreApi<HistorySearchState<R>>;
  /** Starts a new search; null clears it. */
  setQuery: (query: Q | null) => void;
  /** Loads more results, or retries after a failure. */
  loadMore: () => void;
  /** Adds newly archived records and retries after a reconnect, until the returned function is called. */
  watch: () => () => void;
}>;

const PAGE_SIZE = 50;
/** Minimum interval between checks for newly archived records. */
const REFRESH_INTERVAL_MS = 2_000;

const EMPTY: HistorySearchState<never> = { found: [], searching: false, failed: false, progress: null };

export function createHistorySearch<Q, R extends Row>(
  { search, matches }: HistorySource<Q, R>,
  replica: Pick<StoreApi<Replica>, 'subscribe'>,
  pauseMs = REFRESH_INTERVAL_MS,
): HistorySearch<Q, R> {
  const store = createStore<HistorySearchState<R>>(() => EMPTY);
  let query: Q | null = null;
  /** The cursor; null starts at the newest record. */
  let next: number | null = null;
  let targetCount = PAGE_SIZE;
  let fetching = false;

  const fetchResults = async () => {
    if (fetching) return;
    fetching = true;
    while (query !== null && store.getState().searching) {
      const sentQuery = query;
      const isFirst = store.getState().progress === null;
      const limit = isFirst ? PAGE_SIZE : Math.max(1, targetCount - store.getState().found.length);
      try {
        const response = await search(sentQuery, next, limit);
        if (query !== sentQuery) continue;
        // A refresh may already have added some of these records.
        const found = newestVersions([...(isFirst ? [] : store.getState().found), ...response.records]);
        next = response.next;
        const progress = { scanned: response.length - (next ?? 0), total: response.length };
        store.setState({
          found,
          progress,
          searching: next !== null && found.length < targetCount,
          failed: false,
        });
      } catch {
        if (query === sentQuery) store.setState({ searching: false, failed: true });
      }
    }
    fetching = false;
  };

  const loadMore = () => {
    const { searching, found, progress } = store.getState();
    if (query === null || searching || (progress !== null && next === null)) return;
    if (progress !== null && found.length >= targetCount) targetCount = found.length + PAGE_SIZE;
    store.setState({ searching: true, failed: false });
    void fetchResults();
  };

  return {
    store,
    setQuery(newQuery) {
      if (isSameValue(query, newQuery)) return;
      query = newQuery;
      next = null;
      targetCount = PAGE_SIZE;
      if (newQuery === null) store.setState(EMPTY);
      else {
        const found = store.getState().found.filter((record) => matches(record, newQuery));
        store.setState({ ...EMPTY, searching: true, found });
      }
      void fetchResults();
    },
    loadMore,
    watch() {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const refresh = async () => {
        timer = undefined;
        const sentQuery = query;
        if (sentQuery === null || store.getState().progress === null) return;
        try {
          const { records } = await search(sentQuery, null, PAGE_SIZE);
          if (query === sentQuery)
            store.setState(({ found }) => ({ found: newestVersions([...records, ...found]) }));
        } catch {
          // Retried on the next change.
        }
      };
      const unsubscribe = replica.subscribe((now, before) => {
        if (now.live && !before.live && store.getState().failed) loadMore();
        if (now.index !== before.index && query !== null) timer ??= setTimeout(() => void refresh(), pauseMs);
      });
      return () => {
        clearTimeout(timer);
        unsubscribe();
        query = null;
      };
    },
  };
}

/** Expects the newer version of a record to come first. */
const newestVersions = <R extends Row>(records: readonly R[]) => distinctBy(records, ({ id }) => id);

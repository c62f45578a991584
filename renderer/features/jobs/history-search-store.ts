/**
 * Incremental search of archived jobs, newest first, with progress. One request is in flight at a time, so a
 * new query waits for at most one response. Stale results are never shown.
 */
import { createStore, type StoreApi } from 'zustand';
import { matchesTerms, normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Job } from '#shared/domain/model.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import type { HistoryQuery, ArchiveSearcher } from '../../store/archive/archive-reader.ts';
import type { Replica } from '../../store/replica/replica-store.ts';
import { printerNames } from '#shared/domain/printers/names.ts';

export type HistorySearchState = Readonly<{
  found: readonly Job[];
  searching: boolean;
  /** Whether the last request failed. */
  failed: boolean;
  /** Jobs scanned so far and in total; null until the first response. */
  progress: Readonly<{ scanned: number; total: number }> | null;
}>;

export type HistorySearch = Readonly<{
  store: StoreApi<HistorySearchState>;
  /** Starts a new search; null clears it. */
  setQuery: (query: HistoryQuery | null) => void;
  /** Loads more results, or retries after a failure. */
  loadMore: () => void;
  /** Adds newly archived jobs and retries after a reconnect, until the returned function is called. */
  watch: () => () => void;
}>;

const PAGE_SIZE = 50;
/** Minimum interval between checks for newly archived jobs. */
const REFRESH_INTERVAL_MS = 2_000;

const EMPTY: HistorySearchState = { found: [], searching: false, failed: false, progress: null };

export function createHistorySearch(
  { search }: Pick<ArchiveSearcher, 'search'>,
  replica: Pick<StoreApi<Replica>, 'getState' | 'subscribe'>,
  pauseMs = REFRESH_INTERVAL_MS,
): HistorySearch {
  const store = createStore<HistorySearchState>(() => EMPTY);
  let query: HistoryQuery | null = null;
  /** The cursor; null starts at the newest job. */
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
        // A refresh may already have added some of these jobs.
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
      if (isSame(query, newQuery)) return;
      query = newQuery;
      next = null;
      targetCount = PAGE_SIZE;
      if (newQuery === null) store.setState(EMPTY);
      else {
        // Keep the results that still match until the response arrives.
        const terms = splitTerms(normaliseQuery(newQuery.text));
        const { tables } = replica.getState();
        store.setState(({ found }) => ({
          ...EMPTY,
          searching: true,
          found: found.filter((job) =>
            matchesTerms(job, terms, { ...tables, printerName: printerNames(tables.printers) }),
          ),
        }));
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

function isSame(a: HistoryQuery | null, b: HistoryQuery | null): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Expects the newer version of a job to come first. */
const newestVersions = (jobs: readonly Job[]) => distinctBy(jobs, (job) => job.id);

/**
 * Incremental search of archived jobs, newest first, with progress. One request is in flight at a time, so a
 * new query waits for at most one response. Stale results are never shown.
 */
import { createStore } from 'zustand';
import type { StoreApi } from 'zustand';
import { mentions, wantedIn, wordsIn } from '../../shared/domain/job-search.ts';
import type { Job } from '../../shared/domain/model.ts';
import type { HistoryQuery, Searcher } from './reader.ts';
import type { Replica } from './replica.ts';

export type HistoryView = Readonly<{
  found: readonly Job[];
  looking: boolean;
  /** Whether the last request failed. */
  failed: boolean;
  /** Jobs scanned so far and in total; null until the first response. */
  looked: Readonly<{ through: number; of: number }> | null;
}>;

export type History = Readonly<{
  store: StoreApi<HistoryView>;
  /** Starts a new search; null clears it. */
  look: (query: HistoryQuery | null) => void;
  /** Loads more results, or retries after a failure. */
  more: () => void;
  /** Adds newly archived jobs and retries after a reconnect, until the returned function is called. */
  follow: () => () => void;
}>;

const STEP = 50;
/** Minimum interval between checks for newly archived jobs. */
const PAUSE_MS = 2_000;

const NOTHING: HistoryView = { found: [], looking: false, failed: false, looked: null };

export function openHistory(
  { search }: Searcher,
  replica: Pick<StoreApi<Replica>, 'getState' | 'subscribe'>,
  pauseMs = PAUSE_MS,
): History {
  const store = createStore<HistoryView>(() => NOTHING);
  let query: HistoryQuery | null = null;
  /** The cursor; null starts at the newest job. */
  let next: number | null = null;
  let goal = STEP;
  let asking = false;

  const ask = async () => {
    if (asking) return;
    asking = true;
    while (query !== null && store.getState().looking) {
      const asked = query;
      const isFirst = store.getState().looked === null;
      const room = isFirst ? STEP : Math.max(1, goal - store.getState().found.length);
      try {
        const answer = await search(asked, next, room);
        if (query !== asked) continue;
        // A refresh may already have added some of these jobs.
        const found = distinct([...(isFirst ? [] : store.getState().found), ...answer.records]);
        next = answer.next;
        const looked = { through: answer.length - (next ?? 0), of: answer.length };
        store.setState({ found, looked, looking: next !== null && found.length < goal, failed: false });
      } catch {
        if (query === asked) store.setState({ looking: false, failed: true });
      }
    }
    asking = false;
  };

  const more = () => {
    const { looking, found, looked } = store.getState();
    if (query === null || looking || (looked !== null && next === null)) return;
    if (looked !== null && found.length >= goal) goal = found.length + STEP;
    store.setState({ looking: true, failed: false });
    void ask();
  };

  return {
    store,
    look(wanted) {
      if (isSame(query, wanted)) return;
      query = wanted;
      next = null;
      goal = STEP;
      if (wanted === null) store.setState(NOTHING);
      else {
        // Keep the results that still match until the response arrives.
        const still = wordsIn(wantedIn(wanted.text));
        const { tables } = replica.getState();
        store.setState(({ found }) => ({
          ...{ ...NOTHING, looking: true, found: found.filter((job) => mentions(job, still, tables)) },
        }));
      }
      void ask();
    },
    more,
    follow() {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const takeIn = async () => {
        timer = undefined;
        const asked = query;
        if (asked === null || store.getState().looked === null) return;
        try {
          const { records } = await search(asked, null, STEP);
          if (query === asked) store.setState(({ found }) => ({ found: distinct([...records, ...found]) }));
        } catch {
          // Retried on the next change.
        }
      };
      const unsubscribe = replica.subscribe((now, before) => {
        if (now.live && !before.live && store.getState().failed) more();
        if (now.index !== before.index && query !== null) timer ??= setTimeout(() => void takeIn(), pauseMs);
      });
      return () => {
        clearTimeout(timer);
        unsubscribe();
        query = null;
      };
    },
  };
}

/** Removes duplicates, keeping the first (newer) version of each job. */
function distinct(jobs: readonly Job[]): readonly Job[] {
  const byId = new Map<string, Job>();
  for (const job of jobs) if (!byId.has(job.id)) byId.set(job.id, job);
  return [...byId.values()];
}

function isSame(one: HistoryQuery | null, other: HistoryQuery | null): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import type { Page } from '#shared/contract/protocol.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import type { Job } from '#shared/domain/model.ts';
import { aJob } from '../../test/support/records.ts';
import { createHistorySearch } from './history-search-store.ts';
import { jobMatches } from './use-history-search.ts';
import type { HistoryQuery } from '../../store/archive/archive-reader.ts';
import type { Replica } from '../../store/replica/replica-store.ts';

const forText = (text: string): HistoryQuery => ({ text, status: null, from: null, to: null });
type SearchRequest = Readonly<{
  text: string;
  before: number | null;
  limit: number;
  respond: (page: Page<'jobs'>) => void;
  fail: () => void;
}>;

function setup() {
  const requests: SearchRequest[] = [];
  const replica = createStore<Replica>(() => ({
    tables: new ShopTables(),
    index: 1,
    live: true,
    connection: 'connected',
    health: null,
  }));
  const history = createHistorySearch<HistoryQuery, Job>(
    {
      matches: jobMatches,
      search: ({ text }, before, limit) =>
        new Promise((respond, reject) =>
          requests.push({ text, before, limit, respond, fail: () => reject(new Error('gone')) }),
        ),
    },
    replica,
    0,
  );
  const nthRequest = async (n: number) => {
    await vi.waitFor(() => expect(requests.length).toBeGreaterThan(n));
    return requests[n]!;
  };
  const ids = () => history.store.getState().found.map(({ id }) => id);
  return { history, replica, requests, nthRequest, ids };
}

const jobsWithIds = (...ids: readonly string[]): readonly Job[] => ids.map((id) => aJob({ id }));
const page = (records: readonly Job[], next: number | null) => ({ records, next, length: 100 });

it('reports results and progress incrementally', async () => {
  const { history, nthRequest, ids } = setup();
  history.setQuery(forText('j-'));
  const first = await nthRequest(0);
  expect(first).toMatchObject({ text: 'j-', before: null, limit: 50 });
  first.respond(page(jobsWithIds('J-9'), 60));
  const second = await nthRequest(1);
  expect(second).toMatchObject({ before: 60, limit: 49 });
  expect(ids()).toEqual(['J-9']);
  expect(history.store.getState()).toMatchObject({ searching: true, progress: { scanned: 40, total: 100 } });
  second.respond(page(jobsWithIds('J-9', 'J-2'), null));
  await vi.waitFor(() => expect(history.store.getState().searching).toBe(false));
  expect(ids()).toEqual(['J-9', 'J-2']);
  expect(history.store.getState().progress).toEqual({ scanned: 100, total: 100 });
});

it('sends only the latest query and discards stale results', async () => {
  const { history, requests, nthRequest, ids } = setup();
  history.setQuery(forText('j'));
  const first = await nthRequest(0);
  for (const typed of ['j-', 'j-7', 'j-77']) history.setQuery(forText(typed));
  expect(requests).toHaveLength(1);
  first.respond(page(jobsWithIds('J-1', 'J-77'), 60));
  const last = await nthRequest(1);
  expect(last).toMatchObject({ text: 'j-77', before: null });
  expect(ids()).toEqual([]);
  last.respond(page(jobsWithIds('J-77'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-77']));
  history.setQuery(forText('j-77'));
  expect(requests).toHaveLength(2);
});

it('keeps results that still match until the response arrives', async () => {
  const { history, nthRequest, ids } = setup();
  history.setQuery(forText('j'));
  (await nthRequest(0)).respond(page(jobsWithIds('J-1', 'J-2'), null));
  await vi.waitFor(() => expect(ids()).toHaveLength(2));
  history.setQuery(forText('j-2'));
  expect(ids()).toEqual(['J-2']);
  history.setQuery(null);
  expect(ids()).toEqual([]);
});

it('stops after one page of results and loads more on demand', async () => {
  const { history, requests, nthRequest, ids } = setup();
  history.setQuery(forText('j'));
  const many = jobsWithIds(...Array.from({ length: 50 }, (_, n) => `J-${n}`));
  (await nthRequest(0)).respond(page(many, 30));
  await vi.waitFor(() => expect(history.store.getState().searching).toBe(false));
  expect(requests).toHaveLength(1);
  history.loadMore();
  const more = await nthRequest(1);
  expect(more).toMatchObject({ before: 30, limit: 50 });
  more.respond(page(jobsWithIds('J-99'), null));
  await vi.waitFor(() => expect(ids()).toHaveLength(51));
  history.loadMore();
  expect(requests).toHaveLength(2);
});

it('reports a failure and resumes from the same position', async () => {
  const { history, nthRequest, ids } = setup();
  history.setQuery(forText('j'));
  (await nthRequest(0)).respond(page(jobsWithIds('J-1'), 60));
  (await nthRequest(1)).fail();
  await vi.waitFor(() => expect(history.store.getState().failed).toBe(true));
  expect(ids()).toEqual(['J-1']);
  history.loadMore();
  const again = await nthRequest(2);
  expect(again).toMatchObject({ before: 60 });
  again.respond(page([], null));
  await vi.waitFor(() => expect(history.store.getState()).toMatchObject({ failed: false, searching: false }));
});

it('prepends newly archived jobs', async () => {
  const { history, replica, nthRequest, ids } = setup();
  const stop = history.watch();
  history.setQuery(forText('j'));
  (await nthRequest(0)).respond(page(jobsWithIds('J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-1']));
  replica.setState({ index: 2 });
  (await nthRequest(1)).respond(page(jobsWithIds('J-2', 'J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-2', 'J-1']));
  stop();
});

it('resumes automatically after reconnecting', async () => {
  const { history, replica, nthRequest, ids } = setup();
  const stop = history.watch();
  history.setQuery(forText('j'));
  (await nthRequest(0)).fail();
  await vi.waitFor(() => expect(history.store.getState().failed).toBe(true));
  replica.setState({ live: false });
  replica.setState({ live: true });
  (await nthRequest(1)).respond(page(jobsWithIds('J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-1']));
  stop();
});

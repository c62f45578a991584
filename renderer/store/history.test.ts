import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import type { Page } from '../../shared/contract/protocol.ts';
import { ShopTables } from '../../shared/domain/tables.ts';
import type { Job } from '../../shared/domain/model.ts';
import { aJob } from '../testing/records.ts';
import { openHistory } from './history.ts';
import type { HistoryQuery } from './reader.ts';
import type { Replica } from './replica.ts';

const forText = (text: string): HistoryQuery => ({ text, status: null, from: null, to: null });
type Asked = Readonly<{
  text: string;
  before: number | null;
  limit: number;
  answer: (page: Page<'jobs'>) => void;
  fail: () => void;
}>;

function opened() {
  const asked: Asked[] = [];
  const replica = createStore<Replica>(() => ({
    ...{ tables: new ShopTables(), index: 1, live: true, connection: 'connected', health: null },
  }));
  const history = openHistory(
    {
      search: ({ text }, before, limit) =>
        new Promise((answer, reject) =>
          asked.push({ text, before, limit, answer, fail: () => reject(new Error('gone')) }),
        ),
    },
    replica,
    0,
  );
  const question = async (n: number) => {
    await vi.waitFor(() => expect(asked.length).toBeGreaterThan(n));
    return asked[n]!;
  };
  const ids = () => history.store.getState().found.map(({ id }) => id);
  return { history, replica, asked, question, ids };
}

const named = (...ids: readonly string[]): readonly Job[] => ids.map((id) => aJob({ id }));
const page = (records: readonly Job[], next: number | null) => ({ records, next, length: 100 });

it("reports results and progress incrementally", async () => {
  const { history, question, ids } = opened();
  history.look(forText('j-'));
  const first = await question(0);
  expect(first).toMatchObject({ text: 'j-', before: null, limit: 50 });
  first.answer(page(named('J-9'), 60));
  const second = await question(1);
  expect(second).toMatchObject({ before: 60, limit: 49 });
  expect(ids()).toEqual(['J-9']);
  expect(history.store.getState()).toMatchObject({ looking: true, looked: { through: 40, of: 100 } });
  second.answer(page(named('J-9', 'J-2'), null));
  await vi.waitFor(() => expect(history.store.getState().looking).toBe(false));
  expect(ids()).toEqual(['J-9', 'J-2']);
  expect(history.store.getState().looked).toEqual({ through: 100, of: 100 });
});

it("sends only the latest query and discards stale results", async () => {
  const { history, asked, question, ids } = opened();
  history.look(forText('j'));
  const first = await question(0);
  for (const typed of ['j-', 'j-7', 'j-77']) history.look(forText(typed));
  expect(asked).toHaveLength(1);
  first.answer(page(named('J-1', 'J-77'), 60));
  const last = await question(1);
  expect(last).toMatchObject({ text: 'j-77', before: null });
  expect(ids()).toEqual([]);
  last.answer(page(named('J-77'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-77']));
  history.look(forText('j-77'));
  expect(asked).toHaveLength(2);
});

it("keeps results that still match until the response arrives", async () => {
  const { history, question, ids } = opened();
  history.look(forText('j'));
  (await question(0)).answer(page(named('J-1', 'J-2'), null));
  await vi.waitFor(() => expect(ids()).toHaveLength(2));
  history.look(forText('j-2'));
  expect(ids()).toEqual(['J-2']);
  history.look(null);
  expect(ids()).toEqual([]);
});

it("stops after one page of results and loads more on demand", async () => {
  const { history, asked, question, ids } = opened();
  history.look(forText('j'));
  const many = named(...Array.from({ length: 50 }, (_, n) => `J-${n}`));
  (await question(0)).answer(page(many, 30));
  await vi.waitFor(() => expect(history.store.getState().looking).toBe(false));
  expect(asked).toHaveLength(1);
  history.more();
  const more = await question(1);
  expect(more).toMatchObject({ before: 30, limit: 50 });
  more.answer(page(named('J-99'), null));
  await vi.waitFor(() => expect(ids()).toHaveLength(51));
  history.more();
  expect(asked).toHaveLength(2);
});

it("reports a failure and resumes from the same position", async () => {
  const { history, question, ids } = opened();
  history.look(forText('j'));
  (await question(0)).answer(page(named('J-1'), 60));
  (await question(1)).fail();
  await vi.waitFor(() => expect(history.store.getState().failed).toBe(true));
  expect(ids()).toEqual(['J-1']);
  history.more();
  const again = await question(2);
  expect(again).toMatchObject({ before: 60 });
  again.answer(page([], null));
  await vi.waitFor(() => expect(history.store.getState()).toMatchObject({ failed: false, looking: false }));
});

it("prepends newly archived jobs", async () => {
  const { history, replica, question, ids } = opened();
  const stop = history.follow();
  history.look(forText('j'));
  (await question(0)).answer(page(named('J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-1']));
  replica.setState({ index: 2 });
  (await question(1)).answer(page(named('J-2', 'J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-2', 'J-1']));
  stop();
});

it("resumes automatically after reconnecting", async () => {
  const { history, replica, question, ids } = opened();
  const stop = history.follow();
  history.look(forText('j'));
  (await question(0)).fail();
  await vi.waitFor(() => expect(history.store.getState().failed).toBe(true));
  replica.setState({ live: false });
  replica.setState({ live: true });
  (await question(1)).answer(page(named('J-1'), null));
  await vi.waitFor(() => expect(ids()).toEqual(['J-1']));
  stop();
});

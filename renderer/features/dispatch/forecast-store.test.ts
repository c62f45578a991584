import { beforeEach, expect, it, vi } from 'vitest';
import type { Results } from '#shared/contract/protocol.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { latenessStore } from '../today/lateness-store.ts';
import { connectForecast, forecastStore, useForecastStatus } from './forecast-store.ts';

let asked: (PromiseWithResolvers<Results['forecast']> & { params: unknown })[];

beforeEach(() => {
  vi.useFakeTimers();
  asked = [];
  const request = (_name: string, params: unknown) => {
    const reply = Promise.withResolvers<Results['forecast']>();
    asked.push({ ...reply, params });
    return reply.promise;
  };
  // Comparing it with every kind of request is too much for the compiler.
  const client: unknown = { request };
  connectForecast(client as Parameters<typeof connectForecast>[0]);
  useReplica.setState({ index: 1 });
  return async () => {
    for (const { resolve } of asked) resolve(null);
    await vi.advanceTimersByTimeAsync(10_000);
    useReplica.setState(useReplica.getInitialState());
    vi.useRealTimers();
  };
});

const pass = (ms = 10) => vi.advanceTimersByTimeAsync(ms);
const change = (jobs = new Map()) => useReplica.setState(({ tables }) => ({ tables: { ...tables, jobs } }));
const packed = { timelines: [], jobs: [], plates: [], jobPlates: [], late: [], now: 0 };
async function answer(reply: Results['forecast']) {
  asked.at(-1)?.resolve(reply);
  await pass();
}
async function follow(store: Pick<typeof forecastStore, 'subscribe'>) {
  const stop = store.subscribe(vi.fn());
  await pass();
  return stop;
}

it('asks once more for a burst of changes, and keeps a forecast that still stands', async () => {
  const stop = await follow(forecastStore);
  for (let n = 0; n < 20; n++) {
    change();
    await pass();
  }
  await answer({ id: 'a', packed });
  const first = forecastStore.get();
  await pass(1_000);
  await answer({ id: 'a', packed: null });
  await pass(10_000);
  expect(asked.map(({ params }) => params)).toEqual([{}, { known: 'a' }]);
  expect(forecastStore.get()).toBe(first ?? expect.unreachable());
  stop();
});

it("says that it lags until a forecast arrives that was asked for after this window's change", async () => {
  const stop = await follow(forecastStore);
  usePendingCommands.setState({ byKey: new Map([['key', { type: 'job.cancel', id: 'J' }]]) });
  usePendingCommands.setState({ byKey: new Map() });
  await answer({ id: 'before', packed });
  await pass(1_000);
  expect(useForecastStatus.getState().isSlow).toBe(true);
  await answer({ id: 'after', packed });
  expect(useForecastStatus.getState()).toMatchObject({ isSlow: false, isAwaited: false });
  stop();
});

it('is fetched for Today only while a job is due, and its failure does not hold Today up', async () => {
  const stop = await follow(latenessStore);
  expect([asked, latenessStore.get()?.late]).toEqual([[], []]);
  change(new Map([['J', { id: 'J', dueAt: 1, completedAt: null }]]));
  await pass();
  expect([asked[0]?.params, latenessStore.get()]).toEqual([{ recent: true }, null]);
  await answer(null);
  expect([useForecastStatus.getState().hasFailed, latenessStore.get()?.late]).toEqual([true, []]);
  stop();
});

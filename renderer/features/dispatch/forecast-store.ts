/** The two stages of the workstation's simulation, each fetched while something shows it. */
import { create } from 'zustand';
import { type TimedForecast, unpackAgenda, unpackForecast } from '#shared/dispatch/answers.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { NextSteps } from '#shared/attention/plan.ts';
import { type AskedStore, createAskedStore } from '../../lib/asked-store.ts';
import { TICK_MS } from '../../lib/clock.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { SLOW_MS } from '../../store/commands/slow-commands-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { RequestClient } from '../../store/request-client.ts';
import { watchShop } from './watch-shop.ts';

/** `shop` has this window's records when it asked. Unless it is only recent, the forecast has seen all of them. */
type Fetched = TimedForecast & Readonly<{ id: string; shop: Shop }>;

type Status = Readonly<{
  /** Whether the forecast is wanted, and is missing or older than a change that was made in this window. */
  isAwaited: boolean;
  /** Whether it has lagged behind such a change for long enough to say so. */
  isSlow: boolean;
  hasFailed: boolean;
  /** Whether the next steps have failed, or take so long that nothing should wait for them. */
  lacksSteps: boolean;
  haveStepsFailed: boolean;
  /** Whether the next steps are older than a change that was made in this window. */
  areStepsAwaited: boolean;
}>;

export const useForecastStatus = create<Status>()(() => ({
  isAwaited: false,
  isSlow: false,
  hasFailed: false,
  lacksSteps: false,
  haveStepsFailed: false,
  areStepsAwaited: false,
}));

let request: RequestClient['request'] = () => Promise.reject(new Error('There is no connection.'));
/** Counts the times that the forecast became awaited. */
let waits = 0;
/** The subscribers that show every change's effect on the forecast. */
let freshReaders = 0;
let askAgain: (() => void) | undefined;
let slowTimer: ReturnType<typeof setTimeout> | undefined;

/** Call once, before anything is rendered. */
export function connectForecast(client: Pick<RequestClient, 'request'>): void {
  ({ request } = client);
}

function startWaiting(): void {
  waits += 1;
  useForecastStatus.setState({ isAwaited: true });
}

function stopWaiting(): void {
  clearTimeout(slowTimer);
  slowTimer = undefined;
  useForecastStatus.setState({ isAwaited: false, isSlow: false });
}

async function fetchForecast(last: Fetched | null): Promise<Fetched | null> {
  const { index, tables: shop } = useReplica.getState();
  if (index === null) return null;
  const covered = waits;
  // Without a connection, the banner says how old everything is.
  const reply = await request('forecast', {
    ...(last && { known: last.id }),
    ...(freshReaders === 0 && { recent: true }),
  }).finally(() => {
    if (covered === waits) stopWaiting();
  });
  useForecastStatus.setState({ hasFailed: reply === null });
  return reply && (reply.packed ? { ...unpackForecast(reply.packed), id: reply.id, shop } : last);
}

function watch(listener: () => void): () => void {
  startWaiting();
  askAgain = listener;
  const stops = [
    watchShop(listener),
    usePendingCommands.subscribe(({ byKey }, before) => {
      if (byKey.size >= before.byKey.size) return;
      startWaiting();
      slowTimer ??= setTimeout(() => useForecastStatus.setState({ isSlow: true }), SLOW_MS);
      listener();
    }),
    stopWaiting,
    () => useForecastStatus.setState({ hasFailed: false }),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Null until the first has arrived, and after a failure. In a long queue, it may lack the last minute's changes. */
export const recentForecastStore = createAskedStore(fetchForecast, watch);

/** The same forecast, which follows every change while this store has subscribers. */
export const forecastStore: AskedStore<Fetched> = {
  get: recentForecastStore.get,
  subscribe(listener) {
    if (freshReaders++ === 0) askAgain?.();
    const unsubscribe = recentForecastStore.subscribe(listener);
    return () => {
      freshReaders -= 1;
      unsubscribe();
    };
  },
};

/** After this long, Today and its buttons go on without the next steps. */
const PATIENCE_MS = 3_000;

type FetchedSteps = NextSteps & Readonly<{ id: string }>;

/** Counts this window's commands that have ended. */
let commands = 0;

async function fetchSteps(last: FetchedSteps | null): Promise<FetchedSteps | null> {
  if (useReplica.getState().index === null) return null;
  const covered = commands;
  const timer = setTimeout(() => useForecastStatus.setState({ lacksSteps: true }), PATIENCE_MS);
  const reply = await request('agenda', last ? { known: last.id } : {}).finally(() => {
    clearTimeout(timer);
    if (covered === commands) useForecastStatus.setState({ areStepsAwaited: false });
  });
  useForecastStatus.setState({ lacksSteps: reply === null, haveStepsFailed: reply === null });
  if (!reply?.packed) return reply && last;
  return { ...reply.packed, agenda: unpackAgenda(reply.packed.agenda), id: reply.id };
}

function watchSteps(listener: () => void): () => void {
  const stops = [
    watchShop(listener, TICK_MS),
    usePendingCommands.subscribe(({ byKey }, before) => {
      if (byKey.size >= before.byKey.size) return;
      commands += 1;
      useForecastStatus.setState({ areStepsAwaited: true });
      listener();
    }),
    () => useForecastStatus.setState({ areStepsAwaited: false }),
  ];
  return () => stops.forEach((stop) => stop());
}

/** The first stage, which follows every change. Null until the first has arrived, and after a failure. */
export const stepsStore = createAskedStore(fetchSteps, watchSteps);

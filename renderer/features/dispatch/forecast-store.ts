/** The workstation's forecast, fetched while something shows it. */
import { create } from 'zustand';
import { type TimedForecast, unpackForecast } from '#shared/dispatch/answers.ts';
import type { Shop } from '#shared/domain/model.ts';
import { createAskedStore } from '../../lib/asked-store.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { SLOW_MS } from '../../store/commands/slow-commands-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { RequestClient } from '../../store/request-client.ts';
import { watchShop } from './watch-shop.ts';

/** `shop` has this window's records when it asked. The forecast has seen all of them. */
type Fetched = TimedForecast & Readonly<{ id: string; shop: Shop }>;

type Status = Readonly<{
  /** Whether the forecast is wanted, and is missing or older than a change that was made in this window. */
  isAwaited: boolean;
  /** Whether it has lagged behind such a change for long enough to say so. */
  isSlow: boolean;
  hasFailed: boolean;
}>;

export const useForecastStatus = create<Status>()(() => ({
  isAwaited: false,
  isSlow: false,
  hasFailed: false,
}));

let request: RequestClient['request'] = () => Promise.reject(new Error('There is no connection.'));
/** Counts the times that the forecast became awaited. */
let waits = 0;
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
  const reply = await request('forecast', last ? { known: last.id } : {}).finally(() => {
    if (covered === waits) stopWaiting();
  });
  useForecastStatus.setState({ hasFailed: reply === null });
  return reply && (reply.packed ? { ...unpackForecast(reply.packed), id: reply.id, shop } : last);
}

function watch(listener: () => void): () => void {
  startWaiting();
  const stops = [
    watchShop(listener),
    useReplica.subscribe(({ live }, before) => {
      if (live && !before.live) listener();
    }),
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

/** Null until the first has arrived, and after a failure. */
export const forecastStore = createAskedStore(fetchForecast, watch);

/** What needs a person, computed once for the whole page. Items keep their identity until they change. */
import { useSyncExternalStore } from 'react';
import type { AttentionItem } from '#shared/attention/item.ts';
import { attentionItems } from '#shared/attention/items.ts';
import { countRows } from '#shared/attention/rows.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { allowsFor } from '#shared/contract/requirements.ts';
import { TICK_MS } from '../../lib/clock.ts';
import { weakMemo } from '../../lib/collections.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { useAuth } from '../../store/access/auth-store.ts';
import { getLiveShop, subscribeToLiveShop } from '../../store/live/use-live-shop.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { stepsStore, useForecastStatus } from '../dispatch/forecast-store.ts';
import { latenessStore } from './lateness-store.ts';

type Items = readonly AttentionItem[];

const NONE: Items = [];

/** Leaves out progress and temperatures, which change every second. */
const statusKey = weakMemo((status: PrinterStatus) => {
  const { printer, state, problem, busyWith, faults, storage, newAddress } = status;
  return JSON.stringify([printer, state, problem, busyWith, faults, storage?.state, newAddress]);
});

const listeners = new Set<() => void>();
let items = NONE;
let byPrinter: ReadonlyMap<string, Items> = new Map();
let inputs: readonly unknown[] = [];
let isQueued = false;
let stop: (() => void) | undefined;

function update(): void {
  isQueued = false;
  const { tables: shop, statuses } = getLiveShop();
  const { health: lastHealth, connection } = useReplica.getState();
  const health = connection === 'connected' ? lastHealth : null;
  const steps = stepsStore.get();
  const { hasFailed, haveStepsFailed, lacksSteps } = useForecastStatus.getState();
  const plan = {
    agenda: steps?.agenda,
    stock: steps?.stock,
    lateness: latenessStore.get(),
    hasFailed: hasFailed || (haveStepsFailed && steps === null),
  };
  const identity = useAuth.getState().session?.identity ?? null;
  const now = Date.now();
  const states = [...statuses.values()].map(statusKey).join();
  const tick = Math.floor(now / TICK_MS);
  const latestInputs = [shop, health, identity, states, tick, lacksSteps, ...Object.values(plan)];
  if (latestInputs.every((input, index) => input === inputs[index])) return;
  inputs = latestInputs;

  const known = new Map(items.map((item) => [item.id, item]));
  const found = attentionItems({ shop, statuses, health, now, plan, allows: allowsFor(identity) })
    // Without the agenda, a plate would be offered before the spool change that has to come first.
    .filter(({ severity }) => steps !== null || lacksSteps || severity === 'trouble')
    .map((item) => shareStructure(known.get(item.id), item));
  if (isSame(items, found)) return;
  items = found;
  const groups = Map.groupBy(items, ({ subject }) => (subject.type === 'printer' ? subject.id : ''));
  byPrinter = new Map(
    [...groups].map(([id, group]) => {
      const old = byPrinter.get(id) ?? NONE;
      return [id, isSame(old, group) ? old : group];
    }),
  );
  for (const notify of listeners) notify();
}

const isSame = (a: Items, b: Items) => a.length === b.length && a.every((item, index) => item === b[index]);

function invalidate(): void {
  if (!isQueued) queueMicrotask(update);
  isQueued = true;
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  if (stop === undefined) {
    const sources = [
      subscribeToLiveShop,
      useAuth.subscribe,
      stepsStore.subscribe,
      latenessStore.subscribe,
      (listener: () => void) => {
        const timer = setInterval(listener, TICK_MS);
        return () => clearInterval(timer);
      },
    ];
    const subscriptions = sources.map((watch) => watch(invalidate));
    stop = () => subscriptions.forEach((unsubscribe) => unsubscribe());
    update();
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    stop?.();
    stop = undefined;
  };
}

export const attentionStore = { subscribe, get: () => items };

/** Everything that needs a person, worst first. Trouble is known at once, and the rest a moment later. */
export const useAttention = (): Items => useSyncExternalStore(subscribe, attentionStore.get);

/** Whether the items can be shown. Until then, only trouble can be counted. Those about lateness may follow later. */
export function useIsAttentionComplete(): boolean {
  const hasSteps = useSyncExternalStore(stepsStore.subscribe, () => stepsStore.get() !== null);
  return useForecastStatus(({ lacksSteps }) => lacksSteps) || hasSteps;
}

/** The number of Today's rows of each severity. */
export function useRowCounts() {
  const isComplete = useIsAttentionComplete();
  return countRows(useAttention().filter(({ severity }) => isComplete || severity === 'trouble'));
}

/** One printer's items, worst first. Re-renders only when they change. */
export const usePrinterAttention = (printer: string | null): Items =>
  useSyncExternalStore(subscribe, () => (printer && byPrinter.get(printer)) || NONE);

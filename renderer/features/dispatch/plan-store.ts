/** What the shop will do: the next steps, planned on this window's records, and the forecast. Nothing here starts a print. */
import { useRef, useSyncExternalStore } from 'react';
import { shallow } from 'zustand/shallow';
import { onlineIn } from '#shared/attention/parts.ts';
import { type Agenda, agenda } from '#shared/dispatch/forecast.ts';
import { planDispatch, shopWait } from '#shared/dispatch/planner.ts';
import { previewStarts } from '#shared/dispatch/preview.ts';
import type { Job } from '#shared/domain/model.ts';
import { TICK_MS } from '../../lib/clock.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { weakMemo } from '../../lib/collections.ts';
import { createSlicedStore, type SlicedStore } from '../../lib/sliced-store.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { getLiveShop } from '../../store/live/use-live-shop.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { totalsOf } from '../jobs/totals.ts';
import { forecastStore } from './forecast-store.ts';
import { availabilityKey, countAutomatic, type ShopInput, toPlanInput } from './selectors.ts';
import { getHalt, watchShop } from './watch-shop.ts';

/** The plan shows times to the minute, so the passing of time alone renews it on every third tick. */
const MAX_AGE_MS = 2.5 * TICK_MS;

/**
 * Creates a store for a computation on the shop. It has no result until the records have loaded, since an empty shop's
 * would pass for the real one. The last result is kept for the next screen that needs it.
 */
export function storeOf<T>(compute: (input: ShopInput) => Generator<undefined, T>) {
  let last: Readonly<{ inputs: readonly unknown[]; at: number; value: T }> | undefined;
  return createSlicedStore(
    function* () {
      if (useReplica.getState().index === null) return null;
      const shop = getLiveShop();
      const halt = getHalt();
      const at = Date.now();
      const states = [...shop.statuses.values()].map(({ state }) => state).join();
      const isOnline = onlineIn(useReplica.getState().health);
      const slicers = [...shop.tables.slicers.keys()].filter(isOnline).join();
      const inputs = [shop.tables, halt, availabilityKey(shop), states, slicers];
      if (!last || !shallow(last.inputs, inputs) || Math.abs(at - last.at) > MAX_AGE_MS)
        last = { inputs, at, value: yield* compute({ ...toPlanInput(shop, at), halt, isOnline }) };
      return last.value;
    },
    (listener) => watchShop(listener, TICK_MS),
  );
}

export const agendaStore = storeOf(agenda);
const planStore = storeOf(function* (input) {
  if (countAutomatic(input.shop.printers) === 0) return null;
  const plan = yield* planDispatch(input);
  return {
    ...plan,
    previews: yield* previewStarts(input),
    delay: input.halt ? { code: input.halt } : shopWait(input),
    now: input.now,
  };
});

/** The next job of each printer, by printer id. Undefined until they have been computed. */
export const useNextJobs = () => useSyncExternalStore(agendaStore.subscribe, agendaStore.get)?.next;

/** The forecast, or null until it has been computed. */
export const useForecast = () => useSyncExternalStore(forecastStore.subscribe, forecastStore.get);

function useSelection<S, T>(store: SlicedStore<S>, select: (value: NonNullable<S>) => T): T | null {
  const last = useRef<T>(null);
  return useSyncExternalStore(store.subscribe, () => {
    const value = store.get();
    return (last.current = value ? shareStructure(last.current, select(value)) : null);
  });
}

/** Selects plain data from the plan. Null until it has been computed, and in a shop without automatic printers. */
export const usePlan = <T>(select: (plan: NonNullable<ReturnType<typeof planStore.get>>) => T): T | null =>
  useSelection(planStore, select);

/** A job's expected finish and lateness. Null until the forecast knows it, and once it has ended. */
export const useOutlook = (job: string) => useSelection(forecastStore, ({ jobs }) => jobs.get(job) ?? null);

/** A job's plates, weight and print time. They are from records that the forecast saw, so that no print counts twice. */
export const useTotals = (job: Job) =>
  useSelection(forecastStore, ({ shop, plates }) =>
    totalsOf(viewJob(shop, shop.jobs.get(job.id) ?? job), shop.prints, plates),
  );

/** Selects plain data from the spool changes, starts and next jobs. Null until they have been computed. */
export const useAgenda = <T>(select: (agenda: Agenda) => T): T | null => useSelection(agendaStore, select);

/** The printers on which a job is next, or null if there are none. */
export const usePlannedPrinters = (job: string): readonly string[] | null =>
  useAgenda(({ next }) => printersByJob(next).get(job) ?? null);

const printersByJob = weakMemo((next: Agenda['next']) => {
  const printers = new Map<string, string[]>();
  for (const [printer, { job }] of next) printers.set(job, [...(printers.get(job) ?? []), printer]);
  return printers;
});

/** What the shop will do, as its workstation has planned it. A window plans nothing itself. */
import { useRef, useSyncExternalStore } from 'react';
import type { Agenda } from '#shared/dispatch/agenda.ts';
import type { Job } from '#shared/domain/model.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { weakMemo } from '../../lib/collections.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { totalsOf } from '../jobs/totals.ts';
import { forecastStore, recentForecastStore, stepsStore } from './forecast-store.ts';
import { type PlannedPlace, plannedPlaces } from '#shared/dispatch/planned-places.ts';
import type { AskedStore } from '../../lib/asked-store.ts';

/** The next job of each printer, by printer id. Undefined until they are known. */
export const useNextJobs = () => useSyncExternalStore(stepsStore.subscribe, stepsStore.get)?.agenda.next;

/** The forecast, or null until it has been computed. */
export const useForecast = () => useSyncExternalStore(forecastStore.subscribe, forecastStore.get);

/** The same for Today, which does not have a long queue planned again after every change. */
export const useRecentForecast = () =>
  useSyncExternalStore(recentForecastStore.subscribe, recentForecastStore.get);

function useSelection<S, T>(store: AskedStore<S>, select: (value: NonNullable<S>) => T): T | null {
  const last = useRef<T>(null);
  return useSyncExternalStore(store.subscribe, () => {
    const value = store.get();
    return (last.current = value ? shareStructure(last.current, select(value)) : null);
  });
}

/** A job's expected finish and lateness. Null until the forecast knows it, and once it has ended. */
export const useOutlook = (job: string) => useSelection(forecastStore, ({ jobs }) => jobs.get(job) ?? null);

/** A job's plates, weight and print time. They are from records that the forecast saw, so that no print counts twice. */
export const useTotals = (job: Job) =>
  useSelection(forecastStore, ({ shop, plates }) =>
    totalsOf(viewJob(shop, shop.jobs.get(job.id) ?? job), shop.prints, plates),
  );

/** Selects plain data from the simulation's first stage. Null until that is known. */
export const useAgenda = <T>(select: (agenda: Agenda) => T): T | null =>
  useSelection(stepsStore, ({ agenda }) => select(agenda));

/** The printers on which a job is next, or null if there are none. */
export const usePlannedPrinters = (job: string): readonly PlannedPlace[] | null =>
  useAgenda(({ next }) => placesByJob(next).get(job) ?? null);

const placesByJob = weakMemo(plannedPlaces);

import { hasDueJobs, type Lateness, nothingLate } from '#shared/attention/plan.ts';
import type { Shop } from '#shared/domain/model.ts';
import { TICK_MS } from '../../lib/clock.ts';
import { weakMemo } from '../../lib/collections.ts';
import type { AskedStore } from '../../lib/asked-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { recentForecastStore, useForecastStatus } from '../dispatch/forecast-store.ts';

let none = nothingLate(0);
const nothingLateAt = (now: number) => (none.now === now ? none : (none = nothingLate(now)));

const hasDue = weakMemo((jobs: Shop['jobs']) => hasDueJobs({ jobs }));
const needsForecast = () => hasDue(useReplica.getState().tables.jobs);

/** Asks for the forecast only while a job has a due date. After a failure, nothing is known to be late. */
export const latenessStore: AskedStore<Lateness> = {
  get: () =>
    needsForecast() && !useForecastStatus.getState().hasFailed
      ? recentForecastStore.get()
      : nothingLateAt(Math.floor(Date.now() / TICK_MS) * TICK_MS),
  subscribe(listener) {
    let unsubscribe: (() => void) | undefined;
    const follow = () => {
      if (needsForecast() === (unsubscribe !== undefined)) return;
      unsubscribe?.();
      unsubscribe = unsubscribe ? undefined : recentForecastStore.subscribe(() => listener());
      listener();
    };
    const stops = [
      useReplica.subscribe(follow),
      useForecastStatus.subscribe(listener),
      () => unsubscribe?.(),
    ];
    follow();
    return () => stops.forEach((stop) => stop());
  },
};

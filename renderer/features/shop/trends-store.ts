import { create, type StoreApi } from 'zustand';
import { NO_TRENDS, type Trends, withHealth } from './trend-samples.ts';
import type { Replica } from '../../store/replica/replica-store.ts';

/** Collected on every screen, so that the charts can explain a slowdown after the fact. */
export const useTrends = create<Trends>()(() => NO_TRENDS);

/** Records health samples until the returned function is called. */
export function trackTrends(replica: StoreApi<Replica>): () => void {
  return replica.subscribe(({ health }, before) => {
    if (health === null || health === before.health) return;
    useTrends.setState((trends) => withHealth(trends, health, Date.now()));
  });
}

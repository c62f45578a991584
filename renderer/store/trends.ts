import { create } from 'zustand';
import type { StoreApi } from 'zustand';
import { NO_TRENDS, type Trends, withHealth } from '../view/trends.ts';
import type { Replica } from './replica.ts';

/** Kept on every screen, so that who goes to look after something was slow finds it there. */
export const useTrends = create<Trends>()(() => NO_TRENDS);

/** Keeps the trends up with the replica, until the returned function is called. */
export function followTrends(replica: StoreApi<Replica>): () => void {
  return replica.subscribe(({ health }, before) => {
    if (health === null || health === before.health) return;
    useTrends.setState((trends) => withHealth(trends, health, Date.now()));
  });
}

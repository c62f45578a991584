import { type RecentUse, recentUse } from '#shared/domain/buying/recent-use.ts';
import type { Workstation } from '../workstation-interface.ts';
import { runInSlices } from './time-slices.ts';

export async function readRecentUse(
  source: Pick<Workstation, 'shop'>,
  signal?: AbortSignal,
): Promise<RecentUse> {
  const snapshot = source.shop.readSnapshot();
  try {
    return await runInSlices(recentUse(snapshot, Date.now()), signal);
  } finally {
    snapshot.end();
  }
}

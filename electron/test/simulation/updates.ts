/** Updates to a new data format: converting a disk, and when the shop must work in spite of one. */
import { isQuorum } from '../../cluster/raft/configuration.ts';
import { toProvisional } from '../../cluster/raft/provisional.ts';
import type { CoreView } from '../../cluster/raft/types.ts';
import { compareLogs } from '../../node/recovery/plan.ts';
import type { SimDisk } from './disk.ts';

/** Workstations begin with format 0, so one can skip a format, or be converted twice while it waits. */
export const NEWEST_FORMAT = 2;

/** Turns the whole log into a provisional snapshot. As in a real update, no two conversions give the same state. */
export function convertDisk(disk: SimDisk, conversion: string): void {
  const machine = disk.state('all');
  if (machine.index === 0) return;
  machine.recordEvent('converted', conversion, 0, { operator: '', workstation: '' });
  const { meta, records } = machine.freeze();
  const converted = toProvisional({ ...disk.read(), meta }, conversion);
  disk.reset(converted.hardState, { meta: converted.meta, records });
}

/**
 * The format that can elect a leader, if any: its workstations with intact logs are a majority of the voters, as the
 * most complete of those logs lists them.
 */
export function formatWithMajority(
  shop: readonly Readonly<{ format: number; view: CoreView | null }>[],
): number | undefined {
  return [...Map.groupBy(shop, ({ format }) => format)].find(([, workstations]) => {
    const intact = workstations.flatMap(({ view }) => (view === null || view.damaged ? [] : [view]));
    const position = ({ lastTerm, lastIndex }: CoreView) => ({ term: lastTerm, index: lastIndex });
    const best = intact.toSorted((a, b) => compareLogs(position(b), position(a)))[0];
    return (
      best !== undefined &&
      isQuorum(best.configuration, (id) => intact.some((workstation) => workstation.id === id))
    );
  })?.[0];
}

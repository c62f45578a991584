/** Writes a state into data directories, as if their workstations had built it up and then stopped. */
import { cp } from 'node:fs/promises';
import type { ClusterFile } from '../../cluster-file.ts';
import { writeBelonging } from '../../found.ts';
import { recordsOf } from '../../in-directory.ts';
import { belongingFor } from '../../intent.ts';
import { claimRecords } from '../../records-owner.ts';
import type { Machine } from '../../replica/machine.ts';
import { writeSnapshot } from '../../replica/snapshots.ts';
import { openStorage } from '../../storage/open.ts';
import { TERM } from './machine.ts';

/** A member's data directory, which must already contain its identity. */
export type Place = Readonly<{ node: string; directory: string }>;

export async function layRecords(
  machine: Machine,
  cluster: ClusterFile,
  places: readonly Place[],
): Promise<void> {
  const [first, ...others] = places;
  if (first === undefined) throw new RangeError('At least one data directory is required.');
  const storage = await openStorage(recordsOf(first.directory));
  try {
    await writeSnapshot(storage, machine.freeze(), () => true);
    const hardState = { term: TERM, vote: null, commit: machine.index };
    await storage.append({ hardState, firstIndex: machine.index + 1, entries: [] });
  } finally {
    await storage.close();
  }
  for (const { directory } of others)
    await cp(recordsOf(first.directory), recordsOf(directory), { recursive: true });
  for (const { node, directory } of places) {
    const belonging = belongingFor(directory, null, { kind: 'member', path: directory, cluster, node });
    if (belonging === null) throw new Error(`${node} has no membership record.`);
    const { clusterId, shop } = belonging.founding;
    await claimRecords(recordsOf(directory), { node, clusterId, shop });
    await writeBelonging(directory, { ...belonging, started: true });
  }
}

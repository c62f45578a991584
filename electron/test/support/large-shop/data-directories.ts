/** Writes a state into data directories, as if their workstations had built it up and then stopped. */
import { cp } from 'node:fs/promises';
import type { ClusterFile } from '../../../node/config/cluster-file.ts';
import { writeShopFile } from '../../../node/data-dir/shop-file.ts';
import { recordsDir } from '../../../node/data-dir/access.ts';
import { resolveMembership } from '../../../node/config/startup-mode.ts';
import { writeOwner } from '../../../node/data-dir/owner-file.ts';
import type { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { writeSnapshot } from '../../../cluster/replica/snapshots/snapshots.ts';
import { openStorage } from '../../../cluster/storage/open.ts';
import { TERM } from './machine.ts';

/** A member's data directory, which must already contain its identity. */
export type MemberDirectory = Readonly<{ node: string; directory: string }>;

export async function writeDataDirectories(
  machine: StateMachine,
  cluster: ClusterFile,
  members: readonly MemberDirectory[],
): Promise<void> {
  const [first, ...others] = members;
  if (first === undefined) throw new RangeError('At least one data directory is required.');
  const storage = await openStorage(recordsDir(first.directory));
  try {
    await writeSnapshot(storage, machine.freeze(), () => true);
    const hardState = { term: TERM, vote: null, commit: machine.index };
    await storage.append({ hardState, firstIndex: machine.index + 1, entries: [] });
  } finally {
    await storage.close();
  }
  for (const { directory } of others)
    await cp(recordsDir(first.directory), recordsDir(directory), { recursive: true });
  for (const { node, directory } of members) {
    const membership = resolveMembership(directory, null, { kind: 'member', path: directory, cluster, node });
    if (membership === null) throw new Error(`${node} has no membership record.`);
    const { clusterId, shop } = membership.bootstrap;
    await writeOwner(recordsDir(directory), { node, clusterId, shop });
    await writeShopFile(directory, { ...membership, started: true });
  }
}

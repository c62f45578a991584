/** Provisions a multi-node shop on one machine: each node's identity and the cluster file. */
import { type ClusterFile, clusterFileOf } from './cluster-file.ts';
import { createFounding, keepIdentity } from './founding.ts';
import type { Founding } from './replica/envelope.ts';
import { writeAtomically } from './storage/files.ts';

export type Layout = Readonly<{
  shop: string;
  members: readonly Omit<ClusterFile['members'][number], 'key'>[];
  clusterId?: string;
  /** Returns a member's data directory. */
  directoryOf: (id: string) => string;
  /** Path of the cluster file to write. */
  clusterFile: string;
  /** Runs before the cluster file is written. That file comes last and marks the shop as complete. */
  before?: (founding: Founding) => Promise<void>;
}>;

export async function layOut(layout: Layout): Promise<void> {
  const { shop, members, directoryOf, clusterFile, before } = layout;
  const { founding, identities, authority } = await createFounding(shop, members, layout.clusterId);
  for (const identity of identities) await keepIdentity(directoryOf(identity.node), identity, authority);
  await before?.(founding);
  await writeAtomically(clusterFile, clusterFileOf(founding));
}

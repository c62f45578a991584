/** Provisions a multi-node shop on one machine: each node's identity and the cluster file. */
import { type ClusterFile, formatClusterFile } from '../../node/config/cluster-file.ts';
import { bootstrapCluster, saveIdentity } from '../../cluster/service/bootstrap.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { writeAtomically } from '../../platform/files.ts';

export type ProvisionOptions = Readonly<{
  shop: string;
  members: readonly Omit<ClusterFile['members'][number], 'key'>[];
  clusterId?: string;
  /** Returns a member's data directory. */
  directoryOf: (id: string) => string;
  /** Path of the cluster file to write. */
  clusterFile: string;
  /** Runs before the cluster file is written. That file comes last and marks the shop as complete. */
  before?: (bootstrap: BootstrapRecord) => Promise<void>;
}>;

export async function provisionShop(options: ProvisionOptions): Promise<void> {
  const { shop, members, directoryOf, clusterFile, before } = options;
  const { bootstrap, identities, authority } = await bootstrapCluster(shop, members, options.clusterId);
  for (const identity of identities) await saveIdentity(directoryOf(identity.node), identity, authority);
  await before?.(bootstrap);
  await writeAtomically(clusterFile, formatClusterFile(bootstrap));
}

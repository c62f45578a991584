/** Connects the node's lifecycle to the data folder: creating, joining, recovering and leaving a shop. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import { Welcome } from '../cluster/service/admission.ts';
import { computerName } from '../platform/computer-name.ts';
import {
  createSingleNodeShop,
  type MembershipRecord,
  ShopFileError,
  writeShopFile,
} from './data-dir/shop-file.ts';
import { saveIdentity } from '../cluster/service/bootstrap.ts';
import { withStorageErrors } from './data-dir/access.ts';
import { startMember } from './start-member.ts';
import type { StartupMode } from './config/startup-mode.ts';
import type { Address } from '../cluster/transport/types.ts';
import type { Metrics } from './metrics/metrics.ts';
import { createKeyStore } from '../cluster/membership/identity/key-store.ts';
import { DEFAULT_HTTP, type RequestedAddresses } from './config/listen-addresses.ts';
import { saveGrant } from '../cluster/service/pending-identity.ts';
import { archiveMemberData } from './data-dir/archive.ts';
import type { Quotas } from './config/quotas.ts';
import { commitEpoch } from './data-dir/new-epoch.ts';
import { archiveForRejoin } from './recovery/rejoin.ts';
import { prepareResync } from './data-dir/resync.ts';
import type { LifecyclePorts } from './lifecycle.ts';
import type { NetworkWatch } from './network-watch.ts';
import type { Discovery } from '../cluster/discovery/types.ts';
import type { NodeOptions } from './node-options.ts';

/** Bootstraps a shop and saves this node's secrets. The shop exists once `shop.json` is written. */
export async function bootstrapIfRequested(
  directory: string,
  startupMode: StartupMode,
  http: Address,
  peerAddress: () => Promise<Address>,
): Promise<MembershipRecord | null> {
  if (startupMode.kind !== 'create') return null;
  const { shop, name } = startupMode;
  const { membership, bootstrapped } = await createSingleNodeShop(shop, {
    name,
    http,
    peerAddress: await peerAddress(),
  });
  for (const identity of bootstrapped.identities)
    await withStorageErrors(directory, () => saveIdentity(directory, identity, bootstrapped.authority));
  return membership;
}

type MemberContext = Omit<NodeOptions, keyof RequestedAddresses> & {
  http: Address | null;
  warnings: () => readonly HealthWarning[];
  quotas: Quotas;
  metrics: Metrics;
  network: NetworkWatch;
  /** Null if the peer address is loopback. */
  discovery: Discovery | null;
};

export function lifecyclePorts(options: MemberContext, peerAddress: () => Promise<Address>): LifecyclePorts {
  const { directory, startupMode, warnings, discovery, network, log, onFatal } = options;
  return {
    name: defaultName(startupMode),
    warnings,
    discovery,
    peerAddress,
    network,
    startMember: (membership, bound, on) =>
      startMember({ ...options, ...on, peerAddress: bound }, membership),
    prepareResync: (membership, forked) => prepareResync(directory, membership, forked),
    markClone: (membership) =>
      withStorageErrors(directory, () => writeShopFile(directory, { ...membership, copy: true })),
    createShop: async (shop, name, bound) => {
      const bootstrap = { kind: 'create', shop, name } as const;
      const http = options.http ?? DEFAULT_HTTP;
      const membership = await bootstrapIfRequested(directory, bootstrap, http, () => Promise.resolve(bound));
      if (membership === null) throw new ShopFileError(errorDetail('shopNotCreated'));
      await withStorageErrors(directory, () => writeShopFile(directory, membership));
      return membership;
    },
    saveGrant: async (identity, grant) => {
      const { bootstrap, roster } = Welcome.parse(grant.bootstrap);
      const membership = { node: identity.node, bootstrap, joined: roster, started: false };
      await withStorageErrors(directory, () => saveGrant(createKeyStore(directory), identity, grant));
      await withStorageErrors(directory, () => writeShopFile(directory, membership));
      return membership;
    },
    commitEpoch: async () => {
      const archive = await commitEpoch(directory);
      if (archive !== null) log.info(`Recovered the shop. The previous records are in ${archive}.`);
    },
    archiveForRejoin: async () => {
      const archive = await archiveForRejoin(directory, log);
      log.info(movedMessage(archive));
      return archive;
    },
    archive: async () => {
      log.info(movedMessage(await withStorageErrors(directory, () => archiveMemberData(directory))));
    },
    log,
    onFatal,
  };
}

export const defaultName = (mode: StartupMode) =>
  (mode.kind === 'member' ? undefined : mode.name) ?? computerName();

export const movedMessage = (archive: string) => `Moved the previous shop's data to ${archive}.`;

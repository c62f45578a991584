/** The startup mode requested on the command line, checked against the data directory. Pure. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { canonical } from '#shared/domain/canonical.ts';
import type { ClusterFile } from './cluster-file.ts';
import { type MembershipRecord, ShopFileError } from '../data-dir/shop-file.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import type { RestoreRequest } from '#shared/contract/backups.ts';

export type StartupMode =
  /** Resume the directory's shop, or wait unjoined if it has none. */
  | Readonly<{ kind: 'resume'; name?: string | undefined }>
  /** If unjoined, join with an invitation or key file as soon as the shop is reachable. */
  | Readonly<{ kind: 'join'; invitation: string; name?: string | undefined }>
  | Readonly<{ kind: 'key'; path: string; name?: string | undefined }>
  /** Create a shop with this name, or resume it. */
  | Readonly<{ kind: 'create'; shop: string; name: string }>
  /** Restore a backup into a directory without a shop. */
  | Readonly<RestoreRequest & { kind: 'restore'; askPassphrase?: (() => Promise<string>) | undefined }>
  /** Run as this member of the shop in a cluster file. */
  | Readonly<{ kind: 'member'; path: string; cluster: ClusterFile; node: string }>;

/**
 * Returns the membership to start with, or null if there is none yet. Throws ShopFileError if the directory
 * belongs to a different shop or node than requested.
 */
export function resolveMembership(
  directory: string,
  stored: MembershipRecord | null,
  mode: StartupMode,
): MembershipRecord | null {
  switch (mode.kind) {
    case 'resume':
    case 'join':
    case 'key':
    case 'restore':
      return stored;
    case 'create':
      if (stored !== null && stored.bootstrap.shop !== mode.shop) {
        throw new ShopFileError(errorDetail('shopExists', { directory, shop: stored.bootstrap.shop }));
      }
      return stored;
    case 'member': {
      const requested = membershipFromClusterFile(mode);
      if (stored === null) return requested;
      // A cluster file describes only the first epoch.
      if (stored.bootstrap.epoch !== 0 && stored.bootstrap.clusterId === requested.bootstrap.clusterId)
        return stored;
      if (stored.node === requested.node && isSameBootstrap(stored.bootstrap, requested.bootstrap))
        return stored;
      throw new ShopFileError(
        errorDetail('memberMismatch', {
          directory,
          member: stored.node,
          shop: stored.bootstrap.shop,
          path: mode.path,
          asked: mode.node,
        }),
      );
    }
  }
}

function membershipFromClusterFile({
  path,
  cluster,
  node,
}: StartupMode & { kind: 'member' }): MembershipRecord {
  const { clusterId, shop, members, authority } = cluster;
  const bootstrap = { clusterId, epoch: 0, shop, members, authority };
  if (!members.some(({ id }) => id === node)) {
    const ids = members.map(({ id }) => id).join(', ');
    throw new ShopFileError(errorDetail('unknownMember', { path, member: node, ids }));
  }
  return { node, started: false, joined: null, bootstrap };
}

/** Every member must have written the identical first log entry. */
function isSameBootstrap(a: BootstrapRecord, b: BootstrapRecord): boolean {
  return canonical(a) === canonical(b);
}

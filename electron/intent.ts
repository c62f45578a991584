/** The startup mode requested on the command line, checked against the data directory. Pure. */
import { trouble } from '../shared/contract/troubles.ts';
import { canonical } from '../shared/domain/canonical.ts';
import type { ClusterFile } from './cluster-file.ts';
import { type Belonging, BelongingError } from './found.ts';
import type { Founding } from './replica/envelope.ts';

export type Intent =
  /** Resume the directory's shop, or wait unjoined if it has none. */
  | Readonly<{ kind: 'goOn'; name?: string | undefined }>
  /** If unjoined, join with an invitation or key file as soon as the shop is reachable. */
  | Readonly<{ kind: 'join'; invitation: string; name?: string | undefined }>
  | Readonly<{ kind: 'key'; path: string; name?: string | undefined }>
  /** Create a shop with this name, or resume it. */
  | Readonly<{ kind: 'found'; shop: string; name: string }>
  /** Run as this member of the shop in a cluster file. */
  | Readonly<{ kind: 'member'; path: string; cluster: ClusterFile; node: string }>;

/**
 * Returns the membership to start with, or null if there is none yet. Throws ShopFileError if the directory
 * belongs to a different shop or node than requested.
 */
export function belongingFor(directory: string, known: Belonging | null, intent: Intent): Belonging | null {
  switch (intent.kind) {
    case 'goOn':
    case 'join':
    case 'key':
      return known;
    case 'found':
      if (known !== null && known.founding.shop !== intent.shop) {
        throw new BelongingError(trouble('holdsShop', { directory, shop: known.founding.shop }));
      }
      return known;
    case 'member': {
      const wanted = memberBelonging(intent);
      if (known === null) return wanted;
      if (known.node === wanted.node && isSameFounding(known.founding, wanted.founding)) return known;
      throw new BelongingError(
        trouble('holdsMember', {
          directory,
          member: known.node,
          shop: known.founding.shop,
          path: intent.path,
          asked: intent.node,
        }),
      );
    }
  }
}

function memberBelonging({ path, cluster, node }: Intent & { kind: 'member' }): Belonging {
  const { v, clusterId, shop, members, authority } = cluster;
  const founding = { v, clusterId, epoch: 0, shop, members, authority };
  if (!members.some(({ id }) => id === node)) {
    const ids = members.map(({ id }) => id).join(', ');
    throw new BelongingError(trouble('noMember', { path, member: node, ids }));
  }
  return { node, started: false, joined: null, founding };
}

/** Every member must have written the identical first log entry. */
function isSameFounding(one: Founding, other: Founding): boolean {
  return canonical(one) === canonical(other);
}

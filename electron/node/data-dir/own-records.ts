/** Checks that a data directory's records are those of the node in its `shop.json`. Each check throws ShopFileError. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { readBootstrapRecord } from '../../cluster/replica/read-bootstrap.ts';
import type { Storage } from '../../cluster/storage/types.ts';
import { recordsDir } from './access.ts';
import type { Owner } from './owner-file.ts';
import { type MembershipRecord, ShopFileError } from './shop-file.ts';

/** A node that has lost acknowledged entries must not vote under its old ID. */
export function assertNotLost({ opened }: Storage, { started }: MembershipRecord, directory: string): void {
  const { snapshot, entries, damaged } = opened;
  if (!started || snapshot !== null || entries.length > 0 || damaged) return;
  throw new ShopFileError(errorDetail('recordsMissing', { directory }));
}

/** Another member's records contain that member's votes. */
export function assertOwner(
  owner: Owner | null,
  { node, bootstrap }: MembershipRecord,
  directory: string,
): void {
  if (owner === null) return;
  if (owner.clusterId !== bootstrap.clusterId) throw foreignShopError(directory, owner.shop, bootstrap.shop);
  if (owner.node === node) return;
  throw new ShopFileError(
    errorDetail('recordsNodeMismatch', { directory: recordsDir(directory), theirs: owner.node, own: node }),
  );
}

/** Rejects if the log was bootstrapped by a different shop. */
export async function assertOwnRecords(
  storage: Storage,
  { bootstrap, node, joined }: MembershipRecord,
  directory: string,
) {
  const stored = await readBootstrapRecord(storage);
  if (stored === null) return;
  const { clusterId, epoch, shop, members } = stored;
  const isOwn = clusterId === bootstrap.clusterId && epoch === bootstrap.epoch;
  if (isOwn && (joined !== null || members.some(({ id }) => id === node))) return;
  throw foreignShopError(directory, shop, bootstrap.shop);
}

function foreignShopError(directory: string, theirs: string, own: string): ShopFileError {
  return new ShopFileError(errorDetail('recordsShopMismatch', { directory, theirs, own }));
}

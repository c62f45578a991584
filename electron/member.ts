/**
 * Starts a shop member from its data directory: opens storage, increments the boot counter and runs the
 * workstation.
 */
import { trouble } from '../shared/contract/troubles.ts';
import type { Finding } from '../shared/contract/health.ts';
import { watchRoom } from './disk-room.ts';
import type { Discovery } from './discovery/types.ts';
import { type Belonging, BelongingError, writeBelonging } from './found.ts';
import { inDirectory, recordsOf, withRoom } from './in-directory.ts';
import type { Address } from './links/types.ts';
import type { Logger } from './logging/logger.ts';
import type { Meters } from './metrics/meters.ts';
import { createKeyStore, startBoot } from './membership/identity/key-store.ts';
import { Removals } from './membership/identity/removals.ts';
import { claimRecords, type Owner, ownerOf } from './records-owner.ts';
import { foundingOf } from './replica/founding-of.ts';
import { layout } from './storage/files.ts';
import { openStorage } from './storage/open.ts';
import type { Storage } from './storage/types.ts';
import { type RunningWorkstation, startWorkstation, type MemberEvents } from './workstation.ts';

export type MemberOptions = Readonly<{
  directory: string;
  http: Address | null;
  link: Address;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  findings: readonly Finding[];
  meters: Meters;
  log: Logger;
  fatal: (cause: unknown) => void;
}> &
  MemberEvents;

/** Rejects with ShopFileError, StorageError or IdentityError, leaving nothing open. */
export async function startMember(options: MemberOptions, belonging: Belonging): Promise<RunningWorkstation> {
  const { directory, log, fatal } = options;
  const { clusterId, shop } = belonging.founding;
  // Check before modifying anything, since misplaced records may need to be moved back.
  const owner = await inDirectory(directory, () => ownerOf(recordsOf(directory)));
  assertNobodyElses(owner, belonging, directory);
  const storage = await openStorage(recordsOf(directory));
  let workstation: RunningWorkstation;
  let noting = Promise.resolve();
  try {
    for (const { message } of storage.opened.findings) log.warn(message);
    assertNotLost(storage, belonging, directory);
    await assertOwnRecords(storage, belonging, directory);
    const claim = () => claimRecords(recordsOf(directory), { node: belonging.node, clusterId, shop });
    if (owner === null) await withRoom(directory, () => inDirectory(directory, claim));
    const found = storage.opened.findings.map(
      ({ message, why }) => ({ code: 'records', what: message, trouble: why }) as const,
    );
    const room = watchRoom(layout(recordsOf(directory)).log);
    const findings = () => [...room(), ...found, ...options.findings];
    const store = createKeyStore(directory);
    const identity = await withRoom(directory, () => inDirectory(directory, () => startBoot(store)));
    const authorities = await store.readAuthorities();
    const removals = await Removals.open(store, (cause) =>
      log.error({ err: cause }, 'Could not access the list of removed members.'),
    );
    const member = { ...options, ...belonging, identity, authorities, removals, store, storage, findings };
    workstation = await startWorkstation({ ...member, written: () => noting });
  } catch (cause) {
    await storage.close();
    throw cause;
  }
  // From here on, the workstation owns the storage.
  try {
    await noteStarted(directory, belonging, workstation, (note) => (noting = note.catch(fatal)));
  } catch (cause) {
    await workstation.stop();
    throw cause;
  }
  return workstation;
}

/** A node that has lost acknowledged entries must not vote under its old ID. */
function assertNotLost({ opened }: Storage, { started }: Belonging, directory: string): void {
  const { snapshot, entries, damaged } = opened;
  if (!started || snapshot !== null || entries.length > 0 || damaged) return;
  throw new BelongingError(trouble('recordsGone', { directory }));
}

/**
 * Sets `started` in shop.json once the log has entries. For a joiner that happens after startup.
 * @param onDeferred receives the write if it is deferred
 */
async function noteStarted(
  directory: string,
  belonging: Belonging,
  workstation: RunningWorkstation,
  later: (note: Promise<void>) => unknown,
): Promise<void> {
  if (belonging.started) return;
  const note = () => inDirectory(directory, () => writeBelonging(directory, { ...belonging, started: true }));
  if (belonging.joined === null || workstation.appliedIndex > 0) return note();
  const stop = workstation.watchHealth(() => {
    if (workstation.appliedIndex === 0) return;
    stop();
    later(note());
  });
}

/** Another member's records contain that member's votes. */
function assertNobodyElses(owner: Owner | null, { node, founding }: Belonging, directory: string): void {
  if (owner === null) return;
  if (owner.clusterId !== founding.clusterId) throw otherShops(directory, owner.shop, founding.shop);
  if (owner.node === node) return;
  throw new BelongingError(
    trouble('recordsOfAnother', { directory: recordsOf(directory), theirs: owner.node, own: node }),
  );
}

/** Rejects if the log was bootstrapped by a different shop. */
async function assertOwnRecords(storage: Storage, { founding, node, joined }: Belonging, directory: string) {
  const held = await foundingOf(storage);
  if (held === null) return;
  const { clusterId, epoch, shop, members } = held;
  const isOwn = clusterId === founding.clusterId && epoch === founding.epoch;
  if (isOwn && (joined !== null || members.some(({ id }) => id === node))) return;
  throw otherShops(directory, shop, founding.shop);
}

function otherShops(directory: string, theirs: string, own: string): BelongingError {
  return new BelongingError(trouble('recordsOfAnotherShop', { directory, theirs, own }));
}

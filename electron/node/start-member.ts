/**
 * Starts a shop member from its data directory: opens storage, extends the boot chain and runs the
 * workstation.
 */
import { watchFreeSpace } from './data-dir/free-space.ts';
import { DivergenceReporter } from './data-dir/diverged-exports.ts';
import { openKnownBoots } from './data-dir/known-boots.ts';
import { type MembershipRecord, writeShopFile } from './data-dir/shop-file.ts';
import { withStorageErrors, recordsDir, retryWithReserve, shopKeysDir } from './data-dir/access.ts';
import { createKeyStore, startBoot } from '../cluster/membership/identity/key-store.ts';
import { RevocationCache } from '../cluster/membership/identity/revocations.ts';
import { writeOwner, readOwner } from './data-dir/owner-file.ts';
import { readNotices } from './recovery/notice.ts';
import { assertNotLost, assertOwner, assertOwnRecords } from './data-dir/own-records.ts';
import type { Keychain } from '../platform/keychain.ts';
import { openContacts, openControlOutbox, openOutbox } from '../printers/outbox/outbox-file.ts';
import { KeyFiles } from '../cluster/secrets/key-files.ts';
import { storagePaths } from '../cluster/storage/paths.ts';
import { openStorage, restoreReserve } from '../cluster/storage/open.ts';
import { freeBytes } from '../cluster/storage/reserve.ts';
import { SyncTracker } from './sync-tracker.ts';
import { type RunningWorkstation, startWorkstation } from './workstation/workstation.ts';
import type { MemberSettings } from './workstation/options.ts';

export type MemberOptions = MemberSettings & Readonly<{ keychain?: Keychain }>;

/** Rejects with ShopFileError, StorageError or IdentityError, leaving nothing open. */
export async function startMember(
  options: MemberOptions,
  membership: MembershipRecord,
): Promise<RunningWorkstation> {
  const { directory, log, onFatal } = options;
  const { clusterId, shop } = membership.bootstrap;
  // Check before modifying anything, since misplaced records may need to be moved back.
  const owner = await withStorageErrors(directory, () => readOwner(recordsDir(directory)));
  assertOwner(owner, membership, directory);
  const storage = await openStorage(recordsDir(directory));
  let workstation: RunningWorkstation;
  let pendingWrite = Promise.resolve();
  try {
    for (const { message } of storage.opened.warnings) log.warn(message);
    assertNotLost(storage, membership, directory);
    await assertOwnRecords(storage, membership, directory);
    const claim = () => writeOwner(recordsDir(directory), { node: membership.node, clusterId, shop });
    if (owner === null) await retryWithReserve(directory, () => withStorageErrors(directory, claim));
    const storageWarnings = storage.opened.warnings.map(
      ({ message, reason }) => ({ code: 'dataDamaged', detail: message, error: reason }) as const,
    );
    const spaceWarnings = watchFreeSpace(storagePaths(recordsDir(directory)).log, async (path) => {
      // The next start may find the disk full again. A failure is tried again with the next check.
      await restoreReserve(recordsDir(directory)).catch(() => undefined);
      return freeBytes(path);
    });
    const warnings = () => [...spaceWarnings(), ...storageWarnings, ...options.warnings()];
    const store = createKeyStore(directory);
    const identity = await retryWithReserve(directory, () =>
      withStorageErrors(directory, () => startBoot(store)),
    );
    const authorities = await store.readAuthorities();
    const removals = await RevocationCache.open(store, (cause) =>
      log.error({ err: cause }, 'Could not access the list of removed members.'),
    );
    const member = { ...options, ...membership, identity, authorities, removals, store, storage, warnings };
    workstation = await startWorkstation({
      ...member,
      notices: await readNotices(directory, log),
      sync: await SyncTracker.open(recordsDir(directory), log),
      knownBoots: await openKnownBoots(directory, log),
      divergences: await DivergenceReporter.open(directory),
      openOutbox: () => openOutbox(directory, log),
      controls: await openControlOutbox(directory, log),
      contacts: await openContacts(directory, log),
      isDiskFull: () => spaceWarnings().some(({ code }) => code === 'diskFull'),
      trustsClock: process.env.PRINTRAFT_TRUST_CLOCK === '1',
      shopKeys: new KeyFiles(shopKeysDir(directory), options.keychain, log),
      flushWrites: () => pendingWrite,
    });
  } catch (cause) {
    await storage.close();
    throw cause;
  }
  // From here on, the workstation owns the storage.
  try {
    await markStarted(directory, membership, workstation, (write) => (pendingWrite = write.catch(onFatal)));
  } catch (cause) {
    await workstation.stop();
    throw cause;
  }
  return workstation;
}

/**
 * Sets `started` in shop.json once the log has entries. For a joiner that happens after startup.
 * @param onDeferred receives the write if it is deferred
 */
async function markStarted(
  directory: string,
  membership: MembershipRecord,
  workstation: RunningWorkstation,
  onDeferred: (write: Promise<void>) => unknown,
): Promise<void> {
  if (membership.started) return;
  const write = () =>
    withStorageErrors(directory, () => writeShopFile(directory, { ...membership, started: true }));
  if (membership.joined === null || workstation.appliedIndex > 0) return write();
  const stop = workstation.watchHealth(() => {
    if (workstation.appliedIndex === 0) return;
    stop();
    onDeferred(write());
  });
}

/** Stages today's form of an earlier release's data folder, and checks it. The folder itself is only read. */
import { randomBytes } from 'node:crypto';
import { StateError } from '../../cluster/replica/errors.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { KEY_BYTES } from '../../platform/aes-gcm.ts';
import { makeDirectory } from '../../platform/files.ts';
import type { Keychain } from '../../platform/keychain.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { UpgradeStep } from '#shared/contract/format.ts';
import { recordsDir, shopKeysDir } from '../data-dir/access.ts';
import { assertNotLost, assertOwner, assertOwnRecords } from '../data-dir/own-records.ts';
import { readOwner } from '../data-dir/owner-file.ts';
import { keyIdsIn, upgradeRecords, usesKey } from './upgrade-records.ts';
import { readCopy } from './read-copy.ts';
import type { Release } from './releases.ts';
import { stageSideFiles } from './side-files.ts';
import { writeStorage } from './write-storage.ts';

export type Conversion = Readonly<{
  directory: string;
  keychain?: Keychain | undefined;
  log: Logger;
  onStep: (step: UpgradeStep) => void;
}>;

export async function convertFolder(
  from: Release,
  staging: string,
  { directory, keychain, log, onStep }: Conversion,
): Promise<void> {
  onStep('reading');
  await makeDirectory(staging);
  const membership = await stageSideFiles(from, directory, staging);
  // Records that were mixed up between folders must stay in the format of the folder that they belong in.
  assertOwner(await readOwner(recordsDir(directory)), membership, directory);
  const stored = await readCopy(from, directory, staging);

  onStep('converting');
  const [keyId] = keyIdsIn(stored.records);
  const shopKey =
    keyId === undefined ? null : await new KeyFiles(shopKeysDir(directory), keychain, log).get(keyId);
  // If the shop's key is out of reach, such as in a locked keychain, `SecretStore` seals the new secrets with it later.
  const key = shopKey ?? randomBytes(KEY_BYTES);
  const records =
    stored.meta.index === 0 ? [] : await upgradeRecords(from.format, stored.records, Date.now(), key);

  onStep('saving');
  if (shopKey === null && usesKey(records, key))
    await new KeyFiles(shopKeysDir(staging), keychain, log).add(key);
  await writeStorage(recordsDir(staging), { ...stored, records }, membership.bootstrap);

  onStep('checking');
  const storage = await openStorage(recordsDir(staging));
  try {
    assertNotLost(storage, membership, directory);
    await assertOwnRecords(storage, membership, directory);
    // A snapshot that does not match its checksum is set aside on opening. Loading one checks its digest.
    if (stored.meta.index !== (storage.opened.snapshot?.index ?? storage.opened.entries.length))
      throw new StateError('the converted records could not be read back');
    if (storage.opened.snapshot !== null) await loadSnapshot(storage, () => true);
  } finally {
    await storage.close();
  }
}

/** Verifies a backup and turns it into a data directory. Every function rejects with BackupError. */
import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BackupFile, InspectedBackup, RestoreRequest } from '#shared/contract/backups.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError } from '../../api/backups-interface.ts';
import type { InitialMember } from '../../cluster/service/bootstrap.ts';
import { filesDir, shopKeysDir } from '../data-dir/access.ts';
import { startNewEpoch } from '../data-dir/new-epoch.ts';
import type { MembershipRecord } from '../data-dir/shop-file.ts';
import { BlobStore } from '../../files/library/blob-store.ts';
import { type BlobRef, fileIdOf } from '../../files/library/blobs.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { MemberRow } from '../../cluster/membership/roster/types.ts';
import type { Keychain } from '../../platform/keychain.ts';
import { saveOriginals } from '../recovery/notice.ts';
import { StateError } from '../../cluster/replica/errors.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { fileSize, listDirectory } from '../../platform/files.ts';
import { releaseOfBackup } from '../upgrade/releases.ts';
import { upgradeBackup } from '../upgrade/upgrade-backup.ts';
import { FILES, type Manifest, peekArchive, withArchive } from './archive.ts';
import { matchesChecksum } from './checksum.ts';
import { withBackupErrors } from './errors.ts';
import { unwrapKey } from './passphrase.ts';

/** A verified backup. `key` is null if its secrets will be left out. */
export type RestorePlan = Readonly<{
  backup: BackupFile;
  blobs: readonly BlobRef[];
  key: Uint8Array | null;
  passphrase: string;
}>;

export type RestoreTarget = Readonly<{ directory: string; keychain?: Keychain; log: Logger }>;

export const assertNoShop = (directory: string): Promise<void> =>
  withBackupErrors(directory, async () => {
    if ((await listDirectory(directory)).includes('shop.json'))
      throw new BackupError(errorDetail('backupInUse', { path: directory }));
  });

const verifyArchive = (path: string) =>
  withBackupErrors(path, async () => {
    // The version comes first, because a newer format may have another checksum.
    const first = await peekArchive(path);
    if (!(await matchesChecksum(path))) throw new BackupError(errorDetail('backupDamaged'));
    return first;
  });

/** Verifies a backup, and tells what can be known of it without a passphrase. */
export async function inspectBackup(path: string): Promise<InspectedBackup> {
  const first = await verifyArchive(path);
  if ('key' in first) return { path, createdAt: first.createdAt, encrypted: true };
  return { ...(await withPresentFiles(path, first)).summary, path };
}

/** Files that have gone from an automatic backup's folder are listed as missing, so the rest can still be restored. */
const withPresentFiles = (path: string, manifest: Manifest): Promise<Manifest> =>
  withBackupErrors(path, async () => {
    const { external, blobs, summary } = manifest;
    if (!external || blobs.length === 0) return manifest;
    const folder = join(dirname(path), FILES);
    if ((await fileSize(folder)) === null) throw new BackupError(errorDetail('backupFilesMissing'));
    const present = new Set(await listDirectory(folder));
    const gone = blobs
      .filter(({ name }) => !present.has(name) && name === fileIdOf(name))
      .map(({ name, fileName }) => ({ id: name, name: fileName }));
    return {
      ...manifest,
      blobs: blobs.filter(({ name }) => present.has(name)),
      summary: {
        ...summary,
        files: summary.files - gone.length,
        missingFiles: [...summary.missingFiles, ...gone],
      },
    };
  });

/**
 * Checks a restore without writing anything.
 * @param askPassphrase called if one is needed and the request has none
 */
export async function planRestore(
  directory: string,
  { path, passphrase = '', withoutSecrets = false }: RestoreRequest,
  askPassphrase?: () => Promise<string>,
): Promise<RestorePlan> {
  await assertNoShop(directory);
  const first = await verifyArchive(path);
  // An earlier release's passphrase protects only the secrets, so its backup can be restored without both.
  if ('key' in first || (first.summary.secrets === 'included' && !withoutSecrets)) {
    passphrase ||= (await askPassphrase?.()) ?? '';
    if (passphrase === '') throw new BackupError(errorDetail('backupNeedsPassphrase'));
  }
  const manifest = await withBackupErrors(path, () =>
    withArchive(path, (archive) => archive.manifest, passphrase),
  );
  const { summary, blobs, shopKey } = await withPresentFiles(path, manifest);
  const needsKey = summary.secrets === 'included' && !withoutSecrets;
  const key =
    shopKey === null || withoutSecrets || passphrase === '' ? null : await unwrapKey(shopKey, passphrase);
  const secrets = needsKey || summary.secrets === 'none' ? summary.secrets : 'omitted';
  return { backup: { ...summary, secrets, path }, blobs, key: needsKey ? key : null, passphrase };
}

/** The caller holds the directory's lock. A failure leaves the directory as it was. */
export async function restoreBackup(
  { directory, keychain, log }: RestoreTarget,
  { backup, blobs, key, passphrase }: RestorePlan,
  member: Omit<InitialMember, 'id'>,
): Promise<MembershipRecord> {
  await assertNoShop(directory);
  const restore = () =>
    withArchive(
      backup.path,
      async (archive) => {
        const { external, format } = archive.manifest;
        const release = releaseOfBackup(format);
        const { records, key: shopKey } = release
          ? await upgradeBackup(release, archive.records(), backup.createdAt, key)
          : { records: archive.records(), key };
        const pathOf = ({ name }: BlobRef) => join(dirname(backup.path), FILES, name);
        const read = (blob: BlobRef) => (external ? readFile(pathOf(blob)) : archive.readBlob(blob));
        const fill = async (staging: string, formerMembers: readonly MemberRow[]) => {
          await saveOriginals(staging, formerMembers);
          const store = new BlobStore(filesDir(staging));
          for (const blob of blobs) {
            if (await store.download(blob, () => read(blob), new AbortController().signal)) continue;
            throw new BackupError(
              external
                ? errorDetail('backupFileDamaged', { path: pathOf(blob) })
                : errorDetail('backupDamaged'),
            );
          }
          if (shopKey !== null) await new KeyFiles(shopKeysDir(staging), keychain, log).add(shopKey);
        };
        return startNewEpoch(directory, records, member, fill, { withoutSecrets: shopKey === null });
      },
      passphrase,
    );
  const membership = await withBackupErrors(directory, () => restore().catch(rethrowStateError));
  log.info(
    `Restored the backup of ${new Date(backup.createdAt).toISOString()}. Printer control is off until you turn it on.`,
  );
  log.info('Any people, tokens, channels and failure detector wait until you review them on Today.');
  if (backup.secrets === 'omitted') log.warn('Secrets were not restored. Enter the printers’ keys again.');
  for (const { name } of backup.missingFiles) log.warn(`The backup does not contain the file ${name}.`);
  return membership;
}

/** Opens the file only once it is being read, so that an error always has a listener. */
async function* readFile(path: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(path) as AsyncIterable<Uint8Array>;
}

function rethrowStateError(cause: unknown): never {
  throw cause instanceof StateError ? new BackupError(errorDetail('backupDamaged'), { cause }) : cause;
}

/** Decides what goes into a backup, starting from the state at one log index. */
import { FORMAT } from '#shared/contract/format.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import type { StoredFile } from '#shared/domain/files/schema.ts';
import { shopKeyId } from '#shared/domain/secrets/handlers.ts';
import { allFiles } from '#shared/domain/state/archives.ts';
import { BackupError, type PreparedBackup } from '../../api/backups-interface.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { type BlobRef, contentBlob, fileIdOf, thumbnailBlob } from '../../files/library/blobs.ts';
import type { FileLibrary } from '../../files/library/library.ts';
import type { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { encodeArchive, type Manifest } from './archive.ts';
import { wrapKey } from './passphrase.ts';
import { Encryption } from './encryption.ts';

/** What a running member provides for backups. */
export type BackupSource = Readonly<{
  state: () => Pick<StateMachine, 'shop' | 'bootstrap' | 'freeze'>;
  barrier: () => Promise<void>;
  library: Pick<FileLibrary, 'openBlob'>;
  shopKey: (id: string) => Promise<Uint8Array | null>;
}>;

export type CaptureOptions = Readonly<{
  createdAt: number;
  passphrase?: string | undefined;
  /** Stores a blob outside the archive. Resolves with whether it did. */
  storeBlob?: (blob: BlobRef, read: () => AsyncIterable<Uint8Array>) => Promise<boolean>;
}>;

/** Rejects with BackupError or the system error. A file that cannot be fetched is listed instead. */
export async function captureBackup(
  source: BackupSource,
  { createdAt, passphrase, storeBlob }: CaptureOptions,
): Promise<PreparedBackup> {
  // Without a majority, the local state is the best there is.
  await source.barrier().catch(() => undefined);
  const state = source.state();
  const { shop, bootstrap } = state;
  if (bootstrap === null) throw new BackupError(errorDetail('backupNoShop'));
  const { records } = state.freeze();
  const files = allFiles(shop);
  const jobs = shop.jobs.size + shop.archive.jobs.length;
  const keyId = shopKeyId(shop.secrets.values());

  const shopKey = passphrase === undefined ? null : await wrapKey(await readKey(source, keyId), passphrase);
  const encryption = passphrase === undefined ? undefined : await Encryption.create(passphrase);
  const open = (blob: BlobRef) => source.library.openBlob(files.get(fileIdOf(blob.name)) as StoredFile, blob);
  async function* read(blob: BlobRef): AsyncGenerator<Uint8Array> {
    yield* (await open(blob)).createReadStream() as AsyncIterable<Uint8Array>;
  }
  const include = async (blob: BlobRef) => {
    try {
      if (storeBlob) return await storeBlob(blob, () => read(blob));
      await (await open(blob)).close();
      return true;
    } catch (cause) {
      if (cause instanceof LibraryError) return false;
      throw cause;
    }
  };
  const blobs: Manifest['blobs'] = [];
  const missingFiles = [];
  for (const file of files.values()) {
    for (const blob of blobsOf(file)) {
      if (await include(blob)) blobs.push({ ...blob, fileName: file.name });
      else if (blob.name === file.id) missingFiles.push({ id: file.id, name: file.name });
    }
  }
  const summary = {
    shop: bootstrap.shop,
    createdAt,
    jobs,
    files: files.size - missingFiles.length,
    missingFiles,
    secrets: keyId === undefined ? 'none' : shopKey === null ? 'omitted' : 'included',
  } as const;
  const manifest = {
    format: FORMAT,
    summary,
    shopKey,
    external: storeBlob !== undefined,
    blobs,
  };
  return { summary, stream: () => encodeArchive(manifest, records, read, encryption) };
}

async function readKey(source: BackupSource, id: string | undefined): Promise<Uint8Array> {
  const key = id === undefined ? new Uint8Array() : await source.shopKey(id);
  if (key === null) throw new BackupError(errorDetail('backupKeyMissing'));
  return key;
}

/** Several plates can have the same picture. */
function blobsOf(file: StoredFile): Iterable<BlobRef> {
  const blobs = [contentBlob(file), ...file.thumbnails.map((thumbnail) => thumbnailBlob(file.id, thumbnail))];
  return new Map(blobs.map((blob) => [blob.name, blob])).values();
}

/** The backup file: a ZIP with a manifest, the snapshot records and the library. See docs/development/cluster.md#backups. */
import { PassThrough, Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import type { Entry } from 'yauzl';
import { ZipFile } from 'yazl';
import { z } from 'zod';
import { BackupSummary } from '#shared/contract/backups.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError } from '../../api/backups-interface.ts';
import { coalesceChunks } from '../../api/clients/time-slices.ts';
import { BlobName, type BlobRef } from '../../files/library/blobs.ts';
import { openAtomicFile } from '../../platform/atomic-write.ts';
import { SECRET_MODE } from '../../platform/files.ts';
import { openZip } from '../../platform/zip.ts';
import { releaseOfBackup } from '../upgrade/releases.ts';
import { CHECKSUM_BYTES, matchesChecksum, withChecksum } from './checksum.ts';
import { WrappedKey } from './passphrase.ts';
import { Encryption } from './encryption.ts';

/** The folder of blobs, inside the archive or next to it. */
export const FILES = 'files';
const MANIFEST = 'manifest.json';
const RECORDS = 'records.jsonl';
const MIB = 1024 * 1024;
const MAX_TEXT_BYTES = 128 * MIB;
/** Far more than hashes, ids and times can be compressed by. */
const MAX_RATIO = 50;

const Header = z.object({ format: z.int() });
/** All that can be read of a backup without its passphrase. It takes the place of the manifest. */
const Cover = Header.extend({ createdAt: z.number(), key: WrappedKey });
type Cover = z.infer<typeof Cover>;
const Manifest = Header.extend({
  summary: BackupSummary,
  blobs: z.array(z.object({ name: BlobName, sizeBytes: z.int().nonnegative(), fileName: z.string() })),
  /** The blobs are next to the archive, shared with other automatic backups. */
  external: z.boolean(),
  /** Null without a passphrase. The key is empty if the shop has no secrets. */
  shopKey: WrappedKey.nullable(),
});
export type Manifest = z.infer<typeof Manifest>;

type Bytes = AsyncIterable<Uint8Array>;

export async function* encodeArchive(
  manifest: Manifest,
  records: Iterable<string>,
  readBlob: (blob: BlobRef) => Bytes,
  encryption?: Encryption,
): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile();
  const output = zip.outputStream.pipe(new PassThrough());
  const fail = (cause: Error) => output.destroy(cause);
  zip.on('error', fail);
  let input: Readable | undefined;
  const {
    format,
    summary: { createdAt },
  } = manifest;
  const options = { mtime: new Date(createdAt), mode: 0o100600, compressionLevel: encryption ? 0 : 1 };
  const add = (name: string, read: () => AsyncIterable<string | Uint8Array>) =>
    zip.addReadStreamLazy(encryption?.storedName(name) ?? name, options, (provide) => {
      if (output.destroyed) return;
      input = Readable.from(encryption?.encrypt(name, read()) ?? read(), { objectMode: false }).on(
        'error',
        fail,
      );
      provide(null, input);
    });
  if (encryption) {
    const cover: Cover = { format, createdAt, key: encryption.wrappedKey };
    zip.addBuffer(Buffer.from(JSON.stringify(cover, null, 2)), MANIFEST, options);
  }
  add(MANIFEST, () => Readable.from(JSON.stringify(manifest, null, 2)));
  add(RECORDS, () => coalesceChunks(withNewlines(records)));
  if (!manifest.external)
    for (const blob of manifest.blobs) add(`${FILES}/${blob.name}`, () => readBlob(blob));
  zip.end({ forceZip64Format: false, comment: '0'.repeat(CHECKSUM_BYTES) });
  try {
    yield* withChecksum(output);
  } finally {
    input?.destroy();
  }
}

/**
 * Gives the file its name only after it has been synced and read back. Rejects with BackupError or the system error.
 * @param beforeWrite receives the size of each chunk, and throws to cancel
 */
export async function saveArchive(
  path: string,
  source: Bytes,
  beforeWrite?: (bytes: number) => void,
): Promise<void> {
  const file = await openAtomicFile(path, SECRET_MODE);
  try {
    for await (const chunk of source) {
      beforeWrite?.(chunk.length);
      await file.write(chunk);
    }
    await file.commit(async (written) => {
      if (!(await matchesChecksum(written)))
        throw new BackupError(errorDetail('backupNotVerified', { path }));
    });
  } finally {
    await file.discard();
  }
}

export type Archive = Readonly<{
  manifest: Manifest;
  records: () => AsyncIterable<string>;
  readBlob: (blob: BlobRef) => Bytes;
}>;

/**
 * Keeps an archive open during `use`. Does not verify its checksum. Rejects with BackupError or the system error.
 * @param passphrase needed if it is encrypted
 */
export const withArchive = <T>(
  path: string,
  use: (archive: Archive) => Promise<T> | T,
  passphrase = '',
): Promise<T> =>
  withEntries(path, async (open) => {
    const first = await readFirstEntry(open());
    if ('key' in first && passphrase === '') throw new BackupError(errorDetail('backupNeedsPassphrase'));
    const entries = open('key' in first ? await Encryption.open(first.key, passphrase) : undefined);
    return use({
      manifest: 'key' in first ? await readManifest(entries, Manifest) : first,
      records: () => splitLines(entries.read(RECORDS), entries.limitOf(RECORDS, 8 * MIB)),
      readBlob: ({ name, sizeBytes }) => entries.read(`${FILES}/${name}`, sizeBytes),
    });
  });

/** Returns the manifest, or the cover of an encrypted archive. Rejects like `withArchive`. */
export const peekArchive = (path: string): Promise<Manifest | Cover> =>
  withEntries(path, (open) => readFirstEntry(open()));

type Entries = Readonly<{
  read: (name: string, maxBytes?: number) => Bytes;
  /** The most that is parsed in one piece, so that a small file cannot exhaust the memory. */
  limitOf: (name: string, harmlessBytes: number) => number;
}>;

async function withEntries<T>(
  path: string,
  use: (open: (encryption?: Encryption) => Entries) => Promise<T>,
): Promise<T> {
  const zip = await openZip(path).catch(rethrowAsDamaged);
  const entries = new Map<string, Entry>();
  const listEntries = async () => {
    for await (const entry of zip.eachEntry()) entries.set(entry.fileName, entry);
  };
  const open = (encryption?: Encryption): Entries => {
    const find = (name: string) => entries.get(encryption?.storedName(name) ?? name);
    return {
      async *read(name, maxBytes = Infinity) {
        try {
          const entry = find(name);
          if (entry === undefined) throw new Error(`no ${name}`);
          const stored = (await zip.openReadStreamPromise(entry)) as Bytes;
          let size = 0;
          for await (const chunk of encryption?.decrypt(name, stored) ?? stored) {
            size += chunk.length;
            if (size > maxBytes) throw new Error(`${name} is too large`);
            yield chunk;
          }
        } catch (cause) {
          rethrowAsDamaged(cause);
        }
      },
      limitOf: (name, harmlessBytes) =>
        Math.min(MAX_TEXT_BYTES, Math.max(harmlessBytes, MAX_RATIO * (find(name)?.compressedSize ?? 0))),
    };
  };
  try {
    await listEntries().catch(rethrowAsDamaged);
    return await use(open);
  } finally {
    zip.close();
  }
}

const readFirstEntry = (entries: Entries) => readManifest(entries, z.union([Manifest, Cover]));

async function readManifest<T>({ read, limitOf }: Entries, schema: z.ZodType<T>): Promise<T> {
  try {
    const value = await json(read(MANIFEST, limitOf(MANIFEST, MIB)));
    const { format } = Header.parse(value);
    if (format > FORMAT) throw new BackupError(errorDetail('backupNewer'));
    if (format !== FORMAT && releaseOfBackup(format) === undefined)
      throw new BackupError(errorDetail('backupOlder'));
    return schema.parse(value);
  } catch (cause) {
    rethrowAsDamaged(cause);
  }
}

function rethrowAsDamaged(cause: unknown): never {
  if (cause instanceof BackupError || (cause instanceof Error && 'syscall' in cause)) throw cause;
  throw new BackupError(errorDetail('backupDamaged'), { cause });
}

function* withNewlines(lines: Iterable<string>): Generator<string> {
  for (const line of lines) yield `${line}\n`;
}

/** `node:readline` can also split at U+2028, which JSON does not escape. */
async function* splitLines(source: Bytes, maxLength: number): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of source) {
    const [first = '', ...lines] = decoder.decode(chunk, { stream: true }).split('\n');
    if (rest.length + first.length > maxLength) throw new BackupError(errorDetail('backupDamaged'));
    lines.unshift(rest + first);
    rest = lines.pop() ?? '';
    yield* lines;
  }
}

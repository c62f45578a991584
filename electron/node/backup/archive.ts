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

/** The folder of blobs, inside the archive or next to it. */
export const FILES = 'files';
const MANIFEST = 'manifest.json';
const RECORDS = 'records.jsonl';
const MIB = 1024 * 1024;
const MAX_TEXT_BYTES = 128 * MIB;
/** Far more than hashes, ids and times can be compressed by. */
const MAX_RATIO = 50;

const Header = z.object({ format: z.int() });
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
): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile();
  const output = zip.outputStream.pipe(new PassThrough());
  const fail = (cause: Error) => output.destroy(cause);
  zip.on('error', fail);
  let input: Readable | undefined;
  const options = { mtime: new Date(manifest.summary.createdAt), mode: 0o100600, compressionLevel: 1 };
  const add = (name: string, read: () => AsyncIterable<string | Uint8Array> | string) =>
    zip.addReadStreamLazy(name, options, (provide) => {
      if (output.destroyed) return;
      input = Readable.from(read(), { objectMode: false }).on('error', fail);
      provide(null, input);
    });
  add(MANIFEST, () => JSON.stringify(manifest, null, 2));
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

/** Keeps an archive open during `use`. Does not verify its checksum. Rejects with BackupError or the system error. */
export async function withArchive<T>(path: string, use: (archive: Archive) => Promise<T> | T): Promise<T> {
  const zip = await openZip(path).catch(rethrowAsDamaged);
  const entries = new Map<string, Entry>();
  async function* read(name: string, maxBytes = Infinity): AsyncGenerator<Uint8Array> {
    try {
      const entry = entries.get(name);
      if (entry === undefined || entry.uncompressedSize > maxBytes) throw new Error(`no valid ${name}`);
      yield* (await zip.openReadStreamPromise(entry)) as Bytes;
    } catch (cause) {
      rethrowAsDamaged(cause);
    }
  }
  /** The most that is parsed in one piece, so that a small file cannot exhaust the memory. */
  const limitOf = (name: string, harmlessBytes: number) =>
    Math.min(MAX_TEXT_BYTES, Math.max(harmlessBytes, MAX_RATIO * (entries.get(name)?.compressedSize ?? 0)));
  const readManifest = async () => {
    for await (const entry of zip.eachEntry()) entries.set(entry.fileName, entry);
    const value = await json(read(MANIFEST, limitOf(MANIFEST, MIB)));
    const { format } = Header.parse(value);
    if (format > FORMAT) throw new BackupError(errorDetail('backupNewer'));
    if (format !== FORMAT && releaseOfBackup(format) === undefined)
      throw new BackupError(errorDetail('backupOlder'));
    return Manifest.parse(value);
  };
  try {
    return await use({
      manifest: await readManifest().catch(rethrowAsDamaged),
      records: () => splitLines(read(RECORDS), limitOf(RECORDS, 8 * MIB)),
      readBlob: ({ name, sizeBytes }) => read(`${FILES}/${name}`, sizeBytes),
    });
  } finally {
    zip.close();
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

/** Bounded access to an untrusted ZIP file. Nothing is extracted to disk. */
import { isUtf8 } from 'node:buffer';
import { crc32 } from 'node:zlib';
import { XMLParser } from 'fast-xml-parser';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import { openZip } from '../../platform/zip.ts';
import { blameFile, SlicedFileError } from './errors.ts';
import { type Excerpt, HEAD_BYTES, TAIL_BYTES, toExcerpt } from './gcode.ts';

const MAX_ENTRIES = 10_000;
const MAX_HEADER_BYTES = 4096;
const MAX_UNPACKED_BYTES = 8 * 1024 ** 3;
/** G-code and meshes compress by a factor of about 5, and a ZIP bomb by about 1,000. */
const MAX_RATIO = 200;
/** Below this size, any ratio is harmless. */
const HARMLESS_BYTES = 16 * 1024 * 1024;
/** XML is parsed on the event loop. */
const MAX_XML_BYTES = 256 * 1024;

const PATH_OUTSIDE = 'A path points outside the archive.';
const unsafe = (detail: string) => new SlicedFileError('unsafeArchive', { detail });

export function checkExpansion(packed: number, unpacked: number): void {
  if (unpacked > MAX_UNPACKED_BYTES || unpacked > Math.max(HARMLESS_BYTES, packed * MAX_RATIO)) {
    throw unsafe('It expands to an implausible size.');
  }
}

async function listEntries(zip: ZipFile, keepsNamesakes: boolean): Promise<Map<string, Entry>> {
  if (zip.entryCount > MAX_ENTRIES) throw unsafe('It has too many entries.');
  const entries = new Map<string, Entry>();
  let unpacked = 0;
  for await (const entry of zip.eachEntry()) {
    if (entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength > MAX_HEADER_BYTES) {
      throw unsafe('An entry has an oversized header.');
    }
    // Cura starts every name with a slash, which stands for the root of the package.
    const name = entry.fileNameRaw.toString().replaceAll('\\', '/').replace(/^\//, '');
    if (yauzl.validateFileName(name) !== null) throw unsafe(PATH_OUTSIDE);
    unpacked += entry.uncompressedSize;
    checkExpansion(entry.compressedSize, entry.uncompressedSize);
    checkExpansion(zip.fileSize, unpacked);
    const key = name.toLowerCase();
    // No entry's own name starts with a slash.
    entries.set(keepsNamesakes && entries.has(key) ? `/${entries.size}/${key}` : key, entry);
  }
  return entries;
}

/** Entry names are in lower case, without a leading slash. A missing entry reads as empty. */
export class Archive {
  readonly #zip: ZipFile;
  readonly #entries: Map<string, Entry>;

  private constructor(zip: ZipFile, entries: Map<string, Entry>) {
    this.#zip = zip;
    this.#entries = entries;
  }

  /**
   * Checks the archive's directory, calls `use` and closes the file. Rejects with SlicedFileError or the system's error.
   * With `keepsNamesakes`, `Part.stl` does not replace `part.stl`, but is listed under a name of its own.
   */
  static async open<T>(
    path: string,
    use: (archive: Archive) => Promise<T>,
    { keepsNamesakes = false } = {},
  ): Promise<T> {
    const zip = await openZip(path, { decodeStrings: false }).catch((error: unknown) => {
      // The directory comes last in a ZIP file, so a truncated file loses it first.
      throw blameFile(error, 'truncated');
    });
    try {
      return await use(new Archive(zip, await listEntries(zip, keepsNamesakes)));
    } catch (error) {
      throw blameFile(error, 'damaged');
    } finally {
      zip.close();
    }
  }

  get names(): string[] {
    return [...this.#entries.keys()];
  }

  /** Refuses the leading slashes that only Cura's packages need. */
  assertRelativeNames(): void {
    for (const { fileNameRaw } of this.#entries.values()) {
      if (/^[/\\]/.test(fileNameRaw.toString())) throw unsafe(PATH_OUTSIDE);
    }
  }

  /** An entry's name as the archive spells it, and whether it is compressed. */
  describe(name: string): Readonly<{ path: string; isCompressed: boolean }> {
    const entry = this.#entries.get(name);
    return { path: entry?.fileNameRaw.toString() ?? name, isCompressed: entry?.compressionMethod !== 0 };
  }

  /** An entry's name without its folders. */
  fileName(name: string): string {
    return this.path(name).at(-1) ?? '';
  }

  /** An entry's folders, and then its name. macOS does not mark its UTF-8, and Windows uses an old code page. */
  path(name: string): string[] {
    const entry = this.#entries.get(name);
    const path =
      entry === undefined || isUtf8(entry.fileNameRaw)
        ? this.describe(name).path
        : yauzl.getFileNameLowLevel(entry.generalPurposeBitFlag, entry.fileNameRaw, entry.extraFields, false);
    const names = path.split(/[/\\]/);
    // An extra field can state another path than the one that was checked.
    if (names.includes('..')) throw unsafe(PATH_OUTSIDE);
    return names;
  }

  size(name: string): number {
    return this.#entries.get(name)?.uncompressedSize ?? 0;
  }

  /** Fails as soon as the entry exceeds its declared size, and at the end if the checksum is wrong. */
  async *chunks(name: string): AsyncGenerator<Buffer> {
    const entry = this.#entries.get(name);
    if (!entry) return;
    let checksum = 0;
    try {
      for await (const chunk of (await this.#zip.openReadStreamPromise(entry)) as AsyncIterable<Buffer>) {
        checksum = crc32(chunk, checksum);
        yield chunk;
      }
    } catch (error) {
      throw blameFile(error, 'damaged');
    }
    if (checksum !== entry.crc32) throw new SlicedFileError('damaged');
  }

  /** The first `limit` bytes. */
  async head(name: string, limit: number): Promise<Buffer> {
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of this.chunks(name)) {
      chunks.push(chunk);
      length += chunk.length;
      if (length > limit) break;
    }
    return Buffer.concat(chunks, Math.min(length, limit));
  }

  /** The whole entry, or nothing if it is larger than `limit`. */
  async read(name: string, limit: number): Promise<Buffer> {
    return this.size(name) > limit ? Buffer.alloc(0) : this.head(name, limit);
  }

  /** Attributes become string properties. The elements named in `lists` are always arrays. */
  async xml(name: string, lists: readonly string[] = []): Promise<unknown> {
    const text = (await this.head(name, MAX_XML_BYTES)).toString();
    if (/<!(?:DOCTYPE|ENTITY)/i.test(text)) throw unsafe('It declares XML entities.');
    if (this.size(name) > MAX_XML_BYTES) return undefined;
    return new XMLParser({
      ignoreAttributes: false,
      attributeNamePrefix: '',
      parseTagValue: false,
      isArray: (tag) => lists.includes(tag),
    }).parse(text) as unknown;
  }

  /**
   * Reads an excerpt of a G-code entry. Reaching the tail means inflating all of it, so a large entry's tail is read
   * only on request.
   */
  async gcode(name: string, { needsTail }: { needsTail: boolean }): Promise<Excerpt> {
    const size = this.size(name);
    if (!needsTail && size > HEAD_BYTES + TAIL_BYTES)
      return toExcerpt(await this.head(name, HEAD_BYTES), null, size);
    const tailStart = Math.max(HEAD_BYTES, size - TAIL_BYTES);
    const head: Buffer[] = [];
    const tail: Buffer[] = [];
    let offset = 0;
    for await (const chunk of this.chunks(name)) {
      if (offset < HEAD_BYTES) head.push(chunk.subarray(0, HEAD_BYTES - offset));
      if (offset + chunk.length > tailStart) tail.push(chunk.subarray(Math.max(0, tailStart - offset)));
      offset += chunk.length;
    }
    return toExcerpt(Buffer.concat(head), Buffer.concat(tail), size);
  }
}

/** Finds out what files hold beyond their headers: heights, pictures, objects and usage profiles. */
import {
  isModel,
  isScanned,
  isUnread,
  lacksHotends,
  lacksObjects,
  lacksPicture,
  type LibraryFile,
} from '#shared/domain/files/schema.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import { type InspectedFile, LibraryError } from '../../api/library-interface.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { readLayout } from '../slicer/plate-layout.ts';
import type { BlobStore, Upload } from './blob-store.ts';
import type { Copies } from './copies.ts';
import { type Parser, SHOP } from './parser.ts';
import type { LibraryPorts } from './ports.ts';
import { Profiles } from './profiles.ts';
import type { FileRecords } from './records.ts';
import { blameDisk, checkedSource, parseUpload } from './upload.ts';

type Dependencies = Readonly<{
  ports: LibraryPorts;
  records: FileRecords;
  copies: Copies;
  parser: Parser;
  signal: AbortSignal;
}>;

export class Scanner {
  readonly #ports: LibraryPorts;
  readonly #store: BlobStore;
  readonly #records: FileRecords;
  readonly #copies: Copies;
  readonly #parser: Parser;
  readonly #signal: AbortSignal;
  readonly #profiles: Profiles;
  /** The files scanned since the start. Scanning one again would draw no more pictures. */
  readonly #scanned = new Set<string>();

  constructor({ ports, records, copies, parser, signal }: Dependencies) {
    this.#ports = ports;
    this.#store = ports.store;
    this.#records = records;
    this.#copies = copies;
    this.#parser = parser;
    this.#signal = signal;
    this.#profiles = new Profiles({
      store: ports.store,
      signal,
      obtain: async (file) => {
        // An intact copy is checked without its lock, which a start would have to wait for.
        if ((await ports.store.verify(file.id, signal)) !== 'intact') await copies.fetchContent(file);
      },
      onError: (err) => {
        if (!(err instanceof LibraryError)) ports.log.warn({ err }, 'Could not scan a file.');
      },
    });
  }

  /** Scans a file, draws the pictures that it lacks and commits the result, unless that has been done. */
  scan(id: string, person = SHOP): Promise<void> {
    return this.#copies.locked(`scan ${id}`, async () => {
      if (lacksHotends(await this.#records.find(id))) await this.#readHotends(id);
      const file = await this.#records.find(id);
      if (isUnread(file)) return this.#readAgain(file);
      if (
        isScanned(file) &&
        (this.#scanned.has(id) || !file.plates.some((plate) => lacksPicture(plate) || lacksObjects(plate)))
      )
        return;
      const { plates, pictures } = await this.#profiles.scan(file, person);
      // Jobs wait for the scan, so a full disk must not hold it up.
      const thumbnails = await this.#copies.storeThumbnails(id, pictures).catch(() => []);
      await this.#ports.submit({ type: 'file.scan', id, plates, thumbnails });
      this.#scanned.add(id);
    });
  }

  async usageProfile(id: string, plateIndex: number): Promise<UsageProfile | null> {
    const file = await this.#records.find(id).catch(() => undefined);
    const plate = file?.plates.find(({ index }) => index === plateIndex);
    return file && plate ? this.#profiles.get(file, plate) : null;
  }

  async inspect(
    name: string,
    source: AsyncIterable<Uint8Array>,
    plateIndex: number | null,
  ): Promise<InspectedFile> {
    const inspect = async ({ path, hash }: Upload) => {
      // An upload must not wait for this, so it does not share the parser's lock.
      const { metadata, thumbnails } = await this.#copies.locked('inspector', () => parseUpload(path));
      if (isModel(metadata)) throw new LibraryError('notSliced');
      const { format, plates } = metadata;
      const plate =
        (plates.length === 1 ? plates[0] : plates.find(({ index }) => index === plateIndex)) ?? null;
      const file = this.#ports.shop().files.get(hash);
      const found = { fileId: file?.id ?? null, metadata, plate };
      if (plate === null) return { ...found, thumbnail: null, profile: null };
      const known = file && isScanned(file) && (await this.#store.has(hash)) && findPlate(file, plate.index);
      const scanned = known
        ? { plate: known, profile: await this.#profiles.get(file, known) }
        : await this.#profiles.inspect({ path, format, plate });
      const layout = format === '3mf' && { layout: await readLayout(path, plate.index) };
      return {
        ...found,
        thumbnail: thumbnails.get(plate.index) ?? null,
        profile: null,
        ...scanned,
        ...layout,
      };
    };
    try {
      return await this.#store
        .withUpload(checkedSource(source, undefined, this.#signal), inspect)
        .catch(blameDisk);
    } catch (cause) {
      if (cause instanceof LibraryError || cause instanceof Unavailable) throw cause;
      this.#ports.log.warn({ err: cause }, `Could not inspect ${name}.`);
      throw new LibraryError('fileUnavailable', { cause });
    }
  }

  /** Scans a file that a slicer has just written, and finds its outlines. Null unless it has a plate that can be scanned. */
  async examine(path: string) {
    const { format, plates } = (await this.#copies.locked('inspector', () => parseUpload(path))).metadata;
    const [plate] = plates;
    return plate ? this.#profiles.inspect({ path, format, plate, outlines: true }) : null;
  }

  /** Resolves once nothing is being scanned. */
  idle(): Promise<void> {
    return this.#profiles.idle();
  }

  /** Reads a project that an earlier release stored, to find what slicing it would lose. If that fails, it waits for a person. */
  async #readAgain({ id, format, mesh: known }: LibraryFile): Promise<void> {
    await this.#copies.findAndFetch(id);
    const { mesh } = await this.#parser
      .readModel({ path: this.#store.path(id), format }, this.#signal, SHOP)
      .catch((error: unknown) => {
        if (!(error instanceof LibraryError) || known === null) throw error;
        return { mesh: { ...known, loses: 'settings' as const } };
      });
    await this.#ports.submit({ type: 'file.scan', id, plates: [], mesh });
  }

  async #readHotends(id: string): Promise<void> {
    await this.#copies.findAndFetch(id);
    const { metadata } = await this.#parser.parse(this.#store.path(id));
    await this.#ports.submit({ type: 'file.scan', id, plates: metadata.plates });
  }
}

/** Writes the library's models out again, for a slicer or a download. */
import { open, stat } from 'node:fs/promises';
import type { Author } from '#shared/domain/access/permissions.ts';
import { isModel, type ProjectSlicer } from '#shared/domain/files/schema.ts';
import { AS_DRAWN, type Placement } from '#shared/domain/parts/schema.ts';
import type { PlacedFile } from '#shared/domain/slicing/packing.ts';
import { LibraryError } from '../../api/library-interface.ts';
import type { ProjectOptions } from '../models/write-project.ts';
import { STL } from '../slicer/model-format.ts';
import type { BlobStore } from './blob-store.ts';
import type { Copies } from './copies.ts';
import { type Parser, personOf, SHOP } from './parser.ts';
import type { FileRecords } from './records.ts';
import { blameDisk } from './upload.ts';

type Dependencies = Readonly<{
  store: BlobStore;
  records: FileRecords;
  copies: Copies;
  parser: Parser;
  signal: AbortSignal;
}>;

export class ModelWriter {
  readonly #store: BlobStore;
  readonly #records: FileRecords;
  readonly #copies: Copies;
  readonly #parser: Parser;
  readonly #signal: AbortSignal;

  constructor({ store, records, copies, parser, signal }: Dependencies) {
    this.#store = store;
    this.#records = records;
    this.#copies = copies;
    this.#parser = parser;
    this.#signal = signal;
  }

  /**
   * Writes a copy of a model that holds only its geometry, so that a slicer can safely read it: a binary STL that rests
   * on the bed as `placement` says, or a STEP file without its texts, which is left as drawn. Fetches the model if
   * necessary. Resolves with the STL's outline from above. Rejects with LibraryError, or with the reason of `signal`.
   */
  async writeGeometry(id: string, path: string, placement: Placement, signal: AbortSignal, person = SHOP) {
    const file = await this.#copies.findAndFetch(id);
    if (!isModel(file)) throw new LibraryError('notModel');
    const copy = { path, scalePercent: placement.scalePercent, down: placement.down };
    const request = { path: this.#store.path(id), format: file.format, copy };
    return (await this.#parser.readModel(request, signal, person).catch(blameDisk)).outline ?? [];
  }

  /** Writes a 3MF with one model, which has a colour for each of these STL files. Rejects like `writeGeometry`. */
  async joinBodies(bodies: readonly string[], to: string, signal: AbortSignal): Promise<void> {
    await this.#parser.readModel({ bodies, to }, signal, SHOP).catch(blameDisk);
  }

  /** Like `writeGeometry`, for a 3MF with copies of several models. */
  async writePlate(
    placed: readonly PlacedFile[],
    options: ProjectOptions,
    to: string,
    signal: AbortSignal,
    person = SHOP,
  ): Promise<void> {
    await this.#records.tryToCatchUp();
    const models = await Promise.all(
      placed.map(async ({ id, ...model }) => {
        const file = await this.#records.find(id);
        if (file.mesh === null) throw new LibraryError('notModel');
        await this.#copies.fetchContent(file);
        return { ...model, path: this.#store.path(id), format: file.format };
      }),
    );
    await this.#parser.readModel({ ...options, models, to }, signal, person).catch(blameDisk);
  }

  async openGeometry(id: string, placement: Placement = AS_DRAWN, author: Author = {}) {
    const file = await this.#records.find(id);
    await this.#store.requireSpace(file.mesh ? file.mesh.triangles * STL.facetBytes : 0);
    const write = (path: string) => this.writeGeometry(id, path, placement, this.#signal, personOf(author));
    return { file, ...(await this.#openWritten(write)) };
  }

  async openPlate(placed: readonly PlacedFile[], slicer: ProjectSlicer, author: Author = {}) {
    await this.#store.requireSpace(0).catch(blameDisk);
    return this.#openWritten((path) =>
      this.writePlate(placed, { slicer }, path, this.#signal, personOf(author)),
    );
  }

  /** The temporary file stays readable through its handle after it has been deleted. */
  #openWritten(write: (path: string) => Promise<unknown>) {
    return this.#store.withUpload([], async ({ path }) => {
      await write(path);
      const { size } = await stat(path);
      return { sizeBytes: size, stream: (await open(path)).createReadStream() };
    });
  }
}

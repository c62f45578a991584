/**
 * Parses one upload and one model at a time, which bounds the memory and the share of the event loop that parsing takes.
 * People take turns, and sliced files do not wait for models.
 */
import { type Author, principalId } from '#shared/domain/access/permissions.ts';
import { isModel } from '#shared/domain/files/schema.ts';
import type { ModelRequest, ProjectRequest } from '../models/read.ts';
import { readModelInWorker } from '../models/run-worker.ts';
import type { SlicedFile } from '../slicer/sliced-file.ts';
import { FairQueue } from './fair-queue.ts';
import { blameUpload, parseUpload } from './upload.ts';

/** The workstation's own work takes its turns under this name. */
export const SHOP = '';
export const personOf = ({ principal }: Author) => (principal ? principalId(principal) : SHOP);

export class Parser {
  readonly #signal: AbortSignal;
  readonly #uploads = new FairQueue();
  readonly #models = new FairQueue();

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  async parse(path: string, person = SHOP): Promise<SlicedFile> {
    const sliced = await this.#inTurn(this.#uploads, person, () => parseUpload(path));
    if (!isModel(sliced.metadata)) return sliced;
    const { mesh, picture } = await this.readModel(
      { path, format: sliced.metadata.format },
      this.#signal,
      person,
    );
    return {
      // A project's own printer is never used.
      metadata: { ...sliced.metadata, printerModel: null, nozzleUm: null, ...(mesh && { mesh }) },
      thumbnails: new Map(picture && [[1, picture]]),
    };
  }

  /** Whether a file is a model or a sliced file. A 3MF is also a ZIP file, and browsers rename some to `.zip`. */
  canParse(path: string, person: string): Promise<boolean> {
    return this.#inTurn(this.#uploads, person, () => parseUpload(path)).then(
      () => true,
      () => false,
    );
  }

  readModel(request: ModelRequest | ProjectRequest, signal: AbortSignal, person: string) {
    const either = AbortSignal.any([signal, this.#signal]);
    return this.#inTurn(this.#models, person, () => readModelInWorker(request, either)).catch(blameUpload);
  }

  /** Resolves once nothing is being parsed. */
  async idle(): Promise<void> {
    await Promise.all([this.#uploads.idle(), this.#models.idle()]);
  }

  #inTurn<T>(queue: FairQueue, person: string, task: () => Promise<T>): Promise<T> {
    return queue.run(person, () => {
      this.#signal.throwIfAborted();
      return task();
    });
  }
}

/** Looks up the records of files, live or archived. */
import type { LibraryFile, StoredFile } from '#shared/domain/files/schema.ts';
import { liveOrArchived, storedFile } from '#shared/domain/state/archives.ts';
import { LibraryError } from '../../api/library-interface.ts';
import type { LibraryPorts } from './ports.ts';

export class FileRecords {
  readonly #ports: LibraryPorts;

  constructor(ports: LibraryPorts) {
    this.#ports = ports;
  }

  get(id: string): LibraryFile | undefined {
    return liveOrArchived(this.#ports.shop(), 'files', id);
  }

  /** Like `get`, but the file may also be an attachment. */
  getStored(id: string): StoredFile | undefined {
    return storedFile(this.#ports.shop(), id);
  }

  /** Like `get`, but also finds a file that another workstation added a moment ago. Rejects with `fileNotFound`. */
  find(id: string): Promise<LibraryFile> {
    return this.#require(() => this.get(id));
  }

  /** Like `find`, but the file may also be an attachment. */
  findStored(id: string): Promise<StoredFile> {
    return this.#require(() => this.getStored(id));
  }

  /** Catches up with the log if possible. Contents never change, so they stay readable without a majority. */
  async tryToCatchUp(): Promise<void> {
    await this.#ports.barrier().catch(() => undefined);
  }

  async #require<T>(lookUp: () => T | undefined): Promise<T> {
    if (lookUp() === undefined) await this.#ports.barrier();
    const file = lookUp();
    if (file === undefined) throw new LibraryError('fileNotFound');
    return file;
  }
}

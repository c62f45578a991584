/** The simulated Moonraker's `gcodes` folder. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { type HttpCall, readUpload, storeUpload } from '../../../simulator/server.ts';
import { ApiError } from './api-error.ts';
import { metadataOf, thumbnailsOf } from './metadata.ts';

type FilePorts = Readonly<{
  /** Returns an upload as it will be stored. */
  damage: (content: Buffer) => Buffer;
  klipperRuns: () => boolean;
  onChange: (action: 'create_file' | 'delete_file', path: string) => void;
}>;

export class SimulatedFiles {
  readonly #printer: SimulatedPrinter;
  readonly #ports: FilePorts;

  constructor(printer: SimulatedPrinter, ports: FilePorts) {
    this.#printer = printer;
    this.#ports = ports;
  }

  metadata(path: string) {
    const file = this.#printer.files.get(path);
    if (file === undefined) throw new ApiError(404, 'Not Found');
    return metadataOf(file);
  }

  directory() {
    const { files, freeBytes: free, settings } = this.#printer;
    return {
      dirs: [],
      files: [...files.values()].map(({ name, sizeBytes }) => ({ filename: name, size: sizeBytes })),
      disk_usage: { total: settings.capacityBytes, used: settings.capacityBytes - free, free },
    };
  }

  async upload(call: HttpCall) {
    const { name, content, fields } = await readUpload(call);
    const { checksum, path: folder, print } = fields;
    if (checksum !== undefined && checksum !== createHash('sha256').update(content).digest('hex')) {
      throw new ApiError(422, 'Unprocessable Entity');
    }
    const path = folder ? `${folder}/${name}` : name;
    const stored = this.#ports.damage(content);
    const result = storeUpload(this.#printer, path, stored);
    if (result === 'inUse') throw new ApiError(403, 'Forbidden');
    if (result === 'storageFull') throw new ApiError(500, '[Errno 28] No space left on device');
    this.#ports.onChange('create_file', path);
    return {
      action: 'create_file',
      item: {
        modified: this.#printer.now / 1000,
        size: stored.length,
        permissions: 'rw',
        path,
        root: 'gcodes',
      },
      print_started: print === 'true' && this.#ports.klipperRuns() && this.#printer.start(path) === 'started',
      print_queued: false,
    };
  }

  read(path: string): Buffer {
    const { files } = this.#printer;
    const content = files.get(path)?.content;
    if (content) return content;
    for (const file of path.includes('.thumbs/') ? files.values() : [])
      for (const picture of thumbnailsOf(file))
        if (posix.join(posix.dirname(file.name), picture.relative_path) === path) return picture.content;
    throw new ApiError(404, 'Not Found');
  }

  remove(path: string) {
    const result = this.#printer.remove(path);
    if (result === 'inUse') throw new ApiError(403, 'Forbidden');
    if (result === 'fileMissing') throw new ApiError(400, `Invalid file path: gcodes/${path}`);
    this.#ports.onChange('delete_file', path);
    return { action: 'delete_file', item: { modified: 0, size: 0, permissions: '', path, root: 'gcodes' } };
  }
}

/** Sends an attempt's file to the printer, for its print loop. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { preflightFailure } from '../print-loop/attempt-reasons.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import type { AttemptMemory } from '../print-loop/reconciler.ts';
import { traysFor } from '../print-loop/tray-settings.ts';
import { uploadSource } from './upload-source.ts';

type Ports = LoopPorts & Readonly<{ report: () => PrinterReport; driver: () => Driver }>;

export class Uploader {
  readonly #ports: Ports;
  #upload: AbortController | null = null;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  abort(): void {
    this.#upload?.abort();
  }

  /** Uploads the attempt's file, and records the outcome in `memory`. */
  async upload(print: AttemptedPrint, memory: AttemptMemory): Promise<void> {
    const { shop, library, onUpload, now, report, driver } = this.#ports;
    const name = print.attempt.fileName;
    const file = shop().files.get(print.fileId);
    if (file === undefined) memory.failure = { code: 'fileUnavailable', detail: '' };
    else memory.failure = preflightFailure(shop(), print, report());
    if (file === undefined || memory.failure !== null) return;
    this.#upload = new AbortController();
    const { signal } = this.#upload;
    memory.uploads += 1;
    memory.uploadProblem = null;
    const unavailable = (cause: unknown): never => {
      // Drivers would report this as a problem of the printer.
      memory.uploadProblem = { code: 'fileUnavailable', detail: '' };
      throw cause;
    };
    try {
      onUpload(0);
      const { format, sizeBytes, ...source } = await uploadSource(library, file, print).catch(unavailable);
      const open = () => source.open().catch(unavailable);
      const onProgress = (sent: number) => onUpload(Math.min(1, sent / sizeBytes));
      const trays = traysFor(print, report());
      await driver().upload({ name, format, sizeBytes, trays, open, onProgress, signal });
      memory.uploaded = true;
    } catch (cause) {
      if (signal.aborted) return;
      if (cause instanceof DriverError) memory.uploadProblem ??= cause;
      throw cause instanceof LibraryError ? new DriverError('fileMissing') : cause;
    } finally {
      this.#upload = null;
      memory.enteredAt = now();
      onUpload(null);
    }
  }
}

/** A printer that the driver contract can be run against: a simulated one, or a real program. */
import { createHash } from 'node:crypto';
import { storeUpload } from '../../simulator/server.ts';
import type { RunningPrinter } from '../../simulator/simulated-printers.ts';

/**
 * What a test can do to a printer and learn about it. None of it may use our driver, which is what is being judged.
 * Each action resolves once the printer's own API shows its effect.
 */
export interface TestPrinter {
  readonly url: string;
  readonly secret: string;
  /**
   * A file that this printer stores unchanged. It prints until `finish` is called, or for several minutes, and can be
   * paused and cancelled meanwhile. As G-code, it should extrude a little.
   */
  readonly content: Buffer;
  /** Stores a file as a slicer would. */
  store(name: string, content: Buffer): Promise<unknown>;
  /** The SHA-1 of the bytes on the printer's storage, or null if there is no such file. */
  storedSha1(name: string): Promise<string | null>;
  /** The file of each print that has begun during this test, oldest first. Refused starts do not count. */
  starts(): Promise<string[]>;
  /** Starts a stored file, as a person at the printer would. */
  start(name: string): Promise<unknown>;
  /** Cancels the print, as a person at the printer would. */
  cancel(): Promise<unknown>;
  /** Lets the print run to its end. */
  finish(): Promise<unknown>;
  /** Moves the print past 0 %. Omit it if that happens by itself. */
  advance?(): Promise<unknown>;
  /** Stops the firmware with an error. Omit it if that cannot be provoked. */
  halt?(): Promise<unknown>;
}

export const sha1 = (content: Buffer) => createHash('sha1').update(content).digest('hex');

export function simulatedTestPrinter({ url, secret, printer }: RunningPrinter, content: Buffer): TestPrinter {
  return {
    url,
    secret,
    content,
    store: (name, bytes) => Promise.resolve(storeUpload(printer, name, bytes)),
    storedSha1: (name) => Promise.resolve(printer.files.get(name)?.sha1 ?? null),
    starts: () => Promise.resolve(printer.history.map((run) => run.file.name)),
    start: (name) => Promise.resolve(printer.start(name)),
    cancel: () => Promise.resolve(printer.cancel()),
    finish: () => Promise.resolve(printer.finish()),
    advance: () => Promise.resolve().then(() => printer.advance(printer.settings.printMs / 2)),
    halt: () => Promise.resolve().then(() => printer.halt()),
  };
}

/** Serves the pictures and files of outside prints, through whichever workstation is connected to the printer. */
import { z } from 'zod';
import { type Picture, SavedPrintFile } from '#shared/contract/print-files.ts';
import { type Author, Principal } from '#shared/domain/access/permissions.ts';
import type { Print } from '#shared/domain/model.ts';
import { type Library, LibraryError, type PrintableFiles } from '../../api/library-interface.ts';
import { DriverError } from '../drivers/driver.ts';
import { toPicture } from '../drivers/picture.ts';
import type { ShopAccess } from '../outbox/outbox.ts';
import { type Session, toFailure } from '../connection/supervisor.ts';
import { inspectOnPrinter } from './file-reader.ts';

/** The largest picture to fetch. In Base64, it has to fit into one message between workstations. */
const MAX_PICTURE_BYTES = 700_000;
const MAX_CACHED = 50;
/** How long a picture that could not be fetched is not requested again. */
const RETRY_MS = 30_000;

const Stored = z.object({ file: z.string(), plateIndex: z.int().nullable() });
const Save = Stored.extend({
  print: z.string(),
  author: z.object({ operator: z.string().optional(), principal: Principal.optional() }),
});

export type PrintFilePorts = ShopAccess &
  Readonly<{ library: PrintableFiles & Pick<Library, 'add' | 'openThumbnail'> }>;

/** Defines a request that runs where the printer is connected, and rejects with DriverError. */
type OnHolder = <P, R>(
  name: string,
  Params: z.ZodType<P>,
  Result: z.ZodType<R>,
  handler: (session: Session, params: P) => Promise<R>,
) => (printer: string, params: P) => Promise<R>;

export class PrintFiles {
  readonly #ports: PrintFilePorts;
  readonly #fetchPicture: (printer: string, params: z.output<typeof Stored>) => Promise<string | null>;
  readonly #save: (printer: string, params: z.output<typeof Save>) => Promise<SavedPrintFile>;
  /** The cached pictures by print id, the least recently used first. */
  readonly #pictures = new Map<string, Promise<Picture | null>>();
  /** Each printer's last queued download. They run in turn, so that a list of prints cannot swamp a small printer. */
  readonly #queues = new Map<string, Promise<unknown>>();

  constructor(ports: PrintFilePorts, onHolder: OnHolder) {
    this.#ports = ports;
    this.#fetchPicture = onHolder('printPicture', Stored, z.base64().nullable(), async (session, stored) => {
      const bytes = await this.#readPicture(session, stored);
      return bytes && bytes.length <= MAX_PICTURE_BYTES ? Buffer.from(bytes).toString('base64') : null;
    });
    this.#save = onHolder('savePrintFile', Save, SavedPrintFile, (...args) => this.#saveHere(...args));
  }

  /** See `Printers.printThumbnail`. */
  async thumbnail({ id, printer, outside, fileId, plateIndex }: Print): Promise<Picture | null> {
    const { shop, library } = this.#ports;
    if (fileId !== null && shop().files.has(fileId))
      return library.openThumbnail(fileId, plateIndex ?? undefined).catch(() => null);
    if (!outside?.file) return null;
    const picture = this.#pictures.get(id) ?? this.#queue(id, printer, { file: outside.file, plateIndex });
    this.#pictures.delete(id);
    this.#pictures.set(id, picture);
    for (const old of [...this.#pictures.keys()].slice(0, -MAX_CACHED)) this.#pictures.delete(old);
    return picture;
  }

  /** See `Printers.savePrintFile`. */
  async save(print: Print, author: Author = {}): Promise<SavedPrintFile> {
    const { id, printer, outside, fileId, plateIndex } = print;
    if (fileId !== null && this.#ports.shop().files.has(fileId)) return { ok: true, fileId };
    try {
      if (!outside?.file) throw new DriverError('fileMissing');
      const saved = await this.#save(printer, { print: id, file: outside.file, plateIndex, author });
      await this.#ports.barrier();
      return saved;
    } catch (cause) {
      return toFailure(cause);
    }
  }

  #queue(print: string, printer: string, stored: z.output<typeof Stored>): Promise<Picture | null> {
    const picture = Promise.resolve(this.#queues.get(printer))
      .then(() => this.#fetchPicture(printer, stored))
      .then(
        (text) => (text === null ? null : toPicture(Buffer.from(text, 'base64'))),
        () => {
          setTimeout(() => this.#pictures.delete(print), RETRY_MS).unref();
          return null;
        },
      );
    this.#queues.set(printer, picture);
    return picture;
  }

  async #readPicture({ driver, signal }: Session, { file, plateIndex }: z.output<typeof Stored>) {
    const described = await driver.describeFile?.(file);
    if (described?.thumbnail) return described.thumbnail();
    const inspected = await inspectOnPrinter(this.#ports.library, driver, file, plateIndex, signal);
    return inspected?.thumbnail?.bytes ?? null;
  }

  async #saveHere(
    { driver, signal }: Session,
    { print, file, plateIndex, author }: z.output<typeof Save>,
  ): Promise<SavedPrintFile> {
    const { library, submit } = this.#ports;
    if (driver.download === undefined) throw new DriverError('unsupportedControl');
    const { fileName, sizeBytes, stream } = await driver.download(file, signal);
    try {
      const added = await library.add(fileName, stream, { ...author, ...(sizeBytes && { sizeBytes }) });
      await submit({ type: 'print.linkFile', print, fileId: added.file.id, plateIndex });
      return { ok: true, fileId: added.file.id };
    } catch (cause) {
      if (!(cause instanceof LibraryError)) throw cause;
      if (cause.code === 'uploadInterrupted') throw new DriverError('unreachable');
      return { ok: false, error: cause.code };
    } finally {
      stream.destroy();
    }
  }
}

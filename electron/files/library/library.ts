/** The file library of one workstation, put together from its parts. See docs/development/orders-and-parts.md#the-library. */
import type { Addition } from '#shared/domain/ejection/schema.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { type Library, LibraryError } from '../../api/library-interface.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { openPackageWithText } from '../slicer/add-text.ts';
import { openBgcodeText, openPlateGcode } from '../slicer/plate-gcode.ts';
import { contentBlob } from './blobs.ts';
import { Copies } from './copies.ts';
import { Intake } from './intake.ts';
import { ModelWriter } from './model-writer.ts';
import { Parser } from './parser.ts';
import type { LibraryPorts } from './ports.ts';
import { FileRecords } from './records.ts';
import { Scanner } from './scanner.ts';

export class FileLibrary implements Library {
  readonly copies: Copies;
  readonly #ports: LibraryPorts;
  readonly #records: FileRecords;
  readonly #parser: Parser;
  readonly #scanner: Scanner;
  readonly #intake: Intake;
  readonly #models: ModelWriter;
  readonly #stopping = new AbortController();

  constructor(ports: LibraryPorts) {
    const { signal } = this.#stopping;
    this.#ports = ports;
    this.#records = new FileRecords(ports);
    this.#parser = new Parser(signal);
    this.copies = new Copies(ports, this.#records, signal);
    const parts = { ports, signal, records: this.#records, parser: this.#parser, copies: this.copies };
    this.#scanner = new Scanner(parts);
    this.#intake = new Intake({ ...parts, scanner: this.#scanner });
    this.#models = new ModelWriter({ ...parts, store: ports.store });
  }

  add: Intake['add'] = (...args) => this.#intake.add(...args);
  attach: Intake['attach'] = (...args) => this.#intake.attach(...args);

  scan: Scanner['scan'] = (...args) => this.#scanner.scan(...args);
  inspect: Scanner['inspect'] = (...args) => this.#scanner.inspect(...args);
  examine: Scanner['examine'] = (...args) => this.#scanner.examine(...args);
  usageProfile: Scanner['usageProfile'] = (...args) => this.#scanner.usageProfile(...args);

  writeGeometry: ModelWriter['writeGeometry'] = (...args) => this.#models.writeGeometry(...args);
  writePlate: ModelWriter['writePlate'] = (...args) => this.#models.writePlate(...args);
  joinBodies: ModelWriter['joinBodies'] = (...args) => this.#models.joinBodies(...args);
  openGeometry: ModelWriter['openGeometry'] = (...args) => this.#models.openGeometry(...args);
  openPlate: ModelWriter['openPlate'] = (...args) => this.#models.openPlate(...args);

  openBlob: Copies['openBlob'] = (...args) => this.copies.openBlob(...args);
  openThumbnail: Copies['openThumbnail'] = (...args) => this.copies.openThumbnail(...args);

  async openContent(id: string) {
    await this.#records.tryToCatchUp();
    const file = await this.#records.find(id);
    const handle = await this.copies.openBlob(file, contentBlob(file));
    return { file, stream: handle.createReadStream() };
  }

  async openAttachment(order: string, id: string) {
    await this.#records.tryToCatchUp();
    const { attachments = [] } = liveOrArchived(this.#ports.shop(), 'orders', order) ?? {};
    const attachment = attachments.find((listed) => listed.id === id);
    const file = this.#ports.shop().attachedFiles.has(id) ? this.#records.getStored(id) : undefined;
    if (attachment === undefined || file === undefined) throw new LibraryError('attachmentNotFound');
    const handle = await this.copies.openBlob(file, contentBlob(file));
    return { name: attachment.name, sizeBytes: file.sizeBytes, stream: handle.createReadStream() };
  }

  /** Like `openContent`, but unpacks one plate's G-code from any other format. */
  async openGcode(id: string, plateIndex: number) {
    const { file, stream } = await this.openContent(id);
    const { format } = file;
    if (format === 'gcode') return { sizeBytes: file.sizeBytes, stream };
    stream.destroy();
    if (file.plates.length === 0) throw new LibraryError('notSliced');
    if (format === 'bgcode') return { sizeBytes: null, stream: openBgcodeText(this.#ports.store.path(id)) };
    return openPlateGcode(this.#ports.store.path(id), format, plateIndex);
  }

  async openPackage(id: string, plateIndex: number, addition: Addition) {
    await this.copies.findAndFetch(id);
    return openPackageWithText(this.#ports.store.path(id), plateIndex, addition);
  }

  /** Interrupts all transfers. Resolves once no blob is being changed. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Unavailable('The workstation is shutting down.'));
    this.#ports.channel.close();
    await Promise.all([this.copies.idle(), this.#parser.idle(), this.#scanner.idle()]);
  }
}

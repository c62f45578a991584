/**
 * The driver for FlashForge's Adventurer 5M, 5M Pro and AD5X in LAN mode: JSON over HTTP, which has to be polled.
 *
 * Requests are those of `@ghosttypes/ff-api` 2.0, which is proven on hardware. States, units and error codes are from
 * FlashForge/Orca-Flashforge, and the differences between firmware versions from Parallel-7/flashforge-api-docs.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { FLASHFORGE_PORT, FLASHFORGE_START_OPTIONS } from '#shared/drivers/flashforge.ts';
import { resolveStartOptions } from '#shared/drivers/start-options.ts';
import {
  type CameraSource,
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
  START_REFUSALS,
  type StartRequest,
  type TraySetting,
  type Upload,
} from '../driver.ts';
import { Poller, withLifetime } from '../poller.ts';
import { FlashForgeClient, Refusal } from './client.ts';
import { jobFields, jobHeaders, jobKey } from './job.ts';
import { AD5X, hasStation, modelOf, PRO } from './machine.ts';
import { type Detail, FileNames } from './messages.ts';
import { askSerial } from './serial.ts';
import { toReport } from './status.ts';

/** The caller has just checked that it may start, and that must still hold when the start is sent. */
const MAX_PREPARING_MS = 8000;
const RECHECK_MS = 200;
/** `/gcodeList` names no more files than this. */
const MAX_LISTED = 10;
/** What an AD5X's screen offers. It heats by the material when it loads a slot. */
const MATERIALS = ['PLA', 'PLA-CF', 'PETG', 'PETG-CF', 'ABS', 'TPU'];

export const connectFlashForge: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  if (options.secret === '') throw new DriverError('keyMissing');
  const url = new URL(options.url);
  url.port ||= String(FLASHFORGE_PORT);
  const serial = options.identity ?? (await askSerial(url, options));
  if (serial === null) throw new DriverError('serialMissing');
  const client = new FlashForgeClient({ ...options, url: url.origin }, serial);
  const detail = await client.detail().catch(async (error: unknown) => {
    // A wrong serial number is refused like a wrong access code.
    const mayBeOther = error instanceof Refusal && error.code === 'wrongKey' && options.identity !== null;
    const actual = mayBeOther ? await askSerial(url, options) : null;
    throw (actual ?? serial) === serial ? error : new DriverError('identityChanged');
  });
  const driver = new FlashForgeDriver(options, client, serial, detail);
  await driver.status();
  return driver;
}

class FlashForgeDriver implements Driver {
  readonly info: Driver['info'];
  readonly controls: Controls;
  readonly setTray?: (setting: TraySetting) => Promise<void>;
  readonly #options: ConnectOptions;
  readonly #client: FlashForgeClient;
  readonly #poller: Poller;
  #detail: Detail;
  /** The `jobKey` of the last upload, if it was completed. */
  #uploaded: string | null = null;
  /** The file of a print that is over, for as long as its result may still be on the screen. */
  #endedFile: string | null;

  constructor(options: ConnectOptions, client: FlashForgeClient, serial: string, detail: Detail) {
    const model = modelOf(detail);
    this.#options = options;
    this.#client = client;
    this.#detail = detail;
    // A print that is being prepared has made no progress.
    this.#endedFile = detail.printProgress ? detail.printFileName : null;
    this.#poller = new Poller(options, () => this.#read());
    this.info = {
      identity: serial,
      fingerprint: null,
      name: detail.name,
      maker: 'FlashForge',
      model,
      version: detail.firmwareVersion,
      nozzleUm: detail.nozzleModel,
      slots: toReport(detail).trays.length || 1,
    };
    const command = (action: string) => () => this.#control('jobCtl_cmd', { jobID: '', action });
    this.controls = {
      pause: command('pause'),
      resume: command('continue'),
      cancel: command('cancel'),
      ...(model === PRO && {
        'set-light': ({ on }) => this.#control('lightControl_cmd', { status: on ? 'open' : 'close' }),
      }),
    };
    if (model === AD5X) this.setTray = (setting) => this.#describeSlot(setting);
  }

  /** The printer names its own address, which may not be the one that reaches it. */
  get camera(): CameraSource | null {
    const url = URL.parse(this.#detail.cameraStreamUrl ?? '');
    if (url?.protocol !== 'http:') return null;
    url.hostname = new URL(this.#options.url).hostname;
    return { kind: 'mjpeg', url: url.href };
  }

  status(): Promise<PrinterReport> {
    return this.#poller.status();
  }

  /** A task, such as changing filament, hides a result but still names its file. That is not a print being prepared. */
  async #read(): Promise<PrinterReport> {
    this.#detail = await this.#client.detail();
    const report = toReport(this.#detail);
    const { state, file, outcome } = report;
    if (state === 'busy' && outcome === null)
      return file === this.#endedFile ? { ...report, file: null } : report;
    if (state !== 'error') this.#endedFile = outcome === null ? null : file;
    return report;
  }

  /** The protocol has no checksum. The printer is told the size, and must confirm the upload. A complete list of files must have it. */
  async upload(file: Upload): Promise<void> {
    const { name, sizeBytes, trays = [] } = file;
    const { storage } = await this.status();
    if (sizeBytes > (storage?.freeBytes ?? Infinity)) throw new DriverError('storageFull');
    this.#uploaded = null;
    await this.#client.upload(file, jobHeaders(this.#detail, trays));
    const list = await this.#client.post('/gcodeList').catch(() => null);
    const listed = FileNames.parse(list?.gcodeList);
    if (listed !== null && listed.length < MAX_LISTED && !listed.includes(name))
      throw new DriverError('fileDiffers');
    this.#uploaded = jobKey(name, trays);
  }

  async start(request: StartRequest): Promise<void> {
    const fields = { fileName: request.name, ...(await this.#prepare(request).catch(notStarted)) };
    await this.#client.post('/printGcode', fields, request.ensureInTime).catch((error: unknown) => {
      if (error instanceof Refusal) notStarted(error);
      throw error;
    });
    this.#poller.refresh();
  }

  /** Returns the start's fields once the printer is ready for it. */
  async #prepare({ name, trays, options, ensureInTime }: StartRequest) {
    const deadline = performance.now() + Math.min(this.#options.timeoutMs ?? Infinity, MAX_PREPARING_MS);
    const { bedLevelling } = resolveStartOptions(FLASHFORGE_START_OPTIONS, this.info.model, options);
    const fields = () => jobFields(this.#detail, trays, bedLevelling === 'on');
    const known = toReport(this.#detail);
    let report = await this.status();
    requireIdle(report);
    // A result that the caller has not seen means a part on the plate, and dismissing it would erase its only trace.
    if (report.outcome !== null && (report.outcome !== known.outcome || report.file !== known.file))
      throw new DriverError('busy');
    // Throws if a slot cannot feed, while the result is still on the screen.
    fields();
    // Sources differ on whether an AD5X follows the map of the upload or that of the start, so both must be the same.
    if (trays.length > 0 && this.#uploaded !== jobKey(name, trays))
      throw new DriverError('refused', 'The file was not sent for these slots');
    if (report.outcome !== null) {
      // A result on the printer's screen blocks any start.
      await this.#client.control('stateCtrl_cmd', { action: 'setClearPlatform' }, ensureInTime);
      report = await this.#afterDismissing(report, deadline);
    }
    requireIdle(report);
    if (report.outcome !== null) throw new DriverError('notReady', 'Close the message on its screen');
    if (performance.now() > deadline) throw new DriverError('notReady', 'It answered too slowly');
    return fields();
  }

  /** Waits for the screen to close a result. Returns the report that follows, or the last one before `deadline`. */
  async #afterDismissing({ file }: PrinterReport, deadline: number): Promise<PrinterReport> {
    for (;;) {
      const report = await this.status();
      const isClosing = report.outcome === null ? report.state === 'busy' : report.file === file;
      if (!isClosing || performance.now() + 2 * RECHECK_MS > deadline) return report;
      await sleep(RECHECK_MS);
    }
  }

  async #describeSlot({ slot, material, colourHex }: TraySetting): Promise<void> {
    if (!hasStation(this.#detail) || !MATERIALS.includes(material) || colourHex === null)
      throw new DriverError('refused');
    await this.#control('msConfig_cmd', { slot, mt: material, rgb: colourHex.toUpperCase() });
  }

  async #control(cmd: string, args: object): Promise<void> {
    await this.#client.control(cmd, args);
    this.#poller.refresh();
  }
}

function requireIdle({ state, busyWith }: PrinterReport): void {
  if (state !== 'idle') throw new DriverError(state === 'error' ? 'notReady' : 'busy', busyWith?.text);
}

/** Rethrows an error as one that means that the print did not begin. */
function notStarted(cause: unknown): never {
  if (!(cause instanceof DriverError) || START_REFUSALS.includes(cause.code)) throw cause;
  throw new DriverError(cause instanceof Refusal ? 'refused' : 'notReady', cause.detail, { cause });
}

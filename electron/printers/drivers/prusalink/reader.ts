/** Reads a printer with few requests: its status at every poll, and what seldom changes in turns. */
import {
  type Limits,
  type PrinterInfo,
  type PrinterReport,
  unknownTray,
} from '#shared/contract/printer-status.ts';
import { NO_MARKS } from '#shared/domain/machines/schema.ts';
import { DriverError } from '../driver.ts';
import { type HttpClient, optionalJson, parseJson } from '../http.ts';
import {
  Info,
  Job,
  JobFile,
  NO_INFO,
  Status,
  StorageList,
  type UploadStorage,
  type Version,
} from './messages.ts';
import { Tracker } from './tracker.ts';

const MMU_SLOTS = 5;
/** The limits of an MK3. PrusaLink itself accepts 5 °C more, at which the firmware stops with an error. */
const PI_LIMITS: Limits = { nozzleC: 300, bedC: 120, speeds: [] };
const KEPT_FILES = 20;
const TURNS = ['nothing', 'info', 'job', 'storage'] as const;

export class Reader {
  readonly isPi: boolean;
  readonly tracker: Tracker;
  /** The latest status. */
  status: Status | null = null;
  /** The id to send commands for. Reports omit it while a job is loading. */
  jobId: number | null = null;
  /** The name of that job's file. */
  jobFile: string | null = null;
  storage: UploadStorage | null = null;
  /** The files of the latest jobs, by their names in reports. */
  readonly printed = new Map<string, JobFile>();
  readonly #http: HttpClient;
  readonly #version: Version;
  #identity: string | null;
  #info = NO_INFO;
  /** The last answer about the job, and the state and id that the status had then. */
  #job: Readonly<{ key: string; job: Job | null }> | null = null;
  #polls = 0;
  #isAllDue = true;

  constructor(http: HttpClient, version: Version, identity: string | null) {
    this.#http = http;
    this.#version = version;
    this.#identity = identity;
    this.isPi = version.original !== null;
    this.tracker = new Tracker(this.isPi);
  }

  get info(): PrinterInfo {
    const version = this.#version;
    const info = this.#info;
    return {
      identity: info.serial,
      fingerprint: null,
      marks: { ...NO_MARKS, name: version.hostname },
      name: info.name ?? version.hostname,
      maker: 'Prusa',
      // Only the Pi reports a model, as in "PrusaLink I3MK3S".
      model: version.original?.match(/I3(MK\w+)/)?.[1]?.replace('MK25', 'MK2.5') ?? null,
      version: version.server ?? version.text,
      nozzleUm: info.nozzle_diameter ?? version.nozzle_diameter,
      // Without an MMU the number is unknown: an XL has up to five tools.
      slots: info.mmu ? MMU_SLOTS : null,
    };
  }

  /** Where uploads go. */
  get storageName(): string {
    return this.storage?.name ?? (this.isPi ? 'local' : 'usb');
  }

  /** Makes the next read a complete one, which also checks the printer's identity. */
  expire(): void {
    this.#isAllDue = true;
  }

  async read(): Promise<PrinterReport> {
    const due: readonly string[] = this.#isAllDue ? TURNS : [TURNS[this.#polls++ % TURNS.length] ?? ''];
    this.#isAllDue = false;
    const status = await this.#http.get('/api/v1/status', Status);
    const job = await this.#readJob(status, due.includes('job'));
    const readAt = Date.now();
    if (due.includes('info') || this.#info.serial !== this.#identity) await this.#readInfo(status);
    // Buddy's status names the USB drive even if there is none.
    if (status.storage !== null && status.storage.freeBytes !== null) this.storage = status.storage;
    else if (due.includes('storage'))
      this.storage =
        optionalJson(await this.#http.request('GET', '/api/v1/storage'), StorageList) ?? status.storage;
    this.status = status;
    this.jobId = job?.id ?? null;
    this.jobFile = job?.file ?? null;

    const { nozzleUm, slots } = this.info;
    return {
      ...this.tracker.read(status, job, readAt),
      speedPercent: status.printer.speed,
      ...(this.isPi && { limits: PI_LIMITS }),
      nozzles: nozzleUm === null ? [] : [{ diameterUm: nozzleUm, type: null, side: null }],
      storage: this.storage && { state: this.storage.state, freeBytes: this.storage.freeBytes },
      trays: Array.from({ length: slots ?? 0 }, (_, index) => unknownTray(index + 1, String(index + 1))),
    };
  }

  async #readInfo({ printer }: Status): Promise<void> {
    const response = await this.#http.request('GET', '/api/v1/info');
    const info = response.status === 404 ? NO_INFO : parseJson(this.#http.check(response).body, Info);
    // A Pi has no serial number until its printer has answered, and is not idle before then.
    const isAwaited = this.isPi && info.serial === null && ['BUSY', 'ERROR'].includes(printer.state);
    this.#identity ??= info.serial;
    if (info.serial !== this.#identity && !isAwaited)
      throw new DriverError('identityChanged', info.serial ?? '');
    this.#info = info;
  }

  /** The status has all of a job but its file's name. */
  async #readJob({ printer, job: current }: Status, isDue: boolean): Promise<Job | null> {
    const key = `${printer.state} ${current?.id}`;
    const isBlank = printer.state === 'IDLE' && current === null;
    const known = this.#job?.key === key && !isDue ? this.#job : null;
    const job = isBlank ? null : known ? known.job : await this.#requestJob();
    const isComplete = current === null ? job === null : job?.id === current.id && job.file !== null;
    this.#job = isComplete ? { key, job } : null;
    if (current === null || (job !== null && known === null)) return job;
    return { ...current, state: null, file: job?.file ?? null };
  }

  async #requestJob(): Promise<Job | null> {
    const response = await this.#http.request('GET', '/api/v1/job');
    // The Pi fails if it cannot find the file, as for some prints from the SD card.
    if (response.status === 204 || response.status === 500) return null;
    const job = parseJson(this.#http.check(response).body, Job);
    const file = optionalJson(response, JobFile);
    if (job.file !== null && file !== null) {
      this.printed.delete(job.file);
      this.printed.set(job.file, file);
      for (const name of [...this.printed.keys()].slice(0, -KEPT_FILES)) this.printed.delete(name);
    }
    return job;
  }
}

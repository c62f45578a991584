/** Keeps a printer's report up to date. Deltas do most of that, and whole statuses fill in what they leave out. */
import { isDeepStrictEqual } from 'node:util';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { Canvas, FileDetails, METHOD, Result } from './messages.ts';
import type { Priority } from './pacer.ts';
import { Session, type SessionOptions } from './session.ts';
import { Tracker } from './tracker.ts';

/** Leaves most turns free, so that a command seldom has to wait. */
const GAPS_PER_POLL = 5;
/** A read is repeated after this share of the timeout, by when another client's burst is forgotten. */
const REPEAT_SHARE = 0.6;
const NO_CANVAS = Canvas.parse({ canvas_list: [] });
const ignore = () => undefined;

type Options = SessionOptions & Pick<ConnectOptions, 'onReport'>;

export class Watch {
  readonly tracker = new Tracker();
  readonly session: Session;
  readonly #options: Options;
  /** The last report passed on. Null until `open` has resolved. */
  #published: PrinterReport | null = null;
  /** The status has no number of layers, so it is looked up once for each file. */
  #layers: { file: string; count: number | null } | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: Options) {
    this.#options = options;
    this.session = new Session(options, (method, result, id) => this.#receive(method, result, id));
    options.signal.addEventListener('abort', () => clearTimeout(this.#timer), { once: true });
  }

  /** Resolves with the printer's attributes, after the first report. */
  async open(): Promise<Result> {
    await this.session.open();
    // A printer can be used without its attributes.
    const asked = this.#read(METHOD.attributes, 'status').catch(() => ({}));
    const [attributes] = await Promise.all([asked, this.status()]);
    if (this.#options.signal.aborted) throw new DriverError('unreachable');
    this.#publish();
    return attributes;
  }

  /** Reads the Canvas and the status. If the printer does not answer, the connection is lost. */
  async status(priority: Priority = 'status'): Promise<PrinterReport> {
    clearTimeout(this.#timer);
    const canvas = this.#read(METHOD.canvas, priority).catch((error: unknown) => {
      const { code } = networkError(error);
      // Any other refusal leaves open whether there is a Canvas.
      if (code === 'unsupportedControl') this.tracker.canvas ??= NO_CANVAS;
      else if (code !== 'busy' && code !== 'refused') throw error;
    });
    try {
      await Promise.all([canvas, this.#read(METHOD.status, priority)]);
    } catch (error) {
      this.session.close(networkError(error));
      throw error;
    }
    clearTimeout(this.#timer);
    const { signal, gapMs } = this.#options;
    if (!signal.aborted)
      this.#timer = setTimeout(() => void this.status('background').catch(ignore), gapMs * GAPS_PER_POLL);
    return this.#report();
  }

  /** Rejects with the printer's refusal if it has no such file. */
  fileDetails(filename: string, priority: Priority): Promise<Result> {
    const params = () => ({ storage_media: 'local', filename });
    return this.session.request({ method: METHOD.fileDetails, params, priority });
  }

  /** Asks without waiting for the next poll, which is what notices a printer that does not answer. */
  refresh(method: number, priority: Priority = 'background'): void {
    this.session.request({ method, priority }).catch(ignore);
  }

  #read(method: number, priority: Priority, isRepeat = false): Promise<Result> {
    const request = { method, priority, waitMs: this.#options.timeoutMs * REPEAT_SHARE };
    const askedAt = performance.now();
    return this.session.request(request).catch((error: unknown) => {
      const isExcused = this.#options.reception?.excuses(askedAt) && !this.#options.signal.aborted;
      if (networkError(error).code !== 'timeout' || (isRepeat && !isExcused)) throw error;
      return this.#read(method, priority, !isExcused);
    });
  }

  #receive(method: number, result: Result, id: number | null): void {
    const { tracker } = this;
    const canvas = Result.safeParse(result['canvas_info']).data;
    if (method === METHOD.status) tracker.replace(result);
    else if (method === METHOD.canvas)
      tracker.canvas = canvas?.['canvas_list'] ? (Canvas.safeParse(canvas).data ?? null) : NO_CANVAS;
    else if (method === METHOD.delta) tracker.merge(result, id);
    if (this.#published === null) return;
    // Gaps may be frequent, and must not take every turn.
    if (method === METHOD.delta && tracker.needsStatus)
      this.refresh(METHOD.status, tracker.isChanging ? 'status' : 'background');
    if (method === METHOD.delta && canvas?.['canvas_list']) this.refresh(METHOD.canvas);
    this.#publish();
  }

  #report(): PrinterReport {
    const report = this.tracker.report();
    return {
      ...report,
      layers: report.layers ?? (this.#layers?.file === report.file ? this.#layers.count : null),
    };
  }

  #publish(): void {
    const report = this.#report();
    if (this.#options.signal.aborted || isDeepStrictEqual(report, this.#published)) return;
    this.#published = report;
    this.#options.onReport(report);
    const { file, outcome, layers } = report;
    if (file !== null && outcome === null && layers === null && file !== this.#layers?.file)
      this.#lookUpLayers(file).catch(ignore);
  }

  async #lookUpLayers(file: string): Promise<void> {
    const layers = (this.#layers = { file, count: null as number | null });
    layers.count = FileDetails.parse(await this.fileDetails(file, 'background')).layer || null;
    this.#publish();
  }
}

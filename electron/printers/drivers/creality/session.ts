/** Keeps up with one printer, and asks it questions. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { ConnectOptions } from '../driver.ts';
import { Poller } from '../poller.ts';
import { hasCfs } from './cfs.ts';
import { FileList, type Frame, History, type ListedFile, NO_STATUS } from './messages.ts';
import { reportOf } from './report.ts';
import { PrinterSocket } from './socket.ts';
import { Tracker } from './tracker.ts';

/** How long an answer may take while the printer goes on sending other things. */
const PATIENCE_MS = { status: 1000, list: 4000 };
/** After this long without an answer, the printer is asked for its history, which all firmware tells. */
const FALLBACK_MS = 500;
/** How long the frames of one change may be apart. */
const STEP_MS = 400;

export class Session {
  readonly tracker = new Tracker();
  readonly #socket: PrinterSocket;
  readonly #poller: Poller;
  readonly #stepMs: number;
  #isReporting = false;
  /** Whether the last poll was answered only by the fallback request for the history. */
  #ignoresPolls = false;
  #listsFiles: boolean | null = null;

  constructor(url: URL, options: ConnectOptions) {
    this.#stepMs = Math.min(STEP_MS, options.pollMs ?? STEP_MS);
    this.#poller = new Poller(options, () => this.#read());
    this.#socket = new PrinterSocket(url, options, (frame) => this.#receive(frame));
  }

  /** Waits for the complete status with which a printer greets each client. Nothing is reported until `status`. */
  async greeting(): Promise<void> {
    await this.#socket.next(() => this.tracker.status !== NO_STATUS || undefined);
    if (this.tracker.status.cfsConnect === null) this.#socket.send('get', { boxsInfo: 1 });
  }

  status(): Promise<PrinterReport> {
    return this.#poller.status();
  }

  /** Sends a command. None is ever answered. */
  set(params: object): void {
    this.#socket.send('set', params);
  }

  /** Gives the printer time to act on a command. */
  async wait(): Promise<void> {
    await sleep(this.#stepMs);
  }

  /** Whether the printer lists its files. Null until it has been asked. */
  get listsFiles(): boolean | null {
    return this.#listsFiles;
  }

  /** The printer's files, or null if it does not list them. */
  async files(): Promise<ListedFile[] | null> {
    const patienceMs = this.#listsFiles === false ? PATIENCE_MS.status : PATIENCE_MS.list;
    const files = await this.#ask({ reqGcodeFile: 1 }, (frame) => FileList.safeParse(frame).data, patienceMs);
    this.#listsFiles ||= files !== null;
    return files;
  }

  /** Updates the tracker's history. */
  async readHistory(): Promise<void> {
    await this.#ask(
      { reqHistory: 1 },
      (frame) => History.safeParse(frame.historyList).data,
      PATIENCE_MS.list,
    );
  }

  #ask<T>(params: object, read: (frame: Frame) => T | undefined, patienceMs: number): Promise<T | null> {
    this.#socket.send('get', params);
    return this.#socket.next(read, patienceMs);
  }

  #receive(frame: Frame): void {
    const now = performance.now();
    const wasEnding = this.tracker.isEnding(now);
    // The list may come long after the question.
    if (this.#listsFiles === false) this.#listsFiles = FileList.safeParse(frame).success;
    this.tracker.receive(frame, now);
    if (!this.#isReporting) return;
    this.#poller.publish(reportOf(this.tracker));
    if (!wasEnding && this.tracker.isEnding(now)) this.#poller.refresh();
  }

  /** Waits for any answer. An idle printer that does not know the question would otherwise look dead. */
  async #roundTrip(): Promise<void> {
    const [question, answer] = hasCfs(this.tracker)
      ? ['boxsInfo', 'boxsInfo']
      : ['ReqPrinterPara', 'curPosition'];
    let hasFallenBack = false;
    const read = (frame: Frame) =>
      [answer, ...(hasFallenBack ? ['historyList'] : [])].find((key) => key in frame);
    const answered = this.#ask({ [question]: 1 }, read, PATIENCE_MS.status);
    const timer = setTimeout(
      () => {
        hasFallenBack = true;
        this.#socket.send('get', { reqHistory: 1 });
      },
      this.#ignoresPolls ? 0 : FALLBACK_MS,
    );
    this.#ignoresPolls = (await answered.finally(() => clearTimeout(timer))) === 'historyList';
  }

  /** The status cannot be asked for. But frames keep their order, so any answer comes after all earlier changes. */
  async #read(): Promise<PrinterReport> {
    const { tracker } = this;
    const wasEnding = tracker.isEnding(performance.now());
    if (wasEnding && this.#isReporting) await this.wait();
    if (wasEnding) this.#socket.send('get', { reqHistory: 1 });
    await this.#roundTrip();
    if (tracker.isEnding(performance.now())) {
      if (!wasEnding) return this.#read();
      tracker.settle();
    }
    this.#isReporting = true;
    return reportOf(tracker);
  }
}

/** Polls the printer, because an idle one may push nothing, and adds what its status leaves out. */
import type { PrinterReport, Tray } from '#shared/contract/printer-status.ts';
import type { ConnectOptions } from '../driver.ts';
import { Poller } from '../poller.ts';
import { RunOutWatch, traysOf } from './canvas.ts';
import { readHistory } from './history.ts';
import { JobFlag } from './job-flag.ts';
import { Canvas, type Status } from './messages.ts';
import { CMD, type Session } from './session.ts';
import { ACTIVITY, Tracker } from './tracker.ts';

const POLL_MS = 1500;
const POLLS_PER_CANVAS = 4;

export class Reader {
  readonly #session: Session;
  readonly #poller: Poller;
  readonly #tracker = new Tracker();
  readonly #jobFlag = new JobFlag();
  readonly #runOut = new RunOutWatch();
  #latest: Status | null = null;
  #trays: Tray[] = [];
  #pollsUntilCanvas = 0;

  constructor(session: Session, options: ConnectOptions) {
    this.#session = session;
    this.#poller = new Poller({ ...options, pollMs: options.pollMs ?? POLL_MS }, () => this.#read());
    // A print may begin and end between two polls, and only the frames in between name it.
    session.on('frame', ({ status }) => {
      if (status === null) return;
      this.#latest = this.#jobFlag.correct(status, performance.now());
      this.#tracker.observe(this.#latest);
    });
  }

  get isCheckingFile(): boolean {
    const codes = this.#latest?.CurrentStatus ?? [];
    return codes.includes(ACTIVITY.receiving) || codes.includes(ACTIVITY.checking);
  }

  /** Which side of the plate the printer was last told is up. */
  get isPlateSmooth(): boolean {
    return this.#latest?.PlatFormType === 1;
  }

  /** Returns a report, including the trays, that is no older than the call. */
  status(): Promise<PrinterReport> {
    this.#pollsUntilCanvas = 0;
    return this.#poller.status();
  }

  refresh(): void {
    this.#poller.refresh();
  }

  async #read(): Promise<PrinterReport> {
    const isCanvasDue = this.#pollsUntilCanvas-- <= 0;
    if (isCanvasDue) this.#pollsUntilCanvas = POLLS_PER_CANVAS - 1;
    const status = await this.#session.read('status');
    const hasCanvas = Boolean(status.AmsConnectStatus);
    // Firmware from before the Canvas does not know this command.
    if (!hasCanvas) this.#trays = [];
    else if (isCanvasDue || this.#trays.length === 0) this.#trays = await this.#readTrays();
    if (this.#tracker.lacksName) {
      const result = this.#latest ?? status;
      const [latest = null] = await readHistory(this.#session, 1).catch(() => []);
      this.#tracker.name(result, latest);
    }
    const report = this.#tracker.report(this.#latest ?? status);
    if (hasCanvas && this.#runOut.needsTrays(report.state)) this.#trays = await this.#readTrays();
    const faults = [...report.faults, ...this.#runOut.faults(report.state, this.#trays)];
    return { ...report, faults, trays: this.#trays, toolMapping: hasCanvas ? 'mapped' : 'fixed' };
  }

  /** Without an answer there are no trays, and so no start. */
  async #readTrays(): Promise<Tray[]> {
    const answer = await this.#session.request(CMD.canvas).catch(() => null);
    const canvas = Canvas.safeParse(answer?.reply).data;
    return canvas === undefined ? [] : traysOf(canvas);
  }
}

/** Carries out people's controls on one connected printer. */
import { CONTROLS } from '#shared/contract/controls.ts';
import { mayBeSameRun } from '#shared/domain/journal/align.ts';
import { type ControlRequest, PlateLayout, type PrintObjects } from '#shared/contract/printer-control.ts';
import { faultDetail, type PrinterReport } from '#shared/contract/printer-status.ts';
import { MAX_UNOBSERVED_MS } from '#shared/domain/machines/confirmation.ts';
import { isConnected } from '#shared/domain/machines/connected.ts';
import { hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { within } from '../../platform/deadline.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { isRunning } from '../print-loop/runs.ts';
import type { Session } from '../connection/supervisor.ts';
import { inspectOnPrinter } from '../usage/file-reader.ts';
import { PreheatTimer } from './preheat-timer.ts';
import { checkSkip, hasChangedState, hasNoPrint, isAchieved, type Situation, verdictOn } from './rules.ts';

/** How long a printer may take to show a command's effect. Clients give up on a request after 10 s. */
const EFFECT_MS = 8_000;
/** The controls that Klipper answers only once they are over. A refusal comes at once. */
const SLOW: readonly ControlRequest['action'][] = ['home', 'restart-firmware'];
const REFUSAL_MS = 2_000;
const MAJORITY_MS = 2_000;
/** A printer may take this long to report that it is homing. */
const HOMING_MS = 3_000;
const NO_LAYOUT: PlateLayout = { bed: null, objects: [] };

type Ports = Pick<
  LoopPorts,
  'printer' | 'shop' | 'submit' | 'barrier' | 'library' | 'outbox' | 'shopTime' | 'unobservedMs'
> &
  Readonly<{ report: () => PrinterReport }>;

export class Controller {
  readonly #ports: Ports;
  readonly #preheat: PreheatTimer;
  /** Called after each report. */
  readonly #watchers = new Set<() => void>();
  /** The objects in the current print's file, cached with the run that they were read for. */
  #fromFile:
    (Pick<PrinterReport, 'file' | 'runId' | 'plateIndex'> & { layout: Promise<PlateLayout> }) | null = null;
  #homedAt = -Infinity;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#preheat = new PreheatTimer({ ...ports, situation: () => this.#situation() });
  }

  /** Call after each report. */
  observe(): void {
    if (hasNoPrint(this.#ports.report())) this.#fromFile = null;
    this.#preheat.observe();
    for (const watcher of this.#watchers) watcher();
  }

  /** Call about once a second while the printer is connected. */
  wake(driver: Driver): void {
    this.#preheat.wake(driver);
  }

  /** Turns off what a preheat has turned on, unless a print has taken over. Rejects with DriverError. */
  endPreheat({ driver }: Session): Promise<void> {
    return this.#preheat.end(driver);
  }

  /** Sends a control at most once. Rejects with DriverError. */
  async control(session: Session, request: ControlRequest): Promise<void> {
    const { driver } = session;
    // The compiler cannot see that the action selects both the function and the parameters.
    const send = driver.controls[request.action] as ((params: unknown) => Promise<void>) | undefined;
    if (send === undefined) throw new DriverError('unsupportedControl');
    const { betweenPrints } = CONTROLS[request.action];
    const isPlateInDoubt = request.action === 'home' && !request.plateClear && (await this.#mayLag());
    // The spool may have been changed a moment ago, on another workstation.
    if (request.action === 'resume') await this.#mayLag();
    // A polled printer's last report can be a second or two old.
    const isFresh = !betweenPrints && this.#verdict(request) === 'send';
    if (!this.#mustSend(request, isFresh ? undefined : await driver.status())) return;
    if (request.action === 'home') {
      if (isPlateInDoubt) throw new DriverError('plateUnknown');
      if (performance.now() - this.#homedAt < HOMING_MS) throw new DriverError('busy');
      this.#homedAt = performance.now();
    } else if (request.action === 'preheat' || request.action === 'skip-objects') {
      if (request.action === 'preheat') await this.#recordPreheat(request);
      else await this.#checkSkip(session, request.objects);
      if (!this.#mustSend(request)) return;
    }
    const before = this.#ports.report();
    const sending = send(request);
    if (SLOW.includes(request.action)) await within(REFUSAL_MS, sending, null);
    else await this.#awaitEffect(request, before, sending);
  }

  /** See `Printers.objects`. Rejects with DriverError. */
  async objects(session: Session): Promise<PrintObjects> {
    const { driver } = session;
    const report = this.#ports.report();
    if (!isRunning(report)) throw new DriverError('notPrinting');
    if (driver.controls['skip-objects'] === undefined) throw new DriverError('unsupportedControl');
    const layout = await within(EFFECT_MS, driver.layout?.() ?? this.#layoutFromFile(session, report), null);
    if (layout === null) throw new DriverError('timeout');
    if (!mayBeSameRun(report, this.#ports.report())) throw new DriverError('notPrinting');
    return { ...(PlateLayout.safeParse(layout).data ?? NO_LAYOUT), file: report.file, runId: report.runId };
  }

  #situation(report = this.#ports.report()): Situation | null {
    const shop = this.#ports.shop();
    const printer = shop.printers.get(this.#ports.printer);
    if (!isConnected(printer)) return null;
    const print = shop.prints.get(printer.print);
    const { outbox } = this.#ports;
    const attempt = hasLiveAttempt(print) && !outbox.has(print.attempt.fileName) ? print.attempt : null;
    return { report, printer, attempt, hasFault: outbox.hasFault(printer.id), shop };
  }

  #verdict(request: ControlRequest, report?: PrinterReport) {
    const situation = this.#situation(report);
    return situation === null ? (['notConnected'] as const) : verdictOn(request, situation);
  }

  #mustSend(request: ControlRequest, report?: PrinterReport): boolean {
    const verdict = this.#verdict(request, report);
    if (typeof verdict !== 'string') throw new DriverError(verdict[0], verdict[1]);
    return verdict === 'send';
  }

  /** Whether the records here may lack a print. */
  async #mayLag(): Promise<boolean> {
    const { barrier, unobservedMs } = this.#ports;
    const lags = barrier().then(
      () => (unobservedMs?.() ?? 0) > MAX_UNOBSERVED_MS,
      () => true,
    );
    return within(MAJORITY_MS, lags, true);
  }

  /** Commits a preheat before it is sent, so that another workstation could turn the heaters off again. */
  async #recordPreheat({ nozzleC = 0, bedC = 0 }: ControlRequest & { action: 'preheat' }): Promise<void> {
    const { submit, printer } = this.#ports;
    const both = [
      { heater: 'nozzle', target: nozzleC },
      { heater: 'bed', target: bedC },
    ] as const;
    const targets = both.filter(({ target }) => target > 0);
    if (targets.length === 0) return;
    const recording = submit({ type: 'printer.startPreheat', printer, targets }).catch(() => null);
    if (!(await within(2 * MAJORITY_MS, recording, null))?.ok) throw new DriverError('readOnly');
    this.#preheat.observe();
  }

  async #checkSkip(session: Session, ids: readonly string[]): Promise<void> {
    // A `timeout` would mean that the command may have arrived.
    const { objects } = await this.objects(session).catch((cause: unknown) => {
      throw cause instanceof DriverError && cause.code === 'timeout' ? new DriverError('busy') : cause;
    });
    const refusal = checkSkip(ids, objects, this.#ports.report());
    if (refusal !== null) throw new DriverError(...refusal);
  }

  #layoutFromFile(session: Session, report: PrinterReport): Promise<PlateLayout> {
    const { file, runId, plateIndex } = report;
    const known = this.#fromFile;
    if (known && mayBeSameRun(known, report) && known.plateIndex === plateIndex) return known.layout;
    const layout = this.#inspect(session, report).then(
      (inspected) => inspected?.layout ?? NO_LAYOUT,
      (cause: unknown) => {
        if (this.#fromFile?.layout === layout) this.#fromFile = null;
        throw cause instanceof DriverError ? cause : new DriverError('fileMissing', '', { cause });
      },
    );
    this.#fromFile = { file, runId, plateIndex, layout };
    return layout;
  }

  /** Prefers the library's copy, because a printer sends its own slowly. */
  async #inspect({ driver, signal }: Session, { file, plateIndex }: PrinterReport) {
    const { shop, library, printer } = this.#ports;
    if (file === null) throw new DriverError('fileMissing');
    const print = shop().prints.get(shop().printers.get(printer)?.print);
    if (print?.attempt?.fileName !== file || print.fileId === null)
      return inspectOnPrinter(library, driver, file, plateIndex, signal);
    try {
      const { stream } = await library.openContent(print.fileId);
      return await library.inspect(file, stream, print.plateIndex).finally(() => stream.destroy());
    } catch (cause) {
      if (cause instanceof LibraryError)
        return inspectOnPrinter(library, driver, file, print.plateIndex, signal);
      throw cause;
    }
  }

  /**
   * Printers accept commands that they then ignore, so an effect that their reports show is waited for. It counts even
   * if the answer is lost or late.
   */
  async #awaitEffect(request: ControlRequest, before: PrinterReport, sending: Promise<void>): Promise<void> {
    const { changesState, leadsTo } = CONTROLS[request.action];
    let check: () => void = () => undefined;
    const effect = new Promise<true>((resolve, reject) => {
      check = () => {
        const report = this.#ports.report();
        if (!(changesState ? hasChangedState(request, before, report) : isAchieved(request, report))) return;
        const isLost = leadsTo && (hasNoPrint(report) || report.state === 'error');
        if (isLost) reject(new DriverError('notPrinting', faultDetail(report.faults[0])));
        else resolve(true);
      };
      this.#watchers.add(check);
      const isReported = changesState ?? isAchieved(request, before) !== null;
      sending.then(isReported ? check : () => resolve(true), reject);
    });
    if (!(await within(EFFECT_MS, effect, false).finally(() => this.#watchers.delete(check))))
      throw new DriverError(
        request.action === 'cancel' ? 'notStopped' : 'noEffect',
        faultDetail(this.#ports.report().faults[0]),
      );
  }
}

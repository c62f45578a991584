/** Performs the reconciler's actions for one printer, one at a time. It has no timers and no I/O of its own. */
import { OFFLINE_REPORT, type PrinterProblem, type PrinterReport } from '#shared/contract/printer-status.ts';
import { willEject } from '#shared/domain/ejection/rules.ts';
import { identityOf } from '#shared/domain/journal/align.ts';
import { MAX_UNOBSERVED_MS } from '#shared/domain/machines/confirmation.ts';
import { isConnected } from '#shared/domain/machines/connected.ts';
import { type AttemptedPrint, hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { revocationOf, toReason } from './attempt-reasons.ts';
import { recordConsent, trackRaisedHeater } from './consent.ts';
import { type Driver, DriverError, type PastRun } from '../drivers/driver.ts';
import { type EmptiedTray, trackEmptied, withEmptied } from './emptied-trays.ts';
import { FaultTracker } from './fault-tracker.ts';
import { commit, NotCommitted, notCommitted } from '../outbox/outbox.ts';
import type { LoopPorts } from './loop-ports.ts';
import {
  type Action,
  type AttemptMemory,
  endingOf,
  type Facts,
  matchRun,
  newAttemptMemory,
  reconcile,
  TIMING,
  trackQuestion,
  usesFile,
} from './reconciler.ts';
import { hasRestartedSinceRecognised, mayHideRestart, RestartDetector } from './restarts.ts';
import { settledMachine, type TrackedMachine, trackMachine } from './settled-machine.ts';
import { type Context, startAttempt } from './start.ts';
import { type Run, trackRun } from './runs.ts';
import { type DueTray, dueTray, restoreMap, TraySetter } from './tray-settings.ts';
import { Uploader } from '../uploads/uploader.ts';
import { ignoreProblem } from '../usage/plans.ts';
import { UsageRecorder } from '../usage/recorder.ts';

/** The pause after a failed action. */
const BACKOFF_MS = 500;

export class PrintLoop {
  readonly #ports: LoopPorts;
  /** The open connection's driver, or null while the printer is disconnected. */
  #driver: Driver | null = null;
  #report = OFFLINE_REPORT;
  /** The reported nozzles and trays, and how long each has been stable. Null before the first report. */
  #machine: TrackedMachine | null = null;
  /** The trays that have been empty and are not committed as such yet. */
  #emptied: readonly EmptiedTray[] = [];
  #raisedHeater: Facts['raisedHeater'];
  readonly #restarts = new RestartDetector();
  /** How many of the restarts in `#restarts.count` are committed. */
  #recordedRestarts = 0;
  readonly #faults: FaultTracker;
  readonly #usage: UsageRecorder;
  #latestRun: Run | null = null;
  readonly #trays: TraySetter;
  /** Whether a connection to the printer has failed, here or at the previous owner. A handover alone is no failure. */
  #wasCutOff: boolean;
  #memory: AttemptMemory;
  /** The records at the last `#observe`, by which a change of attempt, state or generation is noticed. */
  #previous: Pick<Facts, 'attempt' | 'connection'> | null = null;
  readonly #uploader: Uploader;
  #failedRemoval: Facts['failedRemoval'] = null;
  #canDelete: boolean;
  /** Whether an action is in flight. */
  #isBusy = false;
  #isStopped = false;
  /** When the backoff after a failed action ends, in monotonic ms. */
  #resumeAt = -Infinity;

  constructor(ports: LoopPorts) {
    this.#ports = ports;
    this.#memory = newAttemptMemory(ports.now());
    this.#canDelete = !lacks(ports.manifest, 'deletion');
    this.#faults = new FaultTracker(ports.outbox);
    this.#usage = new UsageRecorder({ ...ports, refresh: () => this.#refresh() });
    this.#trays = new TraySetter(ports, ports.printer);
    this.#uploader = new Uploader({
      ...ports,
      report: () => this.#report,
      driver: () => this.#requireDriver(),
    });
    // If the print ends during a failover, the printer may no longer tell its name or how far it got.
    const { printers, prints } = ports.shop();
    const last = ports.lastReport;
    this.#wasCutOff = last?.state === 'offline' && last.problem !== null;
    const printer = printers.get(ports.printer);
    const print = prints.get(printer?.print);
    const attempt = print?.attempt;
    if (
      isConnected(printer) &&
      hasLiveAttempt(print) &&
      attempt?.state === 'printing' &&
      last?.file === attempt.fileName
    ) {
      const report = { ...last, state: 'printing', outcome: null } as const;
      const latestRun = (this.#latestRun = trackRun(null, report, ports.manifest));
      this.#usage.inherit({ printer, report, latestRun, attempt: print, attemptRun: 1, doubtedRun: null });
    }
    if (attempt && last)
      this.#memory.question = trackQuestion(null, { now: ports.now(), attempt, report: last });
  }

  /** Must receive every event, because an outcome may appear in only one. */
  report(report: PrinterReport): void {
    if (report.state !== this.#report.state || report.file !== this.#report.file)
      this.#memory.changedAt = this.#ports.now();
    this.#report = report;
    this.#machine = trackMachine(this.#machine, report, this.#ports.now());
    this.#latestRun = trackRun(this.#latestRun, report, this.#ports.manifest);
    this.wake();
  }

  connected(driver: Driver): void {
    this.#driver = driver;
    this.#failedRemoval = null;
    const printer = this.#ports.shop().printers.get(this.#ports.printer);
    if (isConnected(printer)) {
      if (this.#wasCutOff && mayHideRestart(printer.connection, driver.uptime?.() ?? null))
        this.#restarts.count += 1;
      this.#faults.connected(printer, driver);
    }
    this.wake();
  }

  disconnected(problem: PrinterProblem | null): void {
    this.#driver = null;
    this.#restarts.disconnected();
    this.report({ ...OFFLINE_REPORT, problem });
    this.#wasCutOff = true;
  }

  /** Call it when the printer's or its print's record changes, and every few seconds. */
  wake(): void {
    const { now, onError } = this.#ports;
    const context = this.#observe();
    if (context === null) return;
    const isSettled = !this.#isBusy && this.#next(context) === null;
    this.#usage.work(context.printer, this.#driver, context.report, isSettled);
    if (isSettled || this.#isBusy || now() < this.#resumeAt) return;
    this.#isBusy = true;
    void this.#step()
      .catch((cause: unknown) => {
        this.#resumeAt = now() + BACKOFF_MS;
        if (!(cause instanceof DriverError || cause instanceof NotCommitted)) onError(cause);
      })
      .then(() => {
        this.#isBusy = false;
        this.wake();
      });
  }

  /**
   * Fetches a fresh report. Resolves with null unless this workstation is the owner and the loop has nothing left to
   * record or do. Rejects with DriverError.
   */
  async settledReport(): Promise<PrinterReport | null> {
    await this.#refresh();
    const context = this.#observe();
    return context !== null && !this.#isBusy && this.#next(context) === null ? context.report : null;
  }

  stop(): void {
    this.#isStopped = true;
    this.#usage.stop();
    this.#uploader.abort();
  }

  /**
   * Updates the attempt's memory and the outbox, and returns the facts for `reconcile`. Returns null unless this
   * workstation is the owner.
   */
  #observe(): Context | null {
    if (this.#isStopped) return null;
    const { self, outbox, manifest } = this.#ports;
    const shop = this.#ports.shop();
    const now = this.#ports.now();
    const printer = shop.printers.get(this.#ports.printer);
    if (!isConnected(printer)) return null;
    const { connection } = printer;
    const running = shop.prints.get(printer.print);
    const print = hasLiveAttempt(running) ? running : null;
    const attempt = print?.attempt ?? null;
    const settings = settingsOf(shop);
    const { printerControl } = settings;
    const revocation = print && revocationOf(printer, print, settings);
    const isSuperseded = this.#ports.isSuperseded?.() ?? false;
    if (!printerControl || isSuperseded || revocation !== null) this.#uploader.abort();
    const unobservedMs = () => this.#ports.unobservedMs?.() ?? 0;
    const uptime = this.#driver?.uptime?.() ?? null;
    if (this.#driver !== null) this.#restarts.observe(this.#report, uptime, now, unobservedMs);
    if (this.#driver !== null) this.#canDelete = this.#driver.remove !== undefined;
    this.#faults.observe(printer, this.#report);
    const memory = this.#memoryFor({ attempt, connection }, now);
    const latestRun = this.#latestRun;

    Object.assign(memory, matchRun({ manifest, attempt, latestRun, memory }));
    memory.question = trackQuestion(memory.question, { now, attempt, report: this.#report });
    this.#raisedHeater = trackRaisedHeater(this.#raisedHeater, connection, attempt, this.#report);
    const settled = settledMachine(this.#machine, connection.machine, now);
    const emptied = (this.#emptied = trackEmptied(this.#emptied, settled, printer, this.#report));
    this.#usage.observe({
      printer,
      report: this.#report,
      attempt: print,
      emptied,
      latestRun,
      attemptRun: memory.run?.number ?? null,
      doubtedRun: memory.doubtedRun,
    });
    const ending = endingOf(memory);
    if (
      print !== null &&
      ending !== null &&
      !outbox.has(print.attempt.fileName) &&
      this.#canJudge(print, ending)
    ) {
      const shown = latestRun !== null && latestRun === memory.run ? identityOf(latestRun) : null;
      const { outcome, fault } = ending;
      const figures = this.#usage.endAttempt(printer, print, ending, this.#report);
      outbox.add({ print: print.id, fileName: print.attempt.fileName, shown, outcome, fault, ...figures });
    }
    if (connection.owner !== self) return null;
    const { isRecorded, wasWatched } = this.#usage.standing(connection);
    return {
      now,
      manifest,
      printer,
      connection,
      print,
      attempt,
      printerControl,
      revocation,
      latestRun,
      memory,
      canDelete: this.#canDelete,
      isOverdue: attempt?.state === 'uploading' && unobservedMs() > MAX_UNOBSERVED_MS,
      sentAgo: typeof attempt?.sentAt === 'number' ? this.#ports.shopTime() - attempt.sentAt : null,
      hasRestarted:
        this.#restarts.count > this.#recordedRestarts ||
        hasRestartedSinceRecognised(connection, uptime, now, this.#ports.shopTime()),
      history: this.#driver?.listRuns === undefined ? 'read' : this.#usage.historyState(printer),
      hasFault: outbox.hasFault(printer.id),
      endedFaults: this.#driver === null ? [] : this.#faults.ended(printer, this.#report),
      report: this.#driver === null ? { ...OFFLINE_REPORT, problem: this.#report.problem } : this.#report,
      isRecorded,
      wasWatched,
      hasEnding: attempt !== null && outbox.has(attempt.fileName),
      failedRemoval: this.#failedRemoval,
      isSuperseded,
      raisedHeater: this.#raisedHeater,
      machine: withEmptied(settled, connection.machine, emptied),
      tray: this.#driver?.setTray ? dueTray(shop, printer, this.#report) : null,
    };
  }

  /**
   * Whether an ending can be recorded. Only the file tells whether a stop came after the last layer, and a complaint about
   * the ejection may arrive just after the result. Nothing waits once another run has begun.
   */
  #canJudge(print: AttemptedPrint, { outcome }: PastRun): boolean {
    const { run, changedAt } = this.#memory;
    if (run !== this.#latestRun || this.#ports.now() - changedAt >= TIMING.verdict) return true;
    if (outcome !== 'done') return !this.#usage.awaitsFile(print);
    return (
      !willEject(print) ||
      (this.#report.complaints === null && print.reading?.track?.complaints === undefined)
    );
  }

  /** Replaces the memory when it no longer applies, so that an action still in flight cannot affect its successor. */
  #memoryFor(current: Pick<Facts, 'attempt' | 'connection'>, now: number): AttemptMemory {
    const previous = this.#previous ?? current;
    this.#previous = current;
    const isSameAttempt = previous.attempt?.fileName === current.attempt?.fileName;
    if (!isSameAttempt || previous.connection.generation !== current.connection.generation) {
      const { run, doubtedRun, question } = this.#memory;
      this.#memory = { ...newAttemptMemory(now), ...(isSameAttempt && { run, doubtedRun, question }) };
      this.#uploader.abort();
    } else if (previous.attempt?.state !== current.attempt?.state) {
      this.#memory.enteredAt = now;
      this.#memory.changedAt = now;
    }
    return this.#memory;
  }

  async #step(): Promise<void> {
    // After a restart or a freeze, local state may still name this workstation as the owner of an attempt long over.
    await this.#ports.barrier().catch(notCommitted);
    const context = this.#observe();
    if (context === null) return;
    const action = this.#next(context);
    if (action !== null) await this.#perform(action, context);
  }

  #next(context: Context): Action | null {
    const action = reconcile(context);
    return action?.type === 'upload' && this.#ports.mustWaitForHost?.() ? null : action;
  }

  async #perform(action: Action, context: Context): Promise<void> {
    const { print, memory, now } = context;
    const { generation } = context.connection;
    if (action.type === 'latchFault') return this.#latchFault();
    if (action.type === 'recordRestart') return this.#recordRestart();
    if (action.type === 'forgetFaults') {
      const { printer } = this.#ports;
      await commit(this.#ports, {
        type: 'printer.faultsEnded',
        printer,
        generation,
        keys: context.endedFaults,
      });
      this.#faults.forgot();
      return;
    }
    if (action.type === 'recordConsent') return this.#recordConsent();
    if (action.type === 'remove') return this.#remove(action.name, context);
    if (action.type === 'recordRun') return this.#usage.record(context.printer, action.shows);
    if (action.type === 'restoreMap') return restoreMap(this.#ports, context.printer, this.#requireDriver());
    if (action.type === 'setTray') return this.#setTray(action.tray);
    if (action.type === 'reportMachine') {
      const { printer } = this.#ports;
      return commit(this.#ports, { type: 'printer.report', printer, generation, machine: action.machine });
    }
    if (print === null) return;
    const { state: from, fileName } = print.attempt;
    const subject = { print: print.id, generation, from };
    switch (action.type) {
      case 'upload':
        return this.#uploader.upload(print, memory);
      case 'start':
        return startAttempt(
          {
            ports: this.#ports,
            driver: this.#requireDriver(),
            observe: () => this.#observe(),
            refresh: () => this.#refresh(),
          },
          print,
          context,
        );
      case 'cancel':
        memory.cancelledAt = now;
        return this.#requireDriver().controls.cancel();
      case 'lookUp':
        return this.#lookUp(fileName, memory);
      case 'withdraw':
        return this.#withdraw(fileName, memory);
      case 'markPrinting':
        return commit(this.#ports, {
          type: 'print.advance',
          ...subject,
          to: 'printing',
          runId: memory.run?.runId,
        });
      case 'markUnknown':
        // Nobody has to be asked about a run that vanished after its last layer, as in a power cut while the bed cools.
        if (action.reason.code === 'endUnseen' && this.#usage.hasMadeParts(print)) {
          memory.history = { outcome: 'cancelled', filamentUsedMm: null };
          return;
        }
        return commit(this.#ports, {
          type: 'print.advance',
          ...subject,
          to: 'unknown',
          reason: toReason(action.reason),
        });
      case 'release':
        return commit(this.#ports, { type: 'print.release', ...subject, reason: toReason(action.reason) });
      case 'end':
        await this.#ports.outbox.flush(this.#ports);
        if (this.#ports.outbox.has(fileName)) throw new NotCommitted();
    }
  }

  async #lookUp(name: string, memory: AttemptMemory): Promise<void> {
    memory.lookedUpAt = this.#ports.now();
    memory.history = (await this.#requireDriver().findRun?.(name)) ?? memory.history;
  }

  /** Makes a late start impossible if the printer can delete files, then checks that none arrived first. */
  async #withdraw(name: string, memory: AttemptMemory): Promise<void> {
    memory.withdrawals += 1;
    memory.withdrawalAt = this.#ports.now();
    await this.#refresh();
    // Some printers keep a file's history with the file.
    await this.#lookUp(name, memory);
    if (usesFile(this.#report, name) || endingOf(memory) !== null) return;
    await this.#requireDriver().remove?.(name);
    await this.#refresh();
    await this.#lookUp(name, memory);
    memory.withdrawn = true;
  }

  async #remove(name: string, { connection }: Context): Promise<void> {
    const { printer, now } = this.#ports;
    try {
      await this.#requireDriver().remove?.(name);
    } catch (cause) {
      this.#failedRemoval = { name, at: now() };
      throw cause;
    }
    await commit(this.#ports, {
      type: 'printer.fileRemoved',
      printer,
      generation: connection.generation,
      name,
    });
  }

  async #setTray(tray: DueTray): Promise<void> {
    await this.#refresh();
    const context = this.#observe();
    if (context !== null && isSameValue(reconcile(context), { type: 'setTray', tray }))
      await this.#trays.set(tray, () => this.#requireDriver());
  }

  async #recordConsent(): Promise<void> {
    // A polled report may predate the confirmation. It is still better than none, which would hold up the loop.
    await this.#refresh().catch(ignoreProblem);
    const context = this.#observe();
    if (context !== null) await recordConsent(this.#ports, context, this.#requireDriver());
  }

  async #latchFault(): Promise<void> {
    const { outbox, printer } = this.#ports;
    await outbox.flush(this.#ports);
    if (outbox.hasFault(printer)) throw new NotCommitted();
  }

  async #recordRestart(): Promise<void> {
    const { count } = this.#restarts;
    await commit(this.#ports, { type: 'printer.restarted', printer: this.#ports.printer });
    this.#recordedRestarts = count;
  }

  async #refresh(): Promise<void> {
    const previous = this.#report;
    const report = await this.#requireDriver().status();
    // Drivers report every change, so a report that arrived meanwhile is at least as new as this one.
    if (this.#report === previous) this.report(report);
  }

  #requireDriver(): Driver {
    if (this.#driver === null || this.#isStopped) throw new DriverError('unreachable');
    return this.#driver;
  }
}

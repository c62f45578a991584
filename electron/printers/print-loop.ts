/** Performs the reconciler's actions for one printer, one at a time. It has no timers and no I/O of its own. */
import {
  MAX_STATUS_TEXT,
  OFFLINE_REPORT,
  type PrinterProblem,
  type PrinterReport,
} from '../../shared/contract/printer-status.ts';
import type { InternalCommand } from '../../shared/domain/commands.ts';
import { MAX_UNOBSERVED_MS, printerBlock, unconfirmedReason } from '../../shared/domain/dispatch/rules.ts';
import type { Printer } from '../../shared/domain/model.ts';
import type { Blocker } from '../../shared/domain/preflight/blockers.ts';
import { ShopFacts } from '../../shared/domain/preflight/facts.ts';
import { newBlockers } from '../../shared/domain/preflight/preflight.ts';
import { type ConnectedPrinter, isConnected } from '../../shared/domain/printers/connected.ts';
import type { AttemptReason } from '../../shared/domain/printers/connection.ts';
import { type AttemptedPrint, hasLiveAttempt } from '../../shared/domain/prints/schema.ts';
import { type Settings, settingsOf } from '../../shared/domain/settings/schema.ts';
import { isSameValue } from '../../shared/domain/state/canonical.ts';
import { lacks } from '../../shared/drivers/manifest.ts';
import { LibraryError, type PrintableFiles } from '../api/library-interface.ts';
import { type Driver, DriverError, START_REFUSALS } from './drivers/driver.ts';
import { FaultTracker } from './fault-tracker.ts';
import { type Journal, NotCommitted, type ShopAccess } from './journal.ts';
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
  whyNotSend,
} from './reconciler.ts';
import { hasRestartedSinceRecognised, mayHideRestart, RestartDetector } from './restarts.ts';
import { settledMachine, type TrackedMachine, trackMachine } from './settled-machine.ts';
import { isLastRun, isRunning, type Run, runKey, trackRun } from './runs.ts';
import { type DueTray, dueTray } from './tray-settings.ts';
import { uploadSource } from './upload-source.ts';
import { UsageRecorder } from './usage/recorder.ts';

export type LoopPorts = ShopAccess &
  Readonly<{
    printer: string;
    /** This workstation's id. Unless it is the owner, the loop only journals endings and faults. */
    self: string;
    manifest: Facts['manifest'];
    library: PrintableFiles;
    journal: Journal;
    /** What the previous connection last reported, on whichever workstation. */
    lastReport?: PrinterReport | undefined;
    /** Whether another printer's upload to the same host goes first. */
    mustWaitForHost?: () => boolean;
    /** See `Observer.unobservedMs`. */
    unobservedMs?: () => number;
    /** Whether the shop goes on elsewhere, and may be using this printer. */
    isSuperseded?: () => boolean;
    /** Monotonic ms. */
    now: () => number;
    /** Epoch ms, by the clock that dates commands. */
    shopTime: () => number;
    /** From 0 to 1, then null when the upload is over. */
    onUpload: (fraction: number | null) => void;
    /** Receives unexpected errors. The loop carries on. */
    onError: (cause: unknown) => void;
  }>;

type Context = Facts &
  Readonly<{ printer: ConnectedPrinter; print: AttemptedPrint | null; memory: AttemptMemory }>;

/** The pause after a failed action. */
const BACKOFF_MS = 500;
const MAX_LOST_TRAY_SETTINGS = 3;

const toReason = ({ code, detail, blockers, fileRemains }: AttemptReason): AttemptReason => ({
  code,
  detail: detail.slice(0, MAX_STATUS_TEXT),
  ...(blockers && { blockers }),
  ...(fileRemains && { fileRemains }),
});

const blockedBy = (blockers: readonly Blocker[]): AttemptReason =>
  blockers.some(({ code }) => code === 'plate')
    ? { code: 'plateOccupied', detail: '' }
    : { code: 'preflight', detail: '', blockers };

function revocationOf(printer: Printer, print: AttemptedPrint, settings: Settings): Facts['revocation'] {
  // Only the leader's clock decides whether a confirmation has lapsed.
  const observedAt = printer.connection?.confirmation?.observedAt ?? 0;
  const lapse = unconfirmedReason(printer, observedAt, print.id);
  if (lapse !== null && lapse !== 'missing') return lapse;
  if (print.decision !== null && printer.fault === null)
    return printerBlock(printer, settings, observedAt, print.id) && 'dispatchStopped';
  // In any other state, preflight says what is in the way.
  return lapse !== null && printer.state === 'ready' ? 'plateOccupied' : null;
}

export class PrintLoop {
  readonly #ports: LoopPorts;
  #driver: Driver | null = null;
  #report = OFFLINE_REPORT;
  #latestRun: Run | null = null;
  #machine: TrackedMachine | null = null;
  #recordedRun = 0;
  /** The last run that it saw running as the owner, and its generation at the time. */
  #watched = '';
  readonly #restarts = new RestartDetector();
  #recordedRestarts = 0;
  readonly #faults: FaultTracker;
  readonly #usage: UsageRecorder;
  #lostTraySettings = 0;
  /** A connection to the printer has failed, here or at the previous owner. A change of owner alone is no failure. */
  #wasCutOff: boolean;
  #memory: AttemptMemory;
  #previous: Pick<Facts, 'attempt' | 'connection'> | null = null;
  #upload: AbortController | null = null;
  #failedRemoval: Facts['failedRemoval'] = null;
  #canDelete: boolean;
  #isBusy = false;
  #isStopped = false;
  #resumeAt = -Infinity;

  constructor(ports: LoopPorts) {
    this.#ports = ports;
    this.#memory = newAttemptMemory(ports.now());
    this.#canDelete = !lacks(ports.manifest, 'deletion');
    this.#faults = new FaultTracker(ports.journal);
    this.#usage = new UsageRecorder({ ...ports, refresh: () => this.#refresh() });
    // If the print ends during a failover, the printer may no longer tell its name or how far it got.
    const [{ printers, prints }, last] = [ports.shop(), ports.lastReport];
    this.#wasCutOff = last?.state === 'offline' && last.problem !== null;
    const printer = printers.get(ports.printer);
    const print = prints.get(printer?.print ?? '');
    const attempt = print?.attempt;
    if (
      isConnected(printer) &&
      hasLiveAttempt(print) &&
      attempt?.state === 'printing' &&
      last?.file === attempt.fileName
    ) {
      const report = { ...last, state: 'printing', outcome: null } as const;
      const latestRun = (this.#latestRun = trackRun(null, report));
      this.#usage.inherit({ printer, report, latestRun, attempt: print, attemptRun: 1, doubtedRun: null });
    }
    if (attempt && last)
      this.#memory.question = trackQuestion(null, { now: ports.now(), attempt, report: last });
  }

  /** Must receive every report, because an outcome may appear in only one. */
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

  /** Call it when the printer's or its print's record changes, and about once a second. */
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

  /** Reads the printer now. Null unless this is its owner, and all that it shows is recorded. Rejects with DriverError. */
  async settledReport(): Promise<PrinterReport | null> {
    await this.#refresh();
    const context = this.#observe();
    return context !== null && !this.#isBusy && this.#next(context) === null ? context.report : null;
  }

  stop(): void {
    this.#isStopped = true;
    this.#usage.stop();
    this.#upload?.abort();
  }

  /** Brings memory and the journal up to date. Returns null unless this workstation is the owner. */
  #observe(): Context | null {
    if (this.#isStopped) return null;
    const { self, journal, manifest } = this.#ports;
    const [shop, now] = [this.#ports.shop(), this.#ports.now()];
    const printer = shop.printers.get(this.#ports.printer);
    if (!isConnected(printer)) return null;
    const { connection } = printer;
    const running = shop.prints.get(printer.print ?? '');
    const print = hasLiveAttempt(running) ? running : null;
    const attempt = print?.attempt ?? null;
    const settings = settingsOf(shop);
    const { printerControl } = settings;
    const revocation = print && revocationOf(printer, print, settings);
    const isSuperseded = this.#ports.isSuperseded?.() ?? false;
    if (!printerControl || isSuperseded || revocation !== null) this.#upload?.abort();
    const unobservedMs = () => this.#ports.unobservedMs?.() ?? 0;
    const uptime = this.#driver?.uptime?.() ?? null;
    if (this.#driver !== null) this.#restarts.observe(this.#report, uptime, now, unobservedMs);
    if (this.#driver !== null) this.#canDelete = this.#driver.remove !== undefined;
    this.#faults.observe(printer, this.#report);
    const [memory, latestRun] = [this.#memoryFor({ attempt, connection }, now), this.#latestRun];

    Object.assign(memory, matchRun({ manifest, attempt, latestRun, memory }));
    memory.question = trackQuestion(memory.question, { now, attempt, report: this.#report });
    if (latestRun !== null && (latestRun === memory.run || isLastRun(latestRun, connection)))
      this.#recordedRun = latestRun.number;
    const runs = { latestRun, attemptRun: memory.run?.number ?? null, doubtedRun: memory.doubtedRun };
    this.#usage.observe({ printer, report: this.#report, attempt: print, ...runs });
    const ending = endingOf(memory);
    if (print !== null && ending !== null && !journal.has(print.attempt.fileName)) {
      const run = latestRun !== null && latestRun === memory.run ? runKey(latestRun) : null;
      const [{ outcome, fault }, figures] = [ending, this.#usage.endAttempt(printer, print, ending)];
      journal.add({ print: print.id, fileName: print.attempt.fileName, run, outcome, fault, ...figures });
    }
    if (connection.owner !== self) return null;
    const watched = `${latestRun?.number}@${connection.generation}`;
    if (isRunning(this.#report)) this.#watched = watched;
    return {
      ...{ now, manifest, printer, connection, print, attempt, printerControl, revocation },
      ...{ latestRun, memory, canDelete: this.#canDelete },
      isOverdue: attempt?.state === 'uploading' && unobservedMs() > MAX_UNOBSERVED_MS,
      hasRestarted:
        this.#restarts.count > this.#recordedRestarts ||
        hasRestartedSinceRecognised(connection, uptime, now, this.#ports.shopTime()),
      hasFault: journal.hasFault(printer.id),
      endedFaults: this.#driver === null ? [] : this.#faults.ended(printer, this.#report),
      report: this.#driver === null ? { ...OFFLINE_REPORT, problem: this.#report.problem } : this.#report,
      isRecorded: latestRun?.number === this.#recordedRun,
      wasWatched: watched === this.#watched,
      hasEnding: attempt !== null && journal.has(attempt.fileName),
      failedRemoval: this.#failedRemoval,
      isSuperseded,
      machine: settledMachine(this.#machine, connection.machine, now),
      tray: this.#driver?.setTray ? dueTray(shop, printer, this.#report) : null,
    };
  }

  /** Replaces the memory when it no longer applies, so that an action still in flight cannot affect its successor. */
  #memoryFor(current: Pick<Facts, 'attempt' | 'connection'>, now: number): AttemptMemory {
    const previous = this.#previous ?? current;
    this.#previous = current;
    const isSameAttempt = previous.attempt?.fileName === current.attempt?.fileName;
    if (!isSameAttempt || previous.connection.generation !== current.connection.generation) {
      const { run, doubtedRun, question } = this.#memory;
      this.#memory = { ...newAttemptMemory(now), ...(isSameAttempt && { run, doubtedRun, question }) };
      this.#upload?.abort();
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
      await this.#commit({ type: 'printer.faultsEnded', printer, generation, keys: context.endedFaults });
      this.#faults.forgot();
      return;
    }
    if (action.type === 'remove') return this.#remove(action.name, context);
    if (action.type === 'recordRun') return this.#recordRun(action.run, action.active, context);
    if (action.type === 'setTray') return this.#setTray(action.tray);
    if (action.type === 'reportMachine') {
      const { printer } = this.#ports;
      return this.#commit({ type: 'printer.report', printer, generation, machine: action.machine });
    }
    if (print === null) return;
    const { state: from, fileName } = print.attempt;
    const subject = { print: print.id, generation, from };
    switch (action.type) {
      case 'upload':
        return this.#uploadFile(print, context);
      case 'start':
        return this.#start(print, context);
      case 'cancel':
        memory.cancelledAt = now;
        return this.#requireDriver().controls.cancel();
      case 'lookUp':
        return this.#lookUp(fileName, memory);
      case 'withdraw':
        return this.#withdraw(fileName, memory);
      case 'markPrinting':
        return this.#commit({ type: 'print.advance', ...subject, to: 'printing', runId: memory.run?.runId });
      case 'markUnknown':
        return this.#commit({
          type: 'print.advance',
          ...subject,
          to: 'unknown',
          reason: toReason(action.reason),
        });
      case 'release':
        return this.#commit({ type: 'print.release', ...subject, reason: toReason(action.reason) });
      case 'end':
        await this.#ports.journal.flush(this.#ports);
        if (this.#ports.journal.has(fileName)) throw new NotCommitted();
    }
  }

  async #uploadFile(print: AttemptedPrint, { memory }: Context): Promise<void> {
    const { shop, library, onUpload, now } = this.#ports;
    const name = print.attempt.fileName;
    const file = shop().files.get(print.fileId ?? '');
    if (file === undefined) memory.failure = { code: 'fileUnavailable', detail: '' };
    else memory.failure = this.#preflight(print);
    if (file === undefined || memory.failure !== null) return;
    this.#upload = new AbortController();
    const { signal } = this.#upload;
    memory.uploads += 1;
    memory.uploadProblem = null;
    const unavailable = (cause: unknown): never => {
      // Drivers would report this as a problem of the printer.
      memory.uploadProblem = { code: 'fileUnavailable', detail: '' };
      throw cause;
    };
    try {
      onUpload(0);
      const { format, sizeBytes, ...source } = await uploadSource(library, file, print).catch(unavailable);
      const open = () => source.open().catch(unavailable);
      const onProgress = (sent: number) => onUpload(Math.min(1, sent / sizeBytes));
      const trays = traysFor(print, this.#report);
      await this.#requireDriver().upload({ name, format, sizeBytes, trays, open, onProgress, signal });
      memory.uploaded = true;
    } catch (cause) {
      if (signal.aborted) return;
      if (cause instanceof DriverError) memory.uploadProblem ??= cause;
      throw cause instanceof LibraryError ? new DriverError('fileMissing') : cause;
    } finally {
      this.#upload = null;
      memory.enteredAt = now();
      onUpload(null);
    }
  }

  /** The only place that starts a print. The right to send lives in this call, so no later call or process has it. */
  async #start(print: AttemptedPrint, { connection, memory }: Context): Promise<void> {
    const { submit, now, shopTime } = this.#ports;
    const driver = this.#requireDriver();
    await this.#refresh().catch((cause: unknown) => {
      if (cause instanceof DriverError && now() - memory.enteredAt >= TIMING.ready) memory.failure = cause;
      throw cause;
    });
    const before = this.#observe();
    if (before?.memory !== memory || reconcile(before)?.type !== 'start') return;
    memory.failure = this.#preflight(print);
    if (memory.failure !== null) return;

    const [proposedAt, proposedTime] = [now(), shopTime()];
    memory.unsent = true;
    const subject = { print: print.id, generation: connection.generation };
    const result = await submit({
      type: 'print.advance',
      ...subject,
      from: 'uploading',
      to: 'starting',
    }).catch(notCommitted);
    if (!result.ok) {
      const { refusal } = result;
      if (refusal.code === 'doesNotFit') memory.failure = blockedBy(refusal.params.reasons);
      throw new NotCommitted();
    }

    await this.#refresh();
    // Nothing may be awaited between this check and the start.
    const after = this.#observe();
    if (after?.memory !== memory) return;
    memory.failure = whyNotSend(after, before.latestRun, proposedAt) ?? this.#preflight(after.print ?? print);
    if (memory.failure !== null) return;
    memory.unsent = false;
    const ensureInTime = () => {
      // On some systems, the monotonic clock stands still during sleep.
      if (Math.max(now() - proposedAt, shopTime() - proposedTime) <= TIMING.write) return;
      memory.unsent = true;
      throw new DriverError('timeout');
    };
    try {
      await driver.start({
        name: print.attempt.fileName,
        plateIndex: print.plateIndex ?? 1,
        trays: traysFor(after.print ?? print, this.#report),
        options: after.connection.startOptions,
        ensureInTime,
      });
    } catch (cause) {
      if (cause instanceof DriverError && START_REFUSALS.includes(cause.code)) memory.failure = cause;
      else throw cause;
    }
  }

  /** Checks a print against the latest report. Returns null if nothing blocks it that was not accepted. */
  #preflight(print: AttemptedPrint): AttemptReason | null {
    const shop = this.#ports.shop();
    const [job, printer] = [shop.jobs.get(print.job), shop.printers.get(print.printer)];
    if (job === undefined || printer === undefined) return { code: 'notStarted', detail: '' };
    const blockers = newBlockers(new ShopFacts(shop, { get: () => this.#report }), job, printer, print);
    return blockers.length === 0 ? null : blockedBy(blockers);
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
    await this.#commit({ type: 'printer.fileRemoved', printer, generation: connection.generation, name });
  }

  /** Sends it again only if the connection was lost, or the owner changed, before the outcome was committed. */
  async #setTray(tray: DueTray): Promise<void> {
    const { spool, ...setting } = tray;
    await this.#refresh();
    const context = this.#observe();
    if (context === null || !isSameValue(reconcile(context), { type: 'setTray', tray })) return;
    try {
      await this.#requireDriver().setTray?.(setting);
    } catch (cause) {
      const isLost = cause instanceof DriverError && cause.code === 'unreachable';
      if (isLost ? ++this.#lostTraySettings < MAX_LOST_TRAY_SETTINGS : !(cause instanceof DriverError))
        throw cause;
    }
    this.#lostTraySettings = 0;
    await this.#commit({ type: 'printer.traySet', printer: this.#ports.printer, spool, slot: setting.slot });
  }

  async #recordRun(run: Run | null, active: boolean, { printer, connection }: Context): Promise<void> {
    const { journal } = this.#ports;
    if (journal.hasRun(printer.id)) {
      // The ending of an earlier run goes first, and may leave nothing to record.
      await journal.flush(this.#ports);
      if (journal.hasRun(printer.id)) throw new NotCommitted();
      return;
    }
    const number = this.#latestRun?.number ?? 0;
    const subject = { printer: printer.id, generation: connection.generation, run: runKey(run), active };
    const sighting = run === null ? { file: null } : this.#usage.sighting(printer, active);
    await this.#commit({ type: 'printer.run', ...subject, ...sighting });
    this.#recordedRun = Math.max(this.#recordedRun, number);
  }

  async #latchFault(): Promise<void> {
    const { journal, printer } = this.#ports;
    await journal.flush(this.#ports);
    if (journal.hasFault(printer)) throw new NotCommitted();
  }

  async #recordRestart(): Promise<void> {
    const { count } = this.#restarts;
    await this.#commit({ type: 'printer.restarted', printer: this.#ports.printer });
    this.#recordedRestarts = count;
  }

  async #refresh(): Promise<void> {
    const previous = this.#report;
    const report = await this.#requireDriver().status();
    // Drivers report every change, so one that came meanwhile is at least as new.
    if (this.#report === previous) this.report(report);
  }

  async #commit(command: InternalCommand): Promise<void> {
    const result = await this.#ports.submit(command).catch(notCommitted);
    if (!result.ok) throw new NotCommitted();
  }

  #requireDriver(): Driver {
    if (this.#driver === null || this.#isStopped) throw new DriverError('unreachable');
    return this.#driver;
  }
}

const traysFor = ({ materials }: AttemptedPrint, { toolMapping, trays }: PrinterReport) =>
  toolMapping === 'mapped' && trays.length > 0
    ? materials.flatMap(({ tool, slot }) => (slot === null ? [] : { tool, slot }))
    : [];

function notCommitted(cause: unknown): never {
  throw new NotCommitted('', { cause });
}

/**
 * Meters one printer's runs for its print loop. Checkpoints, files and the history are handled in the background, so
 * they never delay the loop. See docs/development/filament.md.
 */
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { mayEject } from '#shared/domain/ejection/rules.ts';
import { isShown, runsIn } from '#shared/domain/journal/align.ts';
import type { Print } from '#shared/domain/model.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import { reportedMachine } from '#shared/domain/machines/status.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Reading, Track } from '#shared/domain/prints/usage-schema.ts';
import { type AttemptedPrint, hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import type { Sighting } from '#shared/domain/prints/sighting-schema.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import type { Driver, PastRun } from '../drivers/driver.ts';
import type { EmptiedTray } from '../print-loop/emptied-trays.ts';
import { commit, NotCommitted, type Outbox } from '../outbox/outbox.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { hasLeftPrint, isInProgress, isRunning, type Run } from '../print-loop/runs.ts';
import { isCheckpointDue } from './checkpoints.ts';
import { ejectionComplaint, withComplaints } from './complaints.ts';
import { EMPTY, meteredMachine, slotsOf, spoolsIn, spoolsOfUnseenRun, untilEmptied } from './feeds.ts';
import { withEntry } from './history.ts';
import { HistoryReader, type HistoryState } from './history-reader.ts';
import { isPastLastLayer, shareLeft } from './last-layer.ts';
import { endingOf, Meter, type Moment } from './meter.ts';
import { detailsOf, weightsOf } from './plan.ts';
import { type Found, Plans, type Subject } from './plans.ts';
import { checkpointOf, finalReading } from './reading.ts';
import { Task, type TaskPorts } from './task.ts';
import { isAhead, shareOf } from './track.ts';

const RETRY_MS = 5_000;
/** A host writes its history a moment after a print has ended. */
const HISTORY_DELAY_MS = 3_000;
/** The interval between searches for provisional readings. A change of the printer's record causes one at once. */
const SEARCH_MS = 30_000;

type Ports = TaskPorts &
  Readonly<{
    library: PrintableFiles;
    outbox: Outbox;
    /** Epoch ms. */
    shopTime: () => number;
    refresh: () => Promise<void>;
  }> &
  Pick<LoopPorts, 'self' | 'onShareLeft' | 'mayOweGap'>;

export type Observation = Readonly<{
  printer: ConnectedPrinter;
  report: PrinterReport;
  latestRun: Run | null;
  /** The attempt that holds the printer, and the number of its run. */
  attempt: AttemptedPrint | null;
  attemptRun: number | null;
  doubtedRun: number | null;
  emptied?: readonly EmptiedTray[];
}>;

export class UsageRecorder {
  readonly #ports: Ports;
  readonly #plans: Plans;
  readonly #history: HistoryReader;
  readonly #checkpoints: Task;
  readonly #revisions: Task;
  /** The meter of the latest run, or null before the first. */
  #meter: Meter | null = null;
  /** The meter of the latest attempt's run. It outlives `#meter` if another run follows. */
  #attemptMeter: Meter | null = null;
  /** When the printer last answered, in epoch ms. */
  #contactAt: number;
  /** Whether the previous observation had a report from the printer. */
  #wasConnected = false;
  /** The files of the runs seen since print `after`, the last one whose end is in the log. */
  #since: { after: string; files: (string | null)[] } = { after: '', files: [] };
  /** A key of the printer's records at the last `work`, by which changes are noticed. */
  #records = '';
  /** The last track for which no checkpoint was due. */
  #checked: Track | null = null;
  /** When the next search for provisional readings is due, in monotonic ms. */
  #searchAt = -Infinity;
  /** The ids of the prints whose reading is provisional until their file has been read. */
  #provisional: readonly string[] = [];

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#plans = new Plans(ports);
    this.#history = new HistoryReader(ports, this.#plans);
    this.#checkpoints = new Task(ports, RETRY_MS);
    this.#revisions = new Task(ports, RETRY_MS);
    this.#contactAt = ports.shopTime();
  }

  /** Meters a report, and posts the ending of an outside run. Call it with every report, on a monitor too. */
  observe(seen: Observation): void {
    const { report, latestRun: run } = seen;
    this.#history.observe(seen.printer, report);
    const wasConnected = this.#wasConnected;
    this.#wasConnected = report.state !== 'offline';
    if (report.state === 'offline') return this.#meter?.markGap();
    if (run !== null) {
      const isAboutRun = isInProgress(report) || report.outcome !== null;
      if (this.#meter?.run.number !== run.number) this.#begin(run, seen);
      let meter = this.#attach(run, seen);
      // A new connection has no backlog.
      if (!wasConnected) meter.markGap();
      if (meter.isOutdated(report, this.#ports.now())) return;
      if (
        isAboutRun &&
        !(meter.isOver && meter.run.outcome) &&
        meter.isSuperseded(report, seen.attempt?.id)
      ) {
        this.#begin(run, seen);
        meter = this.#attach(run, seen);
      }
      const wasDecided = meter.isOver && meter.run.outcome !== null;
      meter.run = run;
      this.#noteStanding(meter, seen);
      if (isAboutRun) {
        if (!wasDecided && !meter.hasJustSeen(report, this.#ports.now())) this.#see(meter, seen);
        this.#followEjection(meter, seen);
      } else if (!hasLeftPrint(report)) meter.markGap();
      else this.#lose(meter, seen);
    }
    this.#contactAt = this.#ports.shopTime();
  }

  /** The meter remembers that its run is recorded, because the records forget a result once it is dismissed. */
  #noteStanding(meter: Meter, { printer: { connection }, report }: Observation): void {
    const { run, isAttempt } = meter;
    // A run that was seen running may be a reprint of the result that the records have.
    const isComparable = connection.external !== null || run.seen === 'result';
    meter.isRecorded ||= isAttempt || (isComparable && isShown(connection, run));
    if (connection.owner === this.#ports.self && isRunning(report)) meter.watchedIn = connection.generation;
  }

  /** Whether the latest run is recorded, and whether it has been watched by this workstation as the present owner. */
  standing({ generation }: Connection) {
    return {
      isRecorded: this.#meter?.isRecorded ?? false,
      wasWatched: this.#meter?.watchedIn === generation,
    };
  }

  /**
   * Commits what the printer shows. Call it only on the owner.
   * @throws NotCommitted
   */
  async record(printer: ConnectedPrinter, shows: 'run' | 'result' | 'nothing'): Promise<void> {
    const { outbox } = this.#ports;
    if (outbox.hasRun(printer.id)) {
      // The ending of an earlier run goes first, and may leave nothing to record.
      await outbox.flush(this.#ports);
      if (outbox.hasRun(printer.id)) throw new NotCommitted();
      return;
    }
    const meter = this.#meter;
    const subject = { printer: printer.id, generation: printer.connection.generation, shows };
    const sighting = shows === 'nothing' ? { file: null } : this.#sighting(printer, shows === 'run');
    await commit(this.#ports, { type: 'printer.run', ...subject, ...sighting });
    if (meter) meter.isRecorded = true;
  }

  /** Meters the previous connection's last report of an attempt, since the printer may soon forget those values. */
  inherit(seen: Observation): void {
    // A checkpoint overtakes readings on their way to other workstations. After one at 33%, a reading of 27% is no restart.
    const checkpoint = seen.attempt?.reading?.track;
    if (checkpoint && !isAhead(checkpoint, seen.report)) return;
    this.observe(seen);
    this.#meter?.markGap();
    this.#history.observe(seen.printer, OFFLINE_REPORT);
  }

  /** Whether an attempt's run is known to have finished its last layer. */
  hasMadeParts(print: AttemptedPrint): boolean {
    const track = this.#attemptMeter?.print === print.id ? this.#attemptMeter.track : print.reading?.track;
    return track !== undefined && isPastLastLayer(track, this.#planOf(print).plan);
  }

  /** Whether an attempt's run may have stopped after its last layer, and its file has yet to be read to tell. */
  awaitsFile(print: AttemptedPrint): boolean {
    const { plan, isFinal } = this.#planOf(print);
    const track = this.#attemptMeter?.print === print.id ? this.#attemptMeter.track : undefined;
    const isEarly = track?.end?.isPlaced && track.mark !== null && shareLeft(track.mark, plan) > 0;
    return !isFinal && !isEarly;
  }

  #planOf(print: AttemptedPrint): Found {
    return this.#plans.get({ print, file: print.attempt.fileName, plateIndex: null });
  }

  /** Returns the final reading of an attempt that has ended, when it ended in epoch ms, and how its ejection went. */
  endAttempt(
    printer: ConnectedPrinter,
    print: AttemptedPrint,
    { outcome, filamentUsedMm }: PastRun,
    report: PrinterReport,
  ) {
    const { fileName: file, runId, sentAt, ejection } = print.attempt;
    const run = { number: 0, seen: 'result', file, runId, outcome } as const;
    const meter = this.#attemptMeter?.print === print.id ? this.#attemptMeter : new Meter(run);
    meter.attach({ ...print, startedAt: sentAt ?? print.startedAt });
    if (!meter.isOver) {
      const spools = spoolsIn(slotsOf(this.#ports.shop(), printer, reportedMachine(report)));
      meter.markGap();
      meter.see(
        { report: { ...OFFLINE_REPORT, filamentUsedMm }, ending: endingOf(outcome), spools },
        this.#moment(),
      );
    }
    const entry = this.#history.entryOf(file);
    const isListed =
      entry !== undefined &&
      entry.outcome !== 'interrupted' &&
      (entry.outcome === 'done') === (outcome === 'done');
    const { reading } = this.#read(
      printer,
      this.#subjectOf(meter),
      isListed ? withEntry(meter.track, entry) : meter.track,
    );
    return {
      reading,
      endedAt: isListed ? entry.endedAt : meter.endedAt(reading, this.#ports.shopTime()),
      complaint: ejectionComplaint(meter.track, this.#planOf(print).plan, ejection?.addedText ?? ''),
      lostConsole: meter.track.complaints !== undefined && !meter.hasHeardEnd,
      ejectSeconds: meter.endCodeSeconds,
    };
  }

  /** What is known of the latest run. */
  #sighting(printer: ConnectedPrinter, active: boolean): Sighting {
    const meter = this.#meter;
    if (meter === null) return { file: null };
    if (active || !meter.isOver) return meter.sighting(null, this.#ports.shopTime());
    const { reading, details } = this.#read(printer, this.#subjectOf(meter), meter.track);
    return { ...meter.sighting(reading, this.#ports.shopTime()), details };
  }

  /**
   * Starts whatever background work is due. Call it only on the owner.
   * @param isSettled the loop has nothing to do
   */
  work(printer: ConnectedPrinter, driver: Driver | null, report: PrinterReport, isSettled: boolean): void {
    const { shop, now, outbox, onError } = this.#ports;
    const { generation, external, lastPrint, history } = printer.connection;
    const current = shop().prints.get(printer.print);
    const isStarting = hasLiveAttempt(current) && ['uploading', 'starting'].includes(current.attempt.state);
    if (isStarting) this.#plans.interrupt();
    // The files at its address may be another machine's.
    const source = isStarting || printer.connection.identityInDoubt ? null : driver;
    const load = (subject: Subject) =>
      void this.#plans.load(subject, source, isInProgress(report)).catch(onError);
    if (hasLiveAttempt(current)) load({ print: current, file: current.attempt.fileName, plateIndex: null });
    else if (this.#meter?.run.seen === 'running' && !this.#meter.isOver) load(this.#subjectOf(this.#meter));

    const records = String([generation, printer.print, external?.print, lastPrint, history.keys?.[0]]);
    const hasChanged = records !== this.#records;
    if (hasChanged && !this.#records.startsWith(`${generation},`)) this.#history.readAfter(0);
    this.#records = records;
    if (hasChanged || now() >= this.#searchAt) this.#findProvisional(printer);
    this.#checkpoint(printer);
    this.#revise(printer, load);
    const mayRecord = isSettled && report.state !== 'offline' && !outbox.hasRun(printer.id);
    if (driver !== null) this.#history.wake({ printer, driver, report, mayRecord });
  }

  historyState(printer: ConnectedPrinter): HistoryState {
    return this.#history.state(printer);
  }

  stop(): void {
    this.#plans.interrupt();
  }

  #moment(): Moment {
    return { now: this.#ports.now(), at: this.#ports.shopTime() };
  }

  #begin(run: Run, seen: Observation): void {
    this.#meter?.markGap();
    if (this.#meter !== null) {
      this.#lose(this.#meter, seen);
      this.#keepFirstResult(this.#meter, seen);
    }
    const previous = this.#meter?.print ?? null;
    this.#meter = new Meter(run);
    // A result after a gap may be that of the run before.
    if (run.seen !== 'result') this.#meter.previous = previous;
    // A result whose run was never seen may be old, unless it is the attempt's.
    const isRecent = run.seen !== 'result' || run.number === seen.attemptRun;
    this.#meter.order = isRecent ? this.#orderOf(run, seen.printer.id) : undefined;
    this.#plans.forget(run.file);
  }

  #orderOf({ file }: Run, printer: string): Sighting['order'] {
    const prints = runsIn(this.#ports.shop(), printer);
    // A print that has not ended may have yet to run.
    const open = prints.findIndex(({ endedAt }) => endedAt === null);
    const after = (open < 0 ? prints.at(-1) : prints[open - 1])?.id ?? '';
    if (after !== this.#since.after) this.#since = { after, files: [] };
    const seen = this.#since.files.filter((other) => other === file).length;
    // Other runs may have ended while an attempt was waiting for a person.
    const ended = prints
      .slice(open < 0 ? prints.length : open)
      .filter((print) => print.endedAt !== null && print.run?.file === file);
    this.#since.files.push(file);
    return { after, index: Math.max(seen, ended.length) };
  }

  /** Returns the current meter, linked to its print once the log has one. */
  #attach(run: Run, seen: Observation): Meter {
    const { printer, attempt, attemptRun } = seen;
    const meter = (this.#meter ??= new Meter(run));
    const { connection } = printer;
    const attach = (print: Print) => {
      if (meter.print === null) meter.replaceSpools(spoolsIn(slotsOf(this.#ports.shop(), printer)));
      meter.attach(print);
    };
    if (attempt !== null && attemptRun === run.number) {
      meter.isAttempt = true;
      attach({ ...attempt, startedAt: attempt.attempt.sentAt ?? attempt.startedAt });
      this.#attemptMeter = meter;
    } else if (
      connection.external &&
      !meter.isOver &&
      isShown(connection, run) &&
      !this.#ports.outbox.hasRun(printer.id)
    ) {
      // While an ending is in the outbox, the printer's record may still name the run before.
      const print = this.#ports.shop().prints.get(connection.external.print);
      // Another workstation has seen the attempt's run end, so this one is a reprint.
      if (print && meter.isAttempt && meter.print !== print.id) {
        this.#meter = null;
        return this.#attach(run, seen);
      }
      if (print) attach(print);
    }
    return meter;
  }

  #see(meter: Meter, seen: Observation): void {
    const { printer, report } = seen;
    const ending = meter.run.outcome && endingOf(meter.run.outcome);
    const isMissed = ending !== null && !meter.isContinuous;
    const machine = isMissed ? reportedMachine(report) : meteredMachine(printer, report, seen.emptied ?? []);
    const slots = slotsOf(this.#ports.shop(), printer, machine).map((state) =>
      seen.emptied?.some(({ tray }) => tray.slot === state.slot) ? { ...state, inDoubt: true } : state,
    );
    // Another machine may be answering at the printer's address, unless this run began before the doubt arose.
    const isKnownRun = meter.isAttempt || Boolean(meter.track.stretches[0]?.spools.length);
    const isDoubted = printer.connection.identityInDoubt && !isKnownRun;
    const journal = this.#ports.shop().journals.get(printer.id);
    const end = { at: this.#contactAt, isTimed: false };
    const unseen = isMissed && meter.print === null ? spoolsOfUnseenRun(journal, slots, end) : null;
    const spools = isDoubted ? [] : (unseen?.spools ?? untilEmptied(spoolsIn(slots), meter.track, report));
    const isFeeding = report.trays.some(({ feeding }) => feeding && ending === null);
    const hasOneTool = isFeeding && this.#plans.get(this.#subjectOf(meter)).plan.filaments.length === 1;
    if (unseen?.inDoubt) meter.track = { ...meter.track, inDoubt: true };
    const sample = { report, ending, hasOneTool, addedBytes: this.#plans.addedBytes(this.#subjectOf(meter)) };
    const emptied = this.#beforeRefill(meter, spools);
    if (emptied && ending === null) meter.see({ ...sample, spools: emptied }, this.#moment());
    meter.see({ ...sample, spools }, this.#moment());
    if (ending !== null) this.#noteEnd(meter, seen);
  }

  /** Follows the last layer and the console of a print that may eject its part. A complaint can follow the ending. */
  #followEjection(meter: Meter, { printer, report }: Observation): void {
    const subject = this.#subjectOf(meter);
    const { print } = subject;
    if (print?.outcome !== 'running' || !mayEject(printer, print)) return;
    const { plan } = this.#plans.get(subject);
    meter.track = withComplaints(meter.track, report);
    meter.hasHeardEnd ||= report.outcome !== null && report.complaints !== null;
    meter.noteLastLayer(plan);
    if (meter.track.mark !== null) this.#ports.onShareLeft?.(print, shareLeft(meter.track.mark, plan));
  }

  /**
   * Returns `spools` with a slot marked empty if a person has just replaced its unknown spool, and otherwise null.
   * Without that sample, the new spool would be charged for what the old one fed.
   */
  #beforeRefill({ print, track }: Meter, spools: readonly (string | null)[]) {
    const refill = this.#ports
      .shop()
      .prints.get(print)
      ?.spoolChanges.findLast(({ from }) => from === null);
    const index = (refill?.slot ?? 0) - 1;
    const isNew = track.stretches.at(-1)?.spools[index] === null && spools[index] === refill?.to;
    return isNew ? spools.with(index, EMPTY) : null;
  }

  /** Ends a run that has vanished. An attempt's run is left open, because a person settles it. */
  #lose(meter: Meter, seen: Observation): void {
    if (meter.isOver || meter.isAttempt) return meter.markGap();
    meter.lose(this.#moment());
    this.#noteEnd(meter, seen);
  }

  /**
   * Posts the ending of a new outside run. A result that was already in the first report may be old, so it is left
   * to the print loop.
   */
  #noteEnd(meter: Meter, { printer, doubtedRun }: Observation): void {
    const { run } = meter;
    this.#history.readAfter(HISTORY_DELAY_MS);
    this.#searchAt = -Infinity;
    const hasBegun = run.seen === 'running' || (run.seen === 'preparing' && run.outcome);
    // A later run with an id is certainly new, and the next run may replace it before the loop records it.
    const isSuccessor = run.runId !== null && run.number > 1;
    const isNew = meter.print !== null || hasBegun || isSuccessor;
    if (isNew && !meter.isAttempt && run.number !== doubtedRun) this.#post(printer);
  }

  /** Posts a result that was already in the first report, if the next run replaces it before it is recorded. */
  #keepFirstResult(meter: Meter, { printer, doubtedRun }: Observation): void {
    const { run, isRecorded } = meter;
    const isFirst = run.number === 1 && run.seen === 'result' && (run.runId ?? run.file) !== null;
    const isOld = printer.connection.shown === null || isRecorded || isShown(printer.connection, run);
    if (!isFirst || isOld || doubtedRun === 1) return;
    // This workstation's records may be behind, and another workstation may have recorded the run since.
    meter.order = this.#orderOf(run, printer.id);
    this.#post(printer);
  }

  #post(printer: ConnectedPrinter): void {
    this.#ports.outbox.addRun({ ...this.#sighting(printer, false), printer: printer.id });
  }

  #subjectOf({ print: id, run, track }: Meter): Subject {
    const print = this.#ports.shop().prints.get(id);
    return { print, file: run.file ?? print?.run?.file ?? null, plateIndex: track.plateIndex };
  }

  #read(printer: ConnectedPrinter, subject: Subject, track: Track, evaluate = finalReading) {
    const found = this.#plans.get(subject);
    const reading = evaluate(track, { shop: this.#ports.shop(), printer, ...found });
    return { reading: inToolsOf(subject.print, reading), details: detailsOf(found.plan, track.plateIndex) };
  }

  #checkpoint(printer: ConnectedPrinter): void {
    const meter = this.#meter;
    if (meter === null || meter.isOver || !this.#checkpoints.isReady) return;
    if (meter.track === this.#checked && meter.isContinuous) return;
    const subject = this.#subjectOf(meter);
    const { print } = subject;
    if (print?.outcome !== 'running') return;
    const stored = print.reading?.track;
    const isBehind = !meter.isContinuous && shareOf(meter.track.mark) > shareOf(stored?.mark ?? null);
    const hasDetails =
      print.outside !== null &&
      sumBy(weightsOf(this.#plans.get(subject).plan), 'weightMg') !== sumBy(print.materials, 'weightMg');
    const isDue = isCheckpointDue(meter.track, stored, isBehind || hasDetails);
    this.#checked = isDue ? null : meter.track;
    if (this.#checked !== null) return;
    this.#checkpoints.run(async () => {
      // Without a majority, this rejects before the checkpoint counts against the budget.
      await this.#checkpoints.catchUp();
      if (meter.isOver) return;
      meter.attach(this.#ports.shop().prints.get(print.id) ?? print);
      meter.track = { ...meter.track, checkpoints: meter.track.checkpoints + 1 };
      const figures = this.#read(printer, subject, meter.track, checkpointOf);
      const { generation } = printer.connection;
      await this.#checkpoints.commit({ type: 'print.meter', print: print.id, generation, ...figures });
    });
  }

  #findProvisional({ id }: ConnectedPrinter): void {
    this.#searchAt = this.#ports.now() + SEARCH_MS;
    const prints = [...this.#ports.shop().prints.values()];
    this.#provisional = prints.flatMap((print) =>
      print.printer === id && print.reading?.provisional ? print.id : [],
    );
  }

  /** Recomputes a provisional reading once its file has been read, or has turned out to be unavailable. */
  #revise(printer: ConnectedPrinter, load: (subject: Subject) => void): void {
    const { prints } = this.#ports.shop();
    const print = this.#provisional
      .map((id) => prints.get(id))
      .find((candidate) => candidate?.reading?.provisional);
    const track = print?.reading?.track;
    if (print === undefined || track === undefined || !this.#revisions.isReady) return;
    const subject = { print, file: print.run?.file ?? null, plateIndex: track.plateIndex };
    load(subject);
    if (!this.#plans.get(subject).isFinal) return;
    const figures = this.#read(printer, subject, track);
    const { generation } = printer.connection;
    this.#revisions.run(() =>
      this.#revisions.commit({ type: 'print.meter', print: print.id, generation, ...figures }),
    );
  }
}

/**
 * Gives all figures the tool number of a record-only print's one material, since a job without a file does not know the
 * real number.
 */
function inToolsOf(print: Print | undefined, reading: Reading): Reading {
  const [only, another] = print?.recordOnly ? print.materials : [];
  if (only === undefined || another !== undefined) return reading;
  return { ...reading, usage: reading.usage.map((figure) => ({ ...figure, tool: only.tool })) };
}

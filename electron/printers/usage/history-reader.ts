/** Reads a printer's history, and records the runs that were missed and further details of known runs. */
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import { unreadUpTo } from '#shared/domain/journal/statement.ts';
import { HISTORY_KEYS } from '#shared/domain/prints/history.ts';
import { hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { align, identityOf, runsIn } from '#shared/domain/journal/align.ts';
import type { Driver } from '../drivers/driver.ts';
import { slotsOf, spoolsOfUnseenRun } from './feeds.ts';
import {
  countsOf,
  dated,
  type DatedEntry,
  entriesToImport,
  isForeign,
  MAX_ENTRIES,
  newEntries,
  sightingOf,
  withEntry,
  withRepeats,
} from './history.ts';
import { detailsOf, NO_PLAN, planOfDescription } from './plan.ts';
import { ignoreProblem, type Plans } from './plans.ts';
import { finalReading } from './reading.ts';
import { Task, type TaskPorts } from './task.ts';
import { NEW_TRACK } from './track.ts';
import { reportedMachine } from '#shared/domain/machines/status.ts';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { isInProgress } from '../print-loop/runs.ts';

const RETRY_MS = 15_000;
const USUAL_LIMIT = 20;
const CLOCK_DRIFT_MS = 5_000;

type Ports = TaskPorts &
  Readonly<{
    /** Epoch ms. */
    shopTime: () => number;
    /** Reads the printer's status, and passes it to the loop. */
    refresh: () => Promise<void>;
  }> &
  Pick<LoopPorts, 'mayOweGap'>;

/** `mayRecord` says whether the log accounts for everything that the printer has reported. */
export type HistoryContext = Readonly<{
  printer: ConnectedPrinter;
  driver: Driver;
  report: PrinterReport;
  mayRecord: boolean;
}>;

/**
 * - `read`: every run in the history is recorded.
 * - `due`: it has yet to be read again, but the printer has been in contact since it was read or the plate was confirmed.
 * - `unread`: it has, or may have, a run that nobody saw.
 */
export type HistoryState = 'read' | 'due' | 'unread';

export class HistoryReader {
  readonly #ports: Ports;
  readonly #plans: Plans;
  readonly #task: Task;
  /** When the history is next due to be read, in monotonic ms. Infinity if no read is due. */
  #readAt = Infinity;
  #isReading = false;
  /** Whether the printer has been out of contact since the history was read or the plate was confirmed. */
  #hasGap = true;
  #wasOffline = true;
  /** Whether a person's confirmation awaited the owner's reading at the last report. */
  #wasConfirmed = false;
  /** The entries that have been read and not yet recorded, oldest first. */
  #unrecorded: DatedEntry[] = [];
  /** The position of the journal's last unread row when the history was last read. */
  #readUpTo: number | null = null;
  /** The shop's time less the monotonic one, when the journal last had no unread row. NaN if it always has had. */
  #clockOffset = NaN;

  constructor(ports: Ports, plans: Plans) {
    this.#ports = ports;
    this.#plans = plans;
    this.#task = new Task(ports, RETRY_MS);
  }

  readAfter(ms: number): void {
    this.#readAt = Math.min(this.#readAt, this.#ports.now() + ms);
  }

  /** An entry that has been read and not recorded. A printer may forget it when its file is deleted. */
  entryOf(file: string): DatedEntry | undefined {
    return this.#unrecorded.find((entry) => entry.file === file);
  }

  /** Call it with every report. A run may go unseen while the printer is out of contact. */
  observe(printer: ConnectedPrinter, { state }: PrinterReport): void {
    const { connection } = printer;
    if (this.#unreadUpTo(printer) === null) this.#clockOffset = this.#ports.shopTime() - this.#ports.now();
    const isOffline = state === 'offline';
    const isConfirmed = connection.consent?.due.includes('confirmation') ?? false;
    if (isOffline || this.#wasOffline) this.#hasGap = true;
    // A person has just looked at the plate, so earlier runs have left nothing on it.
    else if (isConfirmed && !this.#wasConfirmed) this.#hasGap = false;
    if (this.#wasOffline && !isOffline) this.readAfter(0);
    this.#wasOffline = isOffline;
    this.#wasConfirmed = isConfirmed;
  }

  state({ id, connection }: ConnectedPrinter): HistoryState {
    if (connection.identityInDoubt) return 'read';
    if (this.#hasGap) return 'unread';
    // Two entries that fit one print are a run and its reprint.
    const prints = new Set(this.#unrecorded.flatMap((entry) => this.#printOf(entry, id) ?? []));
    if (prints.size < this.#unrecorded.length) return 'unread';
    return this.#isReading || this.#ports.now() >= this.#readAt ? 'due' : 'read';
  }

  /** Call it about once a second, on the owner. */
  wake(context: HistoryContext): void {
    const { printer, mayRecord } = context;
    if (printer.connection.identityInDoubt) {
      // It may be another machine's history, so it is read once a person has recognised the printer.
      this.#unrecorded = [];
      return this.readAfter(0);
    }
    // A start may be waiting for the history.
    const attempt = this.#ports.shop().prints.get(printer.print)?.attempt;
    if (mayRecord && attempt?.state === 'uploading') this.#task.hurry();
    if (!this.#task.isReady) return;
    const entry = mayRecord ? this.#unrecorded.find((run) => !this.#isUnderWay(run, context)) : undefined;
    if (entry) this.#task.run(() => this.#record(entry, context));
    else if (this.#ports.now() >= this.#readAt) this.#task.run(() => this.#read(context));
    else if (mayRecord && this.#unreadUpTo(printer) !== null && !this.#ports.mayOweGap?.())
      this.#task.run(() => this.#markRead(context));
    else if (mayRecord && printer.connection.history.importSince !== null)
      this.#task.run(() => this.#import(context));
  }

  #unreadUpTo({ id }: ConnectedPrinter): number | null {
    return unreadUpTo(this.#ports.shop().journals.get(id));
  }

  /**
   * Commits that the latest loads and weighings precede all further runs. That is known once the history has been read
   * after them, and has no run or gap left to record.
   */
  async #markRead(context: HistoryContext): Promise<void> {
    const { id: printer, connection } = context.printer;
    const { generation } = connection;
    const readUpTo = this.#unreadUpTo(context.printer);
    if (readUpTo !== null && readUpTo === this.#readUpTo)
      await this.#task.commit({ type: 'printer.markHistory', printer, generation, readUpTo });
    else await this.#read(context);
  }

  #printOf(entry: DatedEntry, printer: string) {
    return align(runsIn(this.#ports.shop(), printer), sightingOf(entry), this.#ports.shopTime()).print;
  }

  /**
   * Whether an entry belongs to a run that is still going on, and must be skipped. The print loop ends an attempt
   * itself, and a host that has restarted lists a running print as interrupted.
   */
  #isUnderWay(entry: DatedEntry, { printer, report }: HistoryContext): boolean {
    const isReported = isInProgress(report) && entry.runId !== null && entry.runId === report.runId;
    return isReported || (printer.print !== null && hasLiveAttempt(this.#printOf(entry, printer.id)));
  }

  async #list(driver: Driver, limit: number): Promise<DatedEntry[]> {
    // An answer that is read late must not make a known run look like a newer one.
    const askedAt = this.#ports.shopTime();
    return dated((await driver.listRuns?.(limit)) ?? [], askedAt);
  }

  async #read({ printer, driver }: HistoryContext): Promise<void> {
    const readUpTo = this.#unreadUpTo(printer);
    this.#readAt = Infinity;
    this.#isReading = true;
    try {
      if (readUpTo !== null) await this.#ports.refresh();
      if (driver.listRuns !== undefined) await this.#readEntries(printer.id, driver);
      this.#readUpTo = readUpTo;
      // Another read is due if the connection broke during this one.
      if (this.#ports.now() < this.#readAt) this.#hasGap = false;
    } catch (cause) {
      this.readAfter(0);
      throw cause;
    } finally {
      this.#isReading = false;
    }
  }

  async #readEntries(id: string, driver: Driver): Promise<void> {
    let entries = await this.#list(driver, USUAL_LIMIT);
    await this.#task.catchUp();
    const connection = this.#ports.shop().printers.get(id)?.connection;
    if (!connection) return;
    const { history, generation, lookalikes } = connection;
    const now = this.#ports.shopTime();
    const counts = history.keys === null ? null : (this.#ports.shop().journals.get(id)?.counts ?? null);
    const lacksCounts = counts === null && countsOf(entries).length > 0;
    if ((lacksCounts ? entries : newEntries(entries, history, now)).length === USUAL_LIMIT)
      entries = await this.#list(driver, MAX_ENTRIES);
    const fresh = newEntries(entries, history, now);
    const others = lookalikes.map(
      (other) => this.#ports.shop().printers.get(other)?.connection?.history.keys ?? [],
    );
    const found =
      lookalikes.length > 0 && isForeign(entries, fresh, history.keys ?? [], others.flat()) ? [] : fresh;
    // A run that has only just ended must reach the loop first, or both would record it.
    if (found.some((entry) => this.#printOf(entry, id) === undefined)) await this.#ports.refresh();
    if (history.keys === null || lacksCounts) {
      const baseline = entries.slice(found.length, found.length + HISTORY_KEYS).map(({ key }) => key);
      await this.#task.commit({
        type: 'printer.markHistory',
        printer: id,
        generation,
        baseline,
        counts: countsOf(entries),
      });
    }
    const since = history.endedAt ?? history.since;
    // An upload's own run is not among the counts.
    const uploads = (found.length > 0 ? runsIn(this.#ports.shop(), id) : []).flatMap(({ attempt, run }) =>
      attempt && run?.historyKey && found.some(({ file }) => file === attempt.fileName)
        ? { file: attempt.fileName, successes: 1 }
        : [],
    );
    const known = counts && [...counts, ...uploads];
    this.#unrecorded = found.flatMap((entry) => withRepeats(entry, known, since)).reverse();
  }

  async #record(entry: DatedEntry, { printer, driver, report }: HistoryContext): Promise<void> {
    await this.#task.catchUp();
    const shop = this.#ports.shop();
    const print = this.#printOf(entry, printer.id);
    const sighting = sightingOf(entry);
    const isOpen = print === undefined || (print.outside !== null && print.reading === null);
    const slots = slotsOf(shop, printer, reportedMachine(report));
    // A restart or a change of the clock since a load leaves the entry's age nothing to be compared with.
    const isTimed =
      Math.abs(this.#ports.shopTime() - this.#ports.now() - this.#clockOffset) <= CLOCK_DRIFT_MS;
    const { spools, inDoubt } = spoolsOfUnseenRun(shop.journals.get(printer.id), slots, {
      at: entry.endedAt,
      isTimed,
    });
    const stored = print?.reading?.track;
    // If only a run's result was seen, the history tells when it ended, and therefore which spools were loaded.
    const earlier =
      stored?.seenAt === null && print?.outside
        ? { ...stored, inDoubt, stretches: stored.stretches.map((stretch) => ({ ...stretch, spools })) }
        : stored;
    const track = earlier
      ? withEntry(earlier, entry, earlier.end ? undefined : spools)
      : isOpen
        ? withEntry({ ...NEW_TRACK, inDoubt }, entry, spools)
        : null;
    let figures = {};
    if (track !== null) {
      const subject = { print, file: entry.file, plateIndex: track.plateIndex };
      if (print === undefined) this.#plans.forget(entry.file);
      await this.#plans.load(subject, printer.print === null ? driver : null, isInProgress(report));
      const found = this.#plans.get(subject);
      const reading = finalReading(track, { shop, printer, ...found });
      figures = { reading, details: detailsOf(found.plan, track.plateIndex) };
    }
    const index = this.#unrecorded.indexOf(entry);
    // The history's order places a new run among those on record, whatever its date.
    const later = this.#unrecorded.slice(index + 1);
    const next = print ? undefined : later.find((other) => this.#printOf(other, printer.id));
    await this.#task.commit({
      type: 'printer.pastRun',
      printer: printer.id,
      ...sighting,
      ...figures,
      newest: entry === this.#unrecorded.at(-1),
      next: next && identityOf(next),
      successes: entry.successes,
      skipped: this.#unrecorded.slice(0, index).map(({ key }) => key),
    });
    this.#unrecorded = this.#unrecorded.filter((other) => other !== entry);
  }

  /** Imports the runs from before the printer was connected. Their files are not fetched: there may be hundreds. */
  async #import({ printer, driver }: HistoryContext): Promise<void> {
    const { history, generation } = printer.connection;
    for (const entry of entriesToImport(await this.#list(driver, MAX_ENTRIES), history)) {
      if (this.#ports.shop().printers.get(printer.id)?.connection?.generation !== generation) return;
      const described = await driver.describeFile?.(entry.file).catch(ignoreProblem);
      const plan = described ? planOfDescription(described) : NO_PLAN;
      const basis = { shop: this.#ports.shop(), printer, plan, isFinal: true };
      const { track, ...reading } = finalReading(withEntry(NEW_TRACK, entry, []), basis);
      const figures = { reading, details: detailsOf(plan, null), imported: true };
      await this.#task.commit({
        type: 'printer.pastRun',
        printer: printer.id,
        ...sightingOf(entry),
        ...figures,
      });
    }
    const importedSince = history.importSince ?? 0;
    await this.#task.commit({ type: 'printer.markHistory', printer: printer.id, generation, importedSince });
  }
}

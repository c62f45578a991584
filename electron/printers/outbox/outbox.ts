/** Keeps the endings, faults and alarms that this workstation has seen until they are committed. Printers soon forget them. */
import { z } from 'zod';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { identityOf } from '#shared/domain/journal/align.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { isConnected } from '#shared/domain/machines/connected.ts';
import { RunIdentity } from '#shared/domain/printers/connection-schema.ts';
import { FaultSighting, isNews } from '#shared/domain/printers/faults.ts';
import { AlarmReport } from '#shared/domain/prints/alarms.ts';
import { Reading } from '#shared/domain/prints/usage-schema.ts';
import { hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { Sighting } from '#shared/domain/prints/sighting-schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';

/** Access to replicated state. `submit` and `barrier` reject if there is no majority. */
export type ShopAccess = Readonly<{
  shop: () => LiveState;
  /** Resolves once the command is applied locally. After a rejection, it may still be applied. */
  submit: (command: InternalCommand) => Promise<CommandResult>;
  /** Resolves once `shop` holds every write that was committed before the call. */
  barrier: () => Promise<void>;
}>;

/** A command was refused, or there is no majority. */
export class NotCommitted extends Error {}

export function notCommitted(cause: unknown): never {
  throw new NotCommitted('', { cause });
}

/** @throws NotCommitted */
export async function commit(access: ShopAccess, command: InternalCommand): Promise<void> {
  const result = await access.submit(command).catch(notCommitted);
  if (!result.ok) throw new NotCommitted();
}

const Ending = z.object({
  print: z.string(),
  /** Identifies the attempt, even if a restored backup reuses the print's id. */
  fileName: z.string(),
  outcome: z.enum(['done', 'cancelled', 'failed']),
  reading: Reading,
  fault: z.string().optional(),
  complaint: z.string().optional(),
  lostConsole: z.boolean().optional(),
  ejectSeconds: z.number().optional(),
  shown: RunIdentity.nullable(),
  endedAt: z.number(),
});
type Ending = Readonly<z.output<typeof Ending>>;

/** The ending of an outside run: one that does not belong to an attempt. */
const RunEnding = Sighting.extend({ printer: z.string() });
type RunEnding = Readonly<z.output<typeof RunEnding>>;

/** `startedAt` identifies the print, even if a restored backup reuses its id. */
const Alarm = AlarmReport.extend({ startedAt: z.number() });
type Alarm = Readonly<z.output<typeof Alarm>>;

export const OutboxEntry = z.union([Ending, FaultSighting, RunEnding, Alarm]);
export type OutboxEntry = Readonly<z.output<typeof OutboxEntry>>;

const keyOf = (entry: OutboxEntry) => ('fileName' in entry ? entry.fileName : JSON.stringify(entry));

export class Outbox {
  /** The entries that are not committed yet, by `keyOf`. */
  readonly #entries: Map<string, OutboxEntry>;
  /** The commits in flight, by entry key, so that overlapping flushes submit each entry once. */
  readonly #commits = new Map<string, Promise<void>>();
  readonly #write: (entries: readonly OutboxEntry[]) => Promise<void>;
  #saved = Promise.resolve();
  /** Whether a write is waiting to begin. It will include any further changes. */
  #isSaveQueued = false;

  /** @param write replaces the stored entries, and must not reject */
  constructor(entries: readonly OutboxEntry[], write: (entries: readonly OutboxEntry[]) => Promise<void>) {
    this.#entries = new Map(entries.map((entry) => [keyOf(entry), entry]));
    this.#write = write;
  }

  has(fileName: string): boolean {
    return this.#entries.has(fileName);
  }

  /** Stores an attempt's first ending, in the background. */
  add(ending: Ending): void {
    if (this.has(ending.fileName)) return;
    this.#entries.set(ending.fileName, ending);
    this.#save();
  }

  hasFault(printer: string): boolean {
    return [...this.#entries.values()].some((entry) => 'source' in entry && entry.printer === printer);
  }

  hasRun(printer: string): boolean {
    return [...this.#entries.values()].some((entry) => 'file' in entry && entry.printer === printer);
  }

  /** Stores the end of an outside run, in the background. */
  addRun(ending: RunEnding): void {
    this.#entries.set(keyOf(ending), ending);
    this.#save();
  }

  /** Stores a fault, in the background. */
  addFault(sighting: FaultSighting): void {
    if (this.#entries.has(keyOf(sighting))) return;
    this.#entries.set(keyOf(sighting), sighting);
    this.#save();
  }

  /** Stores an alarm that could not be committed, in the background. */
  addAlarm(alarm: Alarm): void {
    if (this.#alarms().some(([, { print }]) => print === alarm.print)) return;
    this.#entries.set(keyOf(alarm), alarm);
    this.#save();
  }

  /** Tries to commit every entry. Never rejects: an entry that fails stays for the next call. */
  async flush(access: ShopAccess): Promise<void> {
    // A print that ended before its alarm would count as good, and its self-clearing printer would start the next.
    if (this.#alarms().length > 0) await this.#commitEach(this.#alarms(), access);
    if (this.#alarms().length === 0) await this.#commitEach([...this.#entries], access);
  }

  #alarms() {
    return [...this.#entries].filter((pair): pair is [string, Alarm] => 'seenBy' in pair[1]);
  }

  #commitEach(entries: readonly [string, OutboxEntry][], access: ShopAccess): Promise<unknown> {
    return Promise.allSettled(
      entries.map(([name, entry]) => {
        const pending =
          this.#commits.get(name) ?? this.#commit(entry, access).finally(() => this.#commits.delete(name));
        this.#commits.set(name, pending);
        return pending;
      }),
    );
  }

  /** Resolves once every change so far has been written. */
  saved(): Promise<void> {
    return this.#saved;
  }

  async #commit(entry: OutboxEntry, access: ShopAccess): Promise<void> {
    // Entries are committed side by side, so the next one may be gone after the barrier.
    const next = 'file' in entry && { next: this.#runAfter(entry) };
    await access.barrier();
    const command = commandFor({ ...entry, ...next }, access.shop());
    if (command !== null && !(await access.submit(command)).ok) return;
    this.#entries.delete(keyOf(entry));
    this.#save();
  }

  #runAfter(ending: RunEnding): RunIdentity | null {
    const runs = [...this.#entries.values()].filter(
      (entry): entry is RunEnding => 'file' in entry && entry.printer === ending.printer,
    );
    const next = runs[runs.indexOf(ending) + 1];
    return next ? identityOf(next) : null;
  }

  #save(): void {
    if (this.#isSaveQueued) return;
    this.#isSaveQueued = true;
    this.#saved = this.#saved.then(() => {
      this.#isSaveQueued = false;
      return this.#write([...this.#entries.values()]);
    });
  }
}

function commandFor(entry: OutboxEntry, shop: LiveState): InternalCommand | null {
  if ('fileName' in entry) return endCommand(entry, shop);
  if ('seenBy' in entry) return alarmCommand(entry, shop);
  return 'source' in entry ? faultCommand(entry, shop) : { type: 'printer.pastRun', ...entry };
}

function alarmCommand({ startedAt, ...alarm }: Alarm, { prints }: LiveState): InternalCommand | null {
  const print = prints.get(alarm.print);
  const isRunning = print?.outcome === 'running' && print.startedAt === startedAt;
  return isRunning ? { type: 'print.alarm', ...alarm } : null;
}

/**
 * Returns the command that records a fault, or null if it would change nothing. This keeps an intermittent fault from
 * flooding the log.
 */
function faultCommand(sighting: FaultSighting, { printers }: LiveState): InternalCommand | null {
  const printer = printers.get(sighting.printer);
  return isConnected(printer) && isNews(printer, sighting) ? { type: 'printer.fault', ...sighting } : null;
}

/**
 * Returns the command that ends the attempt. If the attempt has already ended, returns a command that improves its
 * usage figures if this workstation saw more of the run, and otherwise null.
 */
function endCommand(
  { fileName, ...ending }: Ending,
  { prints, printers }: LiveState,
): InternalCommand | null {
  const print = prints.get(ending.print);
  const connection = print && printers.get(print.printer)?.connection;
  if (!connection || print.attempt?.fileName !== fileName) return null;
  if (!hasLiveAttempt(print)) {
    const { reading } = ending;
    // A workstation that was cut off from the shop may have missed a change of spool.
    const isInStep = reading.usage.every(({ spool }) => print.usage.some((figure) => figure.spool === spool));
    const knowsMore =
      isInStep && print.reading?.track?.hasGap && !reading.track?.hasGap && print.outcome === ending.outcome;
    return knowsMore
      ? { type: 'printer.pastRun', printer: print.printer, print: print.id, file: fileName, reading }
      : null;
  }
  // An ending stays true when the owner changes, so it is reported at the current generation.
  return { type: 'print.end', generation: connection.generation, ...ending };
}

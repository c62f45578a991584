/**
 * Claims a program's tasks through the log, and carries them out on this workstation if it has that program.
 * See docs/development/orders-and-parts.md#slicing.
 */
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { State, TableName } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { attemptFor, type SliceProblem, type TaskKey } from '#shared/domain/slicing/schema.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { type ChangeBatch, Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import { makeDirectory, removeDirectory } from '../../platform/files.ts';
import { type ProgramName, workingFolder } from '../../platform/installed-slicers.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { FileLibrary } from '../library/library.ts';
import { type Installed, LIMITS, type Limits, oneLine, type RunOptions, SliceError } from './program.ts';

/** A claim is renewed this often, with its progress. */
const RENEW_MS = 2_000;
/** Another workstation takes over a claim that it has not seen renewed for this long. No clocks are compared. */
const TAKEOVER_MS = 10_000;
/** The wait before a task is tried again whose files or program were not to be had, and before the program is looked for again. */
const RETRY_MS = 20_000;

export type ClaimPorts = Readonly<{
  /** This workstation's id. */
  self: string;
  shop: () => State;
  submit: (command: InternalCommand) => Promise<CommandResult>;
  library: Pick<
    FileLibrary,
    'add' | 'examine' | 'joinBodies' | 'openContent' | 'scan' | 'writeGeometry' | 'writePlate'
  >;
  /** A folder for the program alone. */
  directory: string;
  /** The paths of the programs that a person has named on this computer. */
  chosen: () => readonly string[];
  /** A monotonic clock, in milliseconds. */
  now: () => number;
  limits?: Limits;
  log: Logger;
}>;

/** A program and a folder for it. `cwd` is empty at first. */
export type Workspace = RunOptions &
  Pick<ClaimPorts, 'library'> &
  Installed &
  Readonly<{ onProgress?: (percent: number) => void }>;

/** A task that this workstation holds. */
export type Claimed<T> = Workspace & Readonly<{ task: T; claim: TaskKey & Readonly<{ holder: string }> }>;

/** Something that a workstation has to try for itself before it takes some tasks. It needs no claim. */
type Test<P> = Readonly<{
  program: P;
  /** Resolves with the program's version, and rejects like `carryOut`. */
  run: (workspace: Workspace) => Promise<string>;
  report: (
    outcome: Pick<Installed, 'build' | 'version'> & { problem: SliceProblem | null },
  ) => InternalCommand;
}>;

/** What one kind of program does for the shop. */
export type Trade<T, P extends ProgramName = ProgramName> = Readonly<{
  /** The tables from which its tasks follow. */
  reads: readonly TableName[];
  /** A shop that has no use for a program never starts it. It follows from the files and the parts. */
  neededPrograms: (shop: State, chosen: readonly string[]) => readonly P[];
  locate: (name: P, chosen: readonly string[], signal: AbortSignal) => Promise<Installed | null>;
  /** The command that tells the log which programs this workstation has. Null if it knows. */
  report: (shop: State, self: string, found: ReadonlyMap<P, Installed>) => InternalCommand | null;
  /** The tests that this workstation has yet to run. */
  testsOf?: (shop: State, self: string) => readonly Test<P>[];
  programOf: (task: T) => P;
  tasksOf: (shop: State) => readonly T[];
  keyOf: (task: T) => TaskKey;
  /** What else makes a task another one, so that the running one is given up. */
  detailsOf?: (task: T) => unknown;
  canDo?: (shop: State, self: string, task: T) => boolean;
  /** Tasks of one lane run one after another. By default, there is only one. */
  laneOf?: (task: T) => string;
  /** Hands in the result. Rejects with SliceError or LibraryError, with the signal's reason, or as a command does. */
  carryOut: (claimed: Claimed<T>, shop: State) => Promise<void>;
}>;

/** A test takes seconds, and tasks wait for it. */
const TEST_LIMITS = { ...LIMITS, ms: 3 * MINUTE_MS };
const MAX_LANES = 2;
/** The library leaves 512 MiB free, so a disk with less than this has been filled by something else. */
const FULL_BYTES = 64 * 1024 * 1024;

type Running<T> = Readonly<{ task: T; abort: AbortController; ended: Promise<void> }>;

export class ClaimService<T, P extends ProgramName = ProgramName> {
  readonly #trade: Trade<T, P>;
  readonly #ports: ClaimPorts;
  readonly #stopping = new AbortController();
  /** The last search for each program. */
  readonly #searches = new Map<P, Readonly<{ at: number; installed: Installed | null }>>();
  #chosen: readonly string[] = [];
  /** When each claim was first seen, by the log index of its last renewal. */
  #seenAt = new Map<number, number>();
  /** These three are null if the shop has changed since they were worked out. */
  #tasks: readonly T[] | null = null;
  #needed: readonly P[] | null = null;
  #tests: readonly Test<P>[] | null = null;
  #nextTestAt = -Infinity;
  /** By lane. */
  readonly #running = new Map<string, Running<T>>();
  #pass: Promise<void> | null = null;
  #nextPassAt = Infinity;
  readonly #swept = new Set<string>();
  #folders = 0;

  constructor(trade: Trade<T, P>, ports: ClaimPorts) {
    this.#trade = trade;
    this.#ports = ports;
  }

  start(): void {
    this.#nextPassAt = -Infinity;
  }

  changed({ changes }: ChangeBatch): void {
    if (changes.some(({ table }) => this.#trade.reads.includes(table))) this.#tasks = null;
    if (changes.some(({ table }) => table === 'files' || table === 'parts')) this.#needed = null;
    if (changes.some(({ table }) => table === 'files' || table === 'slicers')) this.#tests = null;
    // Someone may be waiting for a quote.
    if (changes.some(({ table }) => table === 'slicings')) setImmediate(() => this.periodicTick());
  }

  reset(): void {
    this.#tasks = this.#needed = this.#tests = null;
  }

  periodicTick(): void {
    for (const { task, abort } of this.#running.values()) if (!this.#isWanted(task)) abort.abort();
    if (this.#pass !== null || this.#ports.now() < this.#nextPassAt || this.#stopping.signal.aborted) return;
    this.#pass = this.#startTasks()
      .catch(this.#pause)
      .finally(() => (this.#pass = null));
  }

  /** Kills the program. Its claims lapse, and another workstation takes over. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#pass;
    await Promise.all(this.#running.values().map(({ ended }) => ended));
  }

  readonly #pause = (err: unknown): void => {
    const { now, log } = this.#ports;
    this.#nextPassAt = now() + RENEW_MS;
    if (!isShopBusy(err) && !this.#stopping.signal.aborted) log.warn({ err }, 'Could not work on a model.');
  };

  #currentTasks(): readonly T[] {
    return (this.#tasks ??= this.#trade.tasksOf(this.#ports.shop()));
  }

  #isWanted(task: T): boolean {
    const identify = (work: T) => [this.#trade.keyOf(work), this.#trade.detailsOf?.(work)];
    return this.#currentTasks().some((current) => isSameValue(identify(current), identify(task)));
  }

  #canDo(task: T): boolean {
    const { self, shop } = this.#ports;
    return this.#trade.canDo?.(shop(), self, task) ?? true;
  }

  #nextTest(): Test<P> | undefined {
    const { self, shop, now } = this.#ports;
    this.#tests ??= this.#trade.testsOf?.(shop(), self) ?? [];
    return now() < this.#nextTestAt ? undefined : this.#tests[0];
  }

  #laneOf(task: T): string {
    return this.#trade.laneOf?.(task) ?? '';
  }

  #hasFreeLane(): boolean {
    return this.#running.size < (this.#trade.laneOf ? MAX_LANES : 1);
  }

  async #startTasks(): Promise<void> {
    if (!this.#hasFreeLane()) return;
    // A person who asks for a test may just have updated the program.
    const due = this.#nextTest();
    if (due) this.#searches.delete(due.program);
    const found = await this.#findPrograms();
    for (const { program } of found.values()) await this.#sweep(program);
    const test = this.#nextTest();
    const tested = test && found.get(test.program);
    if (tested) await this.#runTest(test, tested);
    while (this.#hasFreeLane() && !this.#stopping.signal.aborted) {
      const task = this.#nextTask(found);
      const installed = task === undefined ? undefined : found.get(this.#trade.programOf(task));
      if (task === undefined || installed === undefined) return;
      const lane = this.#laneOf(task);
      const abort = new AbortController();
      const ended = this.#attempt(task, installed, abort)
        .then((goesOn) => {
          if (goesOn) setImmediate(() => this.periodicTick());
        }, this.#pause)
        .finally(() => this.#running.delete(lane));
      this.#running.set(lane, { task, abort, ended });
    }
  }

  /** A workstation that was killed has left its task's folder behind. */
  async #sweep(program: string): Promise<void> {
    const folder = workingFolder(program, this.#ports.directory);
    if (!this.#swept.has(folder)) await removeDirectory(folder);
    this.#swept.add(folder);
  }

  /** Looks for each program if there is reason to, and keeps the log's record of them true. */
  async #findPrograms(): Promise<Map<P, Installed>> {
    const { self, shop, submit, now } = this.#ports;
    const { neededPrograms, programOf, locate, report } = this.#trade;
    const chosen = this.#ports.chosen();
    if (!isSameValue(chosen, this.#chosen)) {
      this.#searches.clear();
      this.#needed = null;
      this.#chosen = chosen;
    }
    const needed = (this.#needed ??= neededPrograms(shop(), chosen));
    const found = new Map<P, Installed>();
    for (const name of needed) {
      let search = this.#searches.get(name);
      const isLacking =
        !search?.installed ||
        this.#currentTasks().some((task) => programOf(task) === name && !this.#canDo(task));
      if (search === undefined || (isLacking && now() >= search.at + RETRY_MS)) {
        search = { installed: await locate(name, chosen, this.#stopping.signal), at: now() };
        this.#searches.set(name, search);
      }
      if (search.installed) found.set(name, search.installed);
    }
    const command = needed.length > 0 ? report(shop(), self, found) : null;
    if (command) await submit(command);
    return found;
  }

  async #runTest({ run, report }: Test<P>, installed: Installed): Promise<void> {
    const { submit, library, now, limits = TEST_LIMITS } = this.#ports;
    const { signal } = this.#stopping;
    const cwd = workingFolder(installed.program, this.#ports.directory);
    let { version } = installed;
    let problem: SliceProblem | null = null;
    try {
      await emptyDirectory(cwd);
      version = await run({ ...installed, library, cwd, signal, limits });
    } catch (error) {
      if (isShopBusy(error) || signal.aborted) throw error;
      problem = await problemIn(cwd, error);
    } finally {
      await removeDirectory(cwd).catch(() => undefined);
    }
    if (problem?.code === 'unavailable') this.#nextTestAt = now() + RETRY_MS;
    await submit(report({ build: installed.build, version, problem }));
  }

  #nextTask(found: ReadonlyMap<P, Installed>): T | undefined {
    const { self, shop, now } = this.#ports;
    const tasks = this.#currentTasks().map((task) => ({
      task,
      attempt: attemptFor(shop(), this.#trade.keyOf(task)),
    }));
    const renewals = tasks.flatMap(({ attempt }) => attempt?.renewedAt ?? []);
    this.#seenAt = new Map(renewals.map((index) => [index, this.#seenAt.get(index) ?? now()]));
    const next = tasks.find(({ task, attempt }) => {
      if (
        !found.has(this.#trade.programOf(task)) ||
        !this.#canDo(task) ||
        this.#running.has(this.#laneOf(task))
      )
        return false;
      if (attempt === undefined) return true;
      const isOwn = attempt.holder === self;
      const waitMs = attempt.problem ? (isOwn ? RETRY_MS : TAKEOVER_MS) : isOwn ? 0 : TAKEOVER_MS;
      return now() - (this.#seenAt.get(attempt.renewedAt) ?? now()) >= waitMs;
    });
    return next?.task;
  }

  /** Claims a task and carries it out. Returns whether to go on at once. */
  async #attempt(task: T, installed: Installed, abort: AbortController): Promise<boolean> {
    const { self: holder, shop, submit, library, limits } = this.#ports;
    const directory = workingFolder(installed.program, this.#ports.directory);
    const claim = { ...this.#trade.keyOf(task), holder };
    const replaces = attemptFor(shop(), claim)?.renewedAt ?? null;
    if (!(await submit({ type: 'slice.claim', ...claim, percent: 0, replaces })).ok) return false;

    const signal = AbortSignal.any([abort.signal, this.#stopping.signal]);
    let percent = 0;
    const renew = async () => {
      const isHeld = attemptFor(shop(), claim)?.holder === holder;
      if (!isHeld || !(await submit({ type: 'slice.claim', ...claim, percent, replaces: null })).ok)
        abort.abort();
    };
    // The work goes on while the shop elects a leader.
    const renewals = setInterval(() => void renew().catch(() => undefined), RENEW_MS);
    const cwd = this.#trade.laneOf ? join(directory, String(++this.#folders)) : directory;
    try {
      signal.throwIfAborted();
      await emptyDirectory(cwd);
      const onProgress = (value: number) => (percent = value);
      await this.#trade.carryOut(
        { task, claim, ...installed, library, cwd, signal, limits, onProgress },
        shop(),
      );
      return true;
    } catch (error) {
      clearInterval(renewals);
      if (isShopBusy(error)) throw error;
      if (signal.aborted) return false;
      const problem = await problemIn(cwd, error);
      // The program may have been moved or updated.
      if (problem.code === 'unavailable') this.#searches.delete(this.#trade.programOf(task));
      await submit({ type: 'slice.fail', ...claim, problem });
      return problem.code !== 'unavailable';
    } finally {
      clearInterval(renewals);
      await removeDirectory(cwd).catch(() => undefined);
    }
  }
}

async function emptyDirectory(path: string): Promise<void> {
  await removeDirectory(path);
  await makeDirectory(path);
}

/** A program that runs out of room may leave half a file, or none, without saying why. */
const isFull = (directory: string): Promise<boolean> =>
  statfs(directory).then(
    ({ bavail, bsize }) => bavail * bsize < FULL_BYTES,
    () => false,
  );

const isShopBusy = (error: unknown) => error instanceof Unavailable || error instanceof UnknownOutcome;

/** A problem that is not the model's fault passes by itself. */
async function problemIn(cwd: string, cause: unknown): Promise<SliceProblem> {
  const error = (await isFull(cwd)) ? new LibraryError('diskFull') : cause;
  if (error instanceof SliceError) return error.problem;
  if (!(error instanceof LibraryError)) return { code: 'unavailable', detail: oneLine(errorMessage(error)) };
  const isPassing = ['fileUnavailable', 'fileNotFound', 'diskFull'].includes(error.code);
  return { code: isPassing ? 'unavailable' : 'failed', detail: error.message };
}

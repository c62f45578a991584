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
import { LibraryError } from '../../api/library-interface.ts';
import { type ChangeBatch, Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import { makeDirectory, removeDirectory } from '../../platform/files.ts';
import { workingFolder } from '../../platform/installed-slicers.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { FileLibrary } from '../library/library.ts';
import { oneLine } from './arguments.ts';
import { type Installed, type Limits, type RunOptions, SliceError } from './program.ts';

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
  /** The path of the program, if a person has named one on this computer. */
  chosen: () => string | undefined;
  /** A monotonic clock, in milliseconds. */
  now: () => number;
  limits?: Limits;
  log: Logger;
}>;

/** A task that this workstation holds. `cwd` is empty. */
export type Claimed<T> = RunOptions &
  Pick<ClaimPorts, 'library'> &
  Installed &
  Readonly<{ task: T; claim: TaskKey & Readonly<{ holder: string }> }>;

/** What one program does for the shop. */
export type Trade<T> = Readonly<{
  /** Where the log records which workstations have the program. */
  table: 'slicers' | 'renderers';
  /** The tables from which its tasks follow. */
  reads: readonly TableName[];
  /** A shop that has no use for the program never starts it. */
  isNeeded: (shop: State) => boolean;
  locate: (chosen: string | undefined, signal: AbortSignal) => Promise<Installed | null>;
  tasksOf: (shop: State) => readonly T[];
  keyOf: (task: T) => TaskKey;
  /** What else makes a task another one, so that the running one is given up. */
  detailsOf?: (task: T) => unknown;
  canDo?: (version: string, task: T) => boolean;
  /** Tasks of one lane run one after another. By default, there is only one. */
  laneOf?: (task: T) => string;
  /** Hands in the result. Rejects with SliceError or LibraryError, with the signal's reason, or as a command does. */
  carryOut: (claimed: Claimed<T>, shop: State) => Promise<void>;
}>;

const MAX_LANES = 2;
/** The library leaves 512 MiB free, so a disk with less than this has been filled by something else. */
const FULL_BYTES = 64 * 1024 * 1024;

type Running<T> = Readonly<{ task: T; abort: AbortController; ended: Promise<void> }>;

export class ClaimService<T> {
  readonly #trade: Trade<T>;
  readonly #ports: ClaimPorts;
  readonly #stopping = new AbortController();
  #installed: Installed | null = null;
  #search = { at: -Infinity, chosen: undefined as string | undefined };
  /** When each claim was first seen, by the log index of its last renewal. */
  #seenAt = new Map<number, number>();
  /** Both are null if the shop has changed since they were worked out. */
  #tasks: readonly T[] | null = null;
  #isNeeded: boolean | null = null;
  /** By lane. */
  readonly #running = new Map<string, Running<T>>();
  #pass: Promise<void> | null = null;
  #nextPassAt = Infinity;
  #isSwept = false;
  #folders = 0;

  constructor(trade: Trade<T>, ports: ClaimPorts) {
    this.#trade = trade;
    this.#ports = ports;
  }

  start(): void {
    this.#nextPassAt = -Infinity;
  }

  changed({ changes }: ChangeBatch): void {
    if (changes.some(({ table }) => this.#trade.reads.includes(table))) this.#tasks = null;
    if (changes.some(({ table }) => table === 'files' || table === 'parts')) this.#isNeeded = null;
    // Someone may be waiting for a quote.
    if (changes.some(({ table }) => table === 'slicings')) setImmediate(() => this.periodicTick());
  }

  reset(): void {
    this.#tasks = this.#isNeeded = null;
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

  #canDo(version: string, task: T): boolean {
    return this.#trade.canDo?.(version, task) ?? true;
  }

  #laneOf(task: T): string {
    return this.#trade.laneOf?.(task) ?? '';
  }

  #hasFreeLane(): boolean {
    return this.#running.size < (this.#trade.laneOf ? MAX_LANES : 1);
  }

  async #startTasks(): Promise<void> {
    if (!this.#hasFreeLane()) return;
    const installed = await this.#findProgram();
    if (installed === null) return;
    // A workstation that was killed has left its task's folder behind.
    if (!this.#isSwept) await removeDirectory(workingFolder(installed.program, this.#ports.directory));
    this.#isSwept = true;
    while (this.#hasFreeLane() && !this.#stopping.signal.aborted) {
      const task = this.#nextTask(installed);
      if (task === undefined) return;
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

  /** Looks for the program if there is reason to, and keeps the log's record of it true. */
  async #findProgram(): Promise<Installed | null> {
    const { self, shop, submit, now } = this.#ports;
    const { table, isNeeded, locate } = this.#trade;
    const chosen = this.#ports.chosen();
    this.#isNeeded ??= isNeeded(shop());
    if (!this.#isNeeded && chosen === undefined) return null;
    const known = this.#installed;
    const isLacking =
      known === null || this.#currentTasks().some((task) => !this.#canDo(known.version, task));
    if (chosen !== this.#search.chosen || (isLacking && now() >= this.#search.at + RETRY_MS)) {
      this.#installed = await locate(chosen, this.#stopping.signal);
      this.#search = { at: now(), chosen };
    }
    const version = this.#installed?.version ?? null;
    const type = table === 'slicers' ? 'slicer.report' : 'renderer.report';
    if ((shop()[table].get(self)?.version ?? null) !== version) await submit({ type, id: self, version });
    return this.#installed;
  }

  /** It may have been moved or updated. */
  #forgetProgram(): void {
    this.#installed = null;
    this.#search.at = -Infinity;
  }

  #nextTask({ version }: Installed): T | undefined {
    const { self, shop, now } = this.#ports;
    const tasks = this.#currentTasks().map((task) => ({
      task,
      attempt: attemptFor(shop(), this.#trade.keyOf(task)),
    }));
    const renewals = tasks.flatMap(({ attempt }) => attempt?.renewedAt ?? []);
    this.#seenAt = new Map(renewals.map((index) => [index, this.#seenAt.get(index) ?? now()]));
    const next = tasks.find(({ task, attempt }) => {
      if (!this.#canDo(version, task) || this.#running.has(this.#laneOf(task))) return false;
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
      await removeDirectory(cwd);
      await makeDirectory(cwd);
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
      const problem = problemOf((await isFull(cwd)) ? new LibraryError('diskFull') : error);
      if (problem.code === 'unavailable') this.#forgetProgram();
      await submit({ type: 'slice.fail', ...claim, problem });
      return problem.code !== 'unavailable';
    } finally {
      clearInterval(renewals);
      await removeDirectory(cwd).catch(() => undefined);
    }
  }
}

/** A program that runs out of room may leave half a file, or none, without saying why. */
const isFull = (directory: string): Promise<boolean> =>
  statfs(directory).then(
    ({ bavail, bsize }) => bavail * bsize < FULL_BYTES,
    () => false,
  );

const isShopBusy = (error: unknown) => error instanceof Unavailable || error instanceof UnknownOutcome;

/** A problem that is not the model's fault passes by itself. */
function problemOf(error: unknown): SliceProblem {
  if (error instanceof SliceError) return error.problem;
  if (!(error instanceof LibraryError)) return { code: 'unavailable', detail: oneLine(errorMessage(error)) };
  const isPassing = ['fileUnavailable', 'fileNotFound', 'diskFull'].includes(error.code);
  return { code: isPassing ? 'unavailable' : 'failed', detail: error.message };
}

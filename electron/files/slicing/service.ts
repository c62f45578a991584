/**
 * Slices models on this workstation, one at a time, if it has PrusaSlicer.
 * See docs/development/orders-and-parts.md#slicing.
 */
import { isSameValue } from '#shared/domain/canonical.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { isModel } from '#shared/domain/files/schema.ts';
import type { State, TableName } from '#shared/domain/model.ts';
import { sourceOf } from '#shared/domain/parts/schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { meshOf } from '#shared/domain/slicing/models.ts';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { attemptAt, canUse, type Task, tasksOf } from '#shared/domain/slicing/tasks.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { type ChangeBatch, Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import { makeDirectory, removeDirectory } from '../../platform/files.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { oneLine } from './arguments.ts';
import { type Limits, locateSlicer, SliceError, type Slicer } from './program.ts';
import { carryOut, type Work } from './slice.ts';

/** A claim is renewed this often, with its progress. */
const RENEW_MS = 2_000;
/** Another workstation takes over a claim that it has not seen renewed for this long. No clocks are compared. */
const TAKEOVER_MS = 10_000;
/** The wait before a task is tried again whose files or slicer were not to be had, and before the slicer is looked for again. */
const RETRY_MS = 20_000;

const TASK_TABLES: readonly TableName[] = [
  'files',
  'parts',
  'slicings',
  'orders',
  'jobs',
  'products',
  'printers',
];

export type SlicingPorts = Readonly<{
  /** This workstation's id. */
  self: string;
  shop: () => State;
  submit: (command: InternalCommand) => Promise<CommandResult>;
  library: Work['library'];
  /** A folder for the slicer alone. It is emptied for each task. */
  directory: string;
  /** The path of PrusaSlicer, if a person has named one on this computer. */
  chosen: () => string | undefined;
  /** A monotonic clock, in milliseconds. */
  now: () => number;
  limits?: Limits;
  log: Logger;
}>;

type Running = Readonly<{ task: Task; abort: AbortController }>;

const identify = ({ part, profile, copies, area }: Task) => [
  part.id,
  profile?.id,
  sourceOf(part.model),
  copies,
  area,
];

export class SlicingService {
  readonly #ports: SlicingPorts;
  readonly #stopping = new AbortController();
  #slicer: Slicer | null = null;
  #search = { at: -Infinity, chosen: undefined as string | undefined };
  /** When each claim was first seen, by the log index of its last renewal. */
  #seenAt = new Map<number, number>();
  /** Null if the shop has changed since they were worked out. */
  #tasks: readonly Task[] | null = null;
  /** A shop without models or profiles never starts the slicer. Null if its files have changed. */
  #isNeeded: boolean | null = null;
  #running: Running | null = null;
  #pass: Promise<void> | null = null;
  #nextPassAt = Infinity;

  constructor(ports: SlicingPorts) {
    this.#ports = ports;
  }

  start(): void {
    this.#nextPassAt = -Infinity;
  }

  changed({ changes }: ChangeBatch): void {
    if (changes.some(({ table }) => TASK_TABLES.includes(table))) this.#tasks = null;
    if (changes.some(({ table }) => table === 'files')) this.#isNeeded = null;
    // Someone may be waiting for a quote.
    if (changes.some(({ table }) => table === 'slicings')) setImmediate(() => this.periodicTick());
  }

  reset(): void {
    this.#tasks = this.#isNeeded = null;
  }

  periodicTick(): void {
    const { now, log } = this.#ports;
    if (this.#running && !this.#isWanted(this.#running.task)) this.#running.abort.abort();
    if (this.#pass !== null || now() < this.#nextPassAt || this.#stopping.signal.aborted) return;
    this.#pass = this.#work()
      .catch((err: unknown) => {
        this.#nextPassAt = now() + RENEW_MS;
        if (!isShopBusy(err) && !this.#stopping.signal.aborted) log.warn({ err }, 'Could not slice.');
      })
      .finally(() => (this.#pass = null));
  }

  /** Kills the slicer. Its claim lapses, and another workstation takes over. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#running?.abort.abort();
    await this.#pass;
  }

  #currentTasks(): readonly Task[] {
    return (this.#tasks ??= tasksOf(this.#ports.shop()));
  }

  #isWanted(task: Task): boolean {
    return this.#currentTasks().some((one) => isSameValue(identify(one), identify(task)));
  }

  async #work(): Promise<void> {
    const slicer = await this.#findSlicer();
    if (slicer === null) return;
    let task = this.#nextTask(slicer);
    while (task && !this.#stopping.signal.aborted && (await this.#attempt(task, slicer)))
      task = this.#nextTask(slicer);
  }

  /** Looks for the slicer if there is reason to, and keeps the log's record of it true. */
  async #findSlicer(): Promise<Slicer | null> {
    const { self, shop, submit, now } = this.#ports;
    const chosen = this.#ports.chosen();
    this.#isNeeded ??= [...shop().files.values()].some((file) => isModel(file) || file.profile !== null);
    if (!this.#isNeeded && chosen === undefined) return null;
    const known = this.#slicer;
    const isLacking =
      known === null || this.#currentTasks().some(({ profile }) => !canUse(known.version, profile));
    if (chosen !== this.#search.chosen || (isLacking && now() >= this.#search.at + RETRY_MS)) {
      this.#slicer = await locateSlicer(chosen, this.#stopping.signal);
      this.#search = { at: now(), chosen };
    }
    const version = this.#slicer?.version ?? null;
    if ((shop().slicers.get(self)?.version ?? null) !== version)
      await submit({ type: 'slicer.report', id: self, version });
    return this.#slicer;
  }

  /** It may have been moved or updated. */
  #forgetSlicer(): void {
    this.#slicer = null;
    this.#search.at = -Infinity;
  }

  #nextTask({ version }: Slicer): Task | undefined {
    const { self, shop, now } = this.#ports;
    const tasks = this.#currentTasks().map((task) => ({ task, attempt: attemptAt(shop(), task) }));
    const renewals = tasks.flatMap(({ attempt }) => attempt?.renewedAt ?? []);
    this.#seenAt = new Map(renewals.map((index) => [index, this.#seenAt.get(index) ?? now()]));
    const next = tasks.find(({ task, attempt }) => {
      if (!canUse(version, task.profile)) return false;
      if (attempt === undefined) return true;
      const isOwn = attempt.holder === self;
      const waitMs = attempt.problem ? (isOwn ? RETRY_MS : TAKEOVER_MS) : isOwn ? 0 : TAKEOVER_MS;
      return now() - (this.#seenAt.get(attempt.renewedAt) ?? now()) >= waitMs;
    });
    return next?.task;
  }

  /** Claims a task and carries it out. Returns whether to go on at once. */
  async #attempt(task: Task, { program }: Slicer): Promise<boolean> {
    const { self: holder, shop, submit, library, directory: cwd, limits } = this.#ports;
    const { part, profile } = task;
    const claim = { part: part.id, profile: profile?.id ?? null, source: sourceOf(part.model), holder };
    const replaces = attemptAt(shop(), task)?.renewedAt ?? null;
    if (!(await submit({ type: 'slice.claim', ...claim, percent: 0, replaces })).ok) return false;

    const abort = new AbortController();
    const { signal } = abort;
    let percent = 0;
    const renew = async () => {
      const isHeld = attemptAt(shop(), task)?.holder === holder;
      if (!isHeld || !(await submit({ type: 'slice.claim', ...claim, percent, replaces: null })).ok)
        abort.abort();
    };
    // Slicing goes on while the shop elects a leader.
    const renewals = setInterval(() => void renew().catch(() => undefined), RENEW_MS);
    this.#running = { task, abort };
    try {
      this.#stopping.signal.throwIfAborted();
      await removeDirectory(cwd);
      await makeDirectory(cwd);
      const onProgress = (value: number) => (percent = value);
      await carryOut({
        task,
        claim,
        mesh: meshOf(shop(), part),
        program,
        library,
        cwd,
        signal,
        limits,
        onProgress,
      });
      return true;
    } catch (error) {
      clearInterval(renewals);
      if (isShopBusy(error)) throw error;
      if (signal.aborted || this.#stopping.signal.aborted) return false;
      const problem = problemOf(error);
      if (problem.code === 'unavailable') this.#forgetSlicer();
      await submit({ type: 'slice.fail', ...claim, problem });
      return problem.code !== 'unavailable';
    } finally {
      clearInterval(renewals);
      this.#running = null;
      await removeDirectory(cwd).catch(() => undefined);
    }
  }
}

const isShopBusy = (error: unknown) => error instanceof Unavailable || error instanceof UnknownOutcome;

/** A problem that is not the model's fault passes by itself. */
function problemOf(error: unknown): SliceProblem {
  if (error instanceof SliceError) return error.problem;
  if (!(error instanceof LibraryError)) return { code: 'unavailable', detail: oneLine(errorMessage(error)) };
  const isPassing = ['fileUnavailable', 'fileNotFound', 'diskFull'].includes(error.code);
  return { code: isPassing ? 'unavailable' : 'failed', detail: error.message };
}

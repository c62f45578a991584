/**
 * Polls this workstation's watched folder, which also works on network shares.
 * See docs/development/orders-and-parts.md#the-watched-folder.
 */
import { isAbsolute, resolve } from 'node:path';
import type { WatchRequest } from '#shared/contract/folder.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import { MAX_SKIPPED_FILES } from '#shared/domain/folder/handlers.ts';
import type { WatchedFolder } from '#shared/domain/folder/schema.ts';
import { refuse } from '#shared/domain/handler.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { type RequestHandlers, Unavailable } from '../../api/workstation-interface.ts';
import { type Entry, fallbackId, hashEntry, listFolder, toFolderProblem } from './directory.ts';
import { isShopBusy } from './importer.ts';
import { Scanner, type ScannerPorts } from './scanner.ts';
import { enteredPath } from '../../platform/paths.ts';

/**
 * The polling interval. It is less than the 2 s between an idle workstation's ticks, or every other tick would come too
 * early.
 */
const POLL_MS = 1_750;
/** The largest share of the time that may be spent listing a slow network folder. */
const LISTING_SHARE = 0.1;
/** How long a folder must be unreachable before that is reported. */
const OUTAGE_MS = 30_000;
/** The wait after an unexpected error. */
const ERROR_MS = 60_000;

export type WatcherPorts = ScannerPorts &
  Readonly<{
    /** Whether a recovered shop has replaced this one. Jobs that were added here would then never be printed. */
    isSuperseded: () => boolean;
    /** Defaults to `listFolder`. */
    list?: typeof listFolder;
  }>;

type Findings = Partial<Pick<WatchedFolder, 'problem' | 'skipped' | 'rejected'>>;

/** The watch of one path. */
type Watch = {
  readonly path: string;
  readonly scanner: Scanner;
  readonly abort: AbortController;
  dueAt: number;
  isBusy: boolean;
  /** When the current attempts to list the folder began, in monotonic ms. Null once a listing has succeeded. */
  listingSince: number | null;
};

export class FolderWatcher {
  readonly #ports: WatcherPorts;
  readonly #list: typeof listFolder;
  readonly #stopping = new AbortController();
  #watch: Watch | null = null;
  #isStarted = false;
  #isReporting = false;
  #isChoosing = false;

  readonly handlers = {
    setFolder: (request, author) => this.choose(request, author),
  } satisfies Partial<RequestHandlers>;

  constructor(ports: WatcherPorts) {
    this.#ports = ports;
    this.#list = ports.list ?? listFolder;
  }

  start(): void {
    this.#isStarted = true;
  }

  /** Stops without waiting, because a call to a network share that hangs may never return. */
  stop(): void {
    this.#isStarted = false;
    this.#stopping.abort(new Unavailable('The workstation is shutting down.'));
    this.#watch?.abort.abort();
  }

  periodicTick(): void {
    void this.tick();
  }

  /** Calls may overlap, and never reject. Resolves once what was due has been done. */
  async tick(): Promise<void> {
    const { now, isSuperseded, log } = this.#ports;
    const watch = this.#isStarted && !isSuperseded() ? this.#currentWatch() : null;
    if (watch === null || now() < watch.dueAt) return;
    try {
      if (!watch.isBusy) await this.#poll(watch);
      else if (this.#isOut(watch))
        await this.#report(watch, { problem: this.#folder()?.problem ?? 'missing' });
    } catch (err) {
      const isExpected = isShopBusy(err) || watch.abort.signal.aborted;
      if (!isExpected) log.error({ err }, 'Could not import from the watched folder.');
      watch.dueAt = now() + (isExpected ? POLL_MS : ERROR_MS);
    }
  }

  /** Answers the request `setFolder`. */
  async choose(request: WatchRequest, author?: Author): Promise<CommandResult> {
    const path = enteredPath(request.path);
    if (!isAbsolute(path)) return refuse({ code: 'badFolder', params: { problem: 'relative' } });
    // Each attempt at a share that hangs would take another thread.
    if (this.#isChoosing) throw new Unavailable('Another folder is still being read.');
    this.#isChoosing = true;
    return this.#choose(resolve(path), request.includeExisting ?? false, author).finally(
      () => (this.#isChoosing = false),
    );
  }

  async #choose(path: string, includeExisting: boolean, author?: Author): Promise<CommandResult> {
    const { self: workstation, submit, barrier } = this.#ports;
    await barrier();
    const entries = await this.#list(path).catch(toFolderProblem);
    if (typeof entries === 'string') return refuse({ code: 'badFolder', params: { problem: entries } });
    const current = this.#folder();
    // Choosing the same folder again must not skip the files that are waiting in it.
    if (current?.path === path) includeExisting ||= current.includeExisting;
    else if (!includeExisting) await this.#skip(entries);
    return submit({ type: 'folder.watch', workstation, path, includeExisting }, author);
  }

  async #skip(entries: readonly Entry[]): Promise<void> {
    const { self: workstation, submit, shop } = this.#ports;
    const ids: string[] = [];
    for (const entry of entries) {
      const id = (await hashEntry(entry, this.#stopping.signal)) ?? fallbackId(entry);
      if (!shop().seenFiles.has(id)) ids.push(id);
    }
    while (ids.length > 0)
      await submit({ type: 'folder.skip', workstation, ids: ids.splice(0, MAX_SKIPPED_FILES) });
  }

  #folder(): WatchedFolder | undefined {
    return this.#ports.shop().watchedFolders.get(this.#ports.self);
  }

  #currentWatch(): Watch | null {
    const path = this.#folder()?.path;
    if (path === this.#watch?.path) return this.#watch;
    this.#watch?.abort.abort();
    if (path === undefined) return (this.#watch = null);
    const abort = new AbortController();
    const scanner = new Scanner(this.#ports, abort.signal);
    return (this.#watch = { path, scanner, abort, dueAt: -Infinity, isBusy: false, listingSince: null });
  }

  #isOut({ listingSince }: Watch): boolean {
    return listingSince !== null && this.#ports.now() - listingSince >= OUTAGE_MS;
  }

  async #poll(watch: Watch): Promise<void> {
    const { now } = this.#ports;
    const startedAt = now();
    watch.isBusy = true;
    watch.listingSince ??= startedAt;
    try {
      const entries = await this.#list(watch.path).catch(toFolderProblem);
      watch.dueAt = now() + clamp((now() - startedAt) / LISTING_SHARE, POLL_MS, OUTAGE_MS);
      if (typeof entries === 'string') {
        if (this.#isOut(watch)) await this.#report(watch, { problem: entries });
        return;
      }
      watch.listingSince = null;
      await watch.scanner.scan(entries);
      await this.#report(watch, { problem: null, ...watch.scanner.findings(this.#folder()?.rejected ?? []) });
    } finally {
      watch.isBusy = false;
    }
  }

  /** Commits the findings, unless the log already has them. */
  async #report({ path, abort }: Watch, findings: Findings): Promise<void> {
    const folder = this.#folder();
    if (folder?.path !== path || abort.signal.aborted || this.#isReporting) return;
    const next = { ...folder, ...findings };
    if (isSameValue(next, folder)) return;
    const { id: workstation, problem, skipped, rejected } = next;
    this.#isReporting = true;
    await this.#ports
      .submit({ type: 'folder.report', workstation, path, problem, skipped, rejected: [...rejected] })
      .finally(() => (this.#isReporting = false));
  }
}

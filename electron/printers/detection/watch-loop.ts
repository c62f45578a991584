/**
 * Has the detector score a picture of each print on this workstation's printers, about twice a minute. Nothing waits
 * for it. See docs/development/printing.md#failure-detection.
 */
import { crc32 } from 'node:zlib';
import type { Picture } from '#shared/contract/print-files.ts';
import {
  CHECK_SECONDS,
  type PrinterStatus,
  type Watch,
  type WatchProblem,
} from '#shared/contract/printer-status.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { DetectorProblem } from '#shared/domain/detector/schema.ts';
import { identityOf, mayBeSameRun } from '#shared/domain/journal/align.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { RunIdentity } from '#shared/domain/printers/connection-schema.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import { isRunning } from '../print-loop/runs.ts';
import { DetectorError } from './printguard.ts';
import {
  isAlarming,
  isExtruding,
  type Light,
  mayBeDark,
  printShownBy,
  problemAfter,
  WINDOW,
} from './rules.ts';

const INTERVAL_MS = CHECK_SECONDS * SECOND_MS;
/** PrintGuard scores two pictures at a time. */
const MAX_SCORING = 2;
/** No camera is asked while this many pictures wait, so a slow detector gets fewer pictures instead of old ones. */
const MAX_WAITING = 4;
/** How often a picture is offered to a detector whose queue is full, and the time in between. */
const BUSY = { tries: 5, waitMs: 2 * SECOND_MS };
/** The detector counts as dead once it has failed for this long, which is more than a restart takes. */
const DEAD_MS = 45 * SECOND_MS;

export type WatchPorts = Readonly<{
  shop: () => Pick<Shop, 'printers' | 'prints'>;
  /** The statuses of the printers that this workstation is connected to. */
  heldStatuses: () => readonly PrinterStatus[];
  /** Resolves with null if the camera sends nothing within `waitMs`. */
  capture: (printer: string, waitMs: number) => Promise<Picture | null>;
  isDark: (picture: Picture) => Promise<boolean>;
  /** Rejects with DetectorError. */
  score: (picture: Picture, signal: AbortSignal) => Promise<number>;
  /** Stores an alarm's picture. Resolves with its `photoAt`, or null if it could not be kept. */
  keepPhoto: (print: string, picture: Picture) => Promise<number | null>;
  submit: (command: InternalCommand) => Promise<unknown>;
  publish: (printer: string, watch: Watch | null) => void;
  onError: (error: unknown) => void;
}>;

/** `photoAt` is set once the picture is being stored. */
type Alarm = { readonly picture: Picture; photoAt?: Promise<number | null> };

/** One running print. Its times are by the loop's clock. */
type Watched = {
  readonly printer: string;
  readonly run: RunIdentity;
  /** Null while the records lack the run, as when it began without a majority. */
  print: string | null;
  isExtruding: boolean;
  /** Whether a check or a command is under way. */
  isBusy: boolean;
  checkedAt: number;
  /** Whether it has been extruding ever since `checkedAt`, so that the time until its next check says something. */
  isSteady: boolean;
  everyMs: number;
  /** The last picture's checksum. */
  checksum: number | null;
  light: Light | null;
  scores: readonly number[];
  checks: readonly (WatchProblem | null)[];
  problem: WatchProblem | null;
  /** An alarm that is not in the log yet. */
  alarm: Alarm | null;
};

/** Runs from its construction until `stop`. Each setting of the detector needs a new instance. */
export class WatchLoop {
  readonly #ports: WatchPorts;
  readonly #timer = setInterval(() => this.#tick(), SECOND_MS).unref();
  readonly #stopping = new AbortController();
  /** By printer id. */
  #watched = new Map<string, Watched>();
  /** The loop's clock counts ticks, so that a computer that has slept does not blame the detector. */
  #now = 0;
  /** The pictures that have been taken, and have no result yet. */
  #waiting = 0;
  #scoring = 0;
  /** Wakes the checks that wait for their turn at the detector, oldest first. */
  readonly #queue: (() => void)[] = [];
  /** The detector's failures since its last answer. */
  #failures: Readonly<{ since: number; count: number }> | null = null;
  #lastProblem: DetectorProblem = 'unreachable';

  constructor(ports: WatchPorts) {
    this.#ports = ports;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopping.abort();
    for (const printer of this.#watched.keys()) this.#ports.publish(printer, null);
    this.#watched.clear();
  }

  #tick(): void {
    this.#now += SECOND_MS;
    this.#follow();
    const idle = [...this.#watched.values()].filter(({ isBusy }) => !isBusy);
    for (const watched of idle) if (watched.alarm) this.#run(watched, this.#raise(watched));
    const due = idle
      .filter(
        (watched) => !watched.alarm && watched.isExtruding && this.#now - watched.checkedAt >= INTERVAL_MS,
      )
      .sort((a, b) => a.checkedAt - b.checkedAt);
    for (const watched of due.slice(0, Math.max(0, MAX_WAITING - this.#waiting)))
      this.#run(watched, this.#check(watched));
    for (const watched of this.#watched.values())
      this.#ports.publish(watched.printer, this.#describe(watched));
  }

  /** Updates which prints are watched. One that has an alarm is not, whether or not a person has answered it. */
  #follow(): void {
    const before = this.#watched;
    this.#watched = new Map();
    for (const status of this.#ports.heldStatuses()) {
      const print = printShownBy(this.#ports.shop(), status);
      const needsWatching = print ? print.alarm === null : isRunning(status);
      if (!status.camera || !needsWatching) continue;
      const known = before.get(status.printer);
      const isKnown = known && (known.print ? known.print === print?.id : mayBeSameRun(known.run, status));
      const watched = isKnown ? known : newWatched(status);
      watched.print = print?.id ?? null;
      watched.isExtruding = isExtruding(status, print);
      watched.isSteady &&= watched.isExtruding;
      this.#watched.set(status.printer, watched);
    }
    for (const printer of before.keys()) if (!this.#watched.has(printer)) this.#ports.publish(printer, null);
    if (this.#watched.size === 0) this.#failures = null;
  }

  #describe({ alarm, problem, scores, isExtruding: isActive, everyMs }: Watched): Watch {
    const isDead =
      this.#failures !== null &&
      this.#failures.count >= WINDOW &&
      this.#now - this.#failures.since >= DEAD_MS;
    const activity = isActive && scores.length > 0 ? 'watching' : 'waiting';
    const state = alarm ? 'alarm' : isDead ? 'detector' : (problem ?? activity);
    return {
      state,
      detectorProblem: state === 'detector' ? this.#lastProblem : null,
      // Rounding keeps a status from changing with every check.
      everySeconds: 10 * Math.round(everyMs / SECOND_MS / 10),
    };
  }

  #run(watched: Watched, work: Promise<unknown>): void {
    watched.isBusy = true;
    void work.catch(this.#ports.onError).finally(() => (watched.isBusy = false));
  }

  #isCurrent(watched: Watched): boolean {
    return this.#watched.get(watched.printer) === watched;
  }

  async #check(watched: Watched): Promise<void> {
    if (watched.isSteady) watched.everyMs = this.#now - watched.checkedAt;
    watched.checkedAt = this.#now;
    watched.isSteady = true;
    const picture = await this.#ports.capture(watched.printer, INTERVAL_MS);
    if (!this.#isCurrent(watched) || !watched.isExtruding) return;
    if (picture === null) note(watched, 'noPicture');
    else await this.#judge(watched, picture);
  }

  async #judge(watched: Watched, picture: Picture): Promise<void> {
    this.#waiting += 1;
    const result = await this.#examine(watched, picture).finally(() => (this.#waiting -= 1));
    note(watched, typeof result === 'number' ? null : result);
    if (typeof result !== 'number' || !this.#isCurrent(watched)) return;
    watched.scores = [...watched.scores, result].slice(-WINDOW);
    if (isAlarming(watched.scores)) {
      watched.alarm = { picture };
      await this.#raise(watched);
    } else this.#markWatched(watched);
  }

  #markWatched({ print }: Watched): void {
    if (print !== null && this.#ports.shop().prints.get(print)?.watched === false)
      void this.#submit({ type: 'print.watch', print });
  }

  /** Returns a picture's score, or why it has none. The same picture is never scored twice, or it would be an alarm. */
  async #examine(watched: Watched, picture: Picture): Promise<number | WatchProblem> {
    const checksum = crc32(picture.bytes);
    const isRepeated = watched.checksum === checksum;
    watched.checksum = checksum;
    const shot = { at: this.#now, bytes: picture.bytes.length };
    if (!isRepeated && mayBeDark(watched.light, shot))
      watched.light = { ...shot, isDark: await this.#ports.isDark(picture) };
    if (watched.light?.isDark) return 'dark';
    if (isRepeated) return 'frozen';
    try {
      const score = await this.#inTurn(() => this.#score(picture));
      this.#failures = null;
      return score;
    } catch (error) {
      if (!(error instanceof DetectorError)) throw error;
      if (error.problem === 'badPicture') return 'noPicture';
      this.#lastProblem = error.problem;
      this.#failures = { since: this.#failures?.since ?? this.#now, count: (this.#failures?.count ?? 0) + 1 };
      return 'detector';
    }
  }

  async #inTurn<T>(work: () => Promise<T>): Promise<T> {
    if (this.#scoring < MAX_SCORING) this.#scoring += 1;
    else await new Promise<void>((resolve) => this.#queue.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.#queue.shift();
      if (next) next();
      else this.#scoring -= 1;
    }
  }

  /** Other workstations fill the detector's queue too. A picture that is turned away keeps its turn. */
  async #score(picture: Picture, tries = BUSY.tries): Promise<number> {
    const { signal } = this.#stopping;
    // No picture goes to a detector that the admin has removed meanwhile.
    if (signal.aborted) throw new DetectorError('unreachable');
    try {
      return await this.#ports.score(picture, signal);
    } catch (error) {
      if (!(error instanceof DetectorError) || error.problem !== 'busy' || tries === 1) throw error;
      await new Promise((resolve) => setTimeout(resolve, BUSY.waitMs).unref());
      return this.#score(picture, tries - 1);
    }
  }

  /** Records an alarm, if its print is recorded. Until then, only the status shows it. */
  async #raise(watched: Watched): Promise<void> {
    const { print, alarm } = watched;
    if (print === null || alarm === null) return;
    alarm.photoAt ??= this.#ports.keepPhoto(print, alarm.picture);
    await this.#submit({ type: 'print.alarm', print, seenBy: 'detector', photoAt: await alarm.photoAt });
    this.#markWatched(watched);
  }

  /** A command that is not committed, as without a majority, is sent again for as long as the records lack it. */
  #submit(command: InternalCommand): Promise<unknown> {
    return this.#ports.submit(command).catch(() => undefined);
  }
}

const newWatched = (status: PrinterStatus): Watched => ({
  printer: status.printer,
  run: identityOf(status),
  print: null,
  isExtruding: false,
  isBusy: false,
  checkedAt: -INTERVAL_MS,
  isSteady: false,
  everyMs: INTERVAL_MS,
  checksum: null,
  light: null,
  scores: [],
  checks: [],
  problem: null,
  alarm: null,
});

function note(watched: Watched, problem: WatchProblem | null): void {
  watched.checks = [...watched.checks, problem].slice(-WINDOW);
  watched.problem = problemAfter(watched.problem, watched.checks);
}

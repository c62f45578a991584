/** Whether somebody is using a Klipper printer that is not printing. Times are monotonic ms. */
import type { BusyWith, Temperature } from '#shared/contract/printer-status.ts';
import { type Console, type ConsoleLine, commandAt } from './console.ts';
import type { Status } from './messages.ts';

/**
 * `idle_timeout.state` is `Printing` for about a second after a macro has merely set a light or a fan, and while the
 * last moves of a print drain. Only longer work counts.
 */
const MIN_WORK_MS = 2000;
const HEATER_LINE_MS = 2500;
const HEATED_WITHIN_DEGREES = 2;

export class Activity {
  readonly #console: Console;
  /** What Klipper is working on. `command` is undefined until the console has been searched for it. */
  #work: { since: number; seconds: number | null; command?: BusyWith | null } | null = null;
  #last: 'nothing' | 'print' | 'other' = 'nothing';

  constructor(console: Console) {
    this.#console = console;
  }

  update({ idle_timeout: timeout, webhooks }: Status, isPrinting: boolean, now: number): void {
    const last = this.#last;
    const seconds = timeout?.printing_time ?? null;
    this.#last = isPrinting ? 'print' : 'other';
    if (last === 'print') this.#console.heatingAt = -Infinity;
    if (isPrinting || webhooks?.state !== 'ready' || timeout?.state !== 'Printing') this.#work = null;
    else if (this.#work !== null && (seconds ?? 0) >= (this.#work.seconds ?? 0)) this.#work.seconds = seconds;
    else if (last === 'print') this.#work = { since: now, seconds };
    else
      this.#work = {
        since: now - (seconds ?? (last === 'nothing' ? MIN_WORK_MS / 1000 : 0)) * 1000,
        seconds,
      };
  }

  /** The ms until it is clear whether Klipper's present work counts as use. 0 if there is no doubt. */
  doubtMs(now: number): number {
    return this.#work === null || this.#isHeating(now)
      ? 0
      : Math.max(0, this.#work.since + MIN_WORK_MS - now);
  }

  isWorking(now: number): boolean {
    return this.#work !== null && this.doubtMs(now) === 0;
  }

  needsConsole(now: number): boolean {
    return this.isWorking(now) && this.#work?.command === undefined;
  }

  explain(lines: readonly ConsoleLine[]): void {
    if (this.#work !== null) this.#work.command ??= commandAt(lines, this.#work.since);
  }

  /** Returns null if the printer is free. A heater that is on, for example to dry filament, does not occupy it. */
  busyWith(status: Status, temperatures: readonly Temperature[], now: number): BusyWith | null {
    const { question } = this.#console;
    if (question !== null) return { kind: 'question', text: question };
    // These wait for a person between their moves.
    if (status.manual_probe?.is_active || status.bed_screws?.is_active)
      return { kind: 'calibrating', text: '' };
    if (!this.isWorking(now)) return null;
    const command = this.#work?.command ?? null;
    if (command?.kind === 'calibrating') return command;
    const isCold = temperatures.some(({ actual, target }) => actual < (target ?? 0) - HEATED_WITHIN_DEGREES);
    if (this.#isHeating(now) || (isCold && command === null)) return { kind: 'heating', text: '' };
    return command ?? { kind: 'command', text: '' };
  }

  #isHeating(now: number): boolean {
    return now - this.#console.heatingAt < HEATER_LINE_MS;
  }
}

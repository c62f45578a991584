/** Moonraker's Spoolman client. It reports every few seconds, and adds what it could not deliver to its next report. */
import type { InternalCommand } from '#shared/domain/commands.ts';
import { MG_PER_MM, type Reel } from './catalogue.ts';
import type { Floor } from './disturbances.ts';
import type { Machine } from './machine.ts';

const INTERVAL_MS = 5_000;

/** As named in a run's counts. */
export const REPORT_FAULTS = ['late report', 'lost report', 'doubled report'] as const;

/** Resolves with false if the report was certainly not sent, and with null if there was no answer. */
type Send = (command: InternalCommand) => Promise<boolean | null>;

export class SpoolmanClient {
  readonly #machine: Machine;
  readonly #floor: Floor;
  readonly #send: Send;
  readonly #pendingMg = new Map<Reel, number>();
  #countedMm = 0;
  #bootedAt: number;
  #nextAt = 0;
  #sending = 0;

  constructor(machine: Machine, floor: Floor, send: Send) {
    this.#machine = machine;
    this.#floor = floor;
    this.#send = send;
    this.#bootedAt = machine.printer.bootedAt;
  }

  get isIdle(): boolean {
    return this.#pendingMg.size + this.#sending === 0;
  }

  step(mayFail: boolean): void {
    const { id, printer, activeReel } = this.#machine;
    const { random, count } = this.#floor;
    const mm = printer.history.reduce((sum, { filamentUsedMm }) => sum + filamentUsedMm, 0);
    if (activeReel !== null) this.#keep(activeReel, Math.round((mm - this.#countedMm) * MG_PER_MM));
    this.#countedMm = mm;
    if (printer.bootedAt !== this.#bootedAt && this.#pendingMg.size > 0) {
      count('lost report', id);
      this.#pendingMg.clear();
    }
    this.#bootedAt = printer.bootedAt;
    if (printer.now < this.#nextAt || this.#sending > 0 || this.#pendingMg.size === 0) return;
    this.#nextAt = printer.now + INTERVAL_MS;
    if (mayFail && random.chance(0.05)) {
      this.#nextAt += random.pick([10_000, 90_000]);
      return count('late report', id);
    }
    const reports = [...this.#pendingMg];
    this.#pendingMg.clear();
    for (const [reel, mg] of reports) void this.#report(reel, mg, mayFail && random.chance(0.04));
  }

  async #report(reel: Reel, mg: number, losesAnswer: boolean): Promise<void> {
    this.#sending++;
    const answer = await this.#send({ type: 'spoolman.use', id: reel.id, mg, isLength: true });
    this.#sending--;
    if (answer === true && !losesAnswer) return;
    this.#keep(reel, mg);
    if (answer === false) return;
    this.#floor.count('doubled report', `${this.#machine.id} ${mg} mg`);
  }

  #keep(reel: Reel, mg: number): void {
    if (mg > 0) this.#pendingMg.set(reel, (this.#pendingMg.get(reel) ?? 0) + mg);
  }
}

/**
 * Ends a printer's preheat, and the heat that a print has left on. It runs wherever the printer is connected, and turns
 * heaters off without a majority.
 */
import { heatedBy } from '#shared/domain/machines/consent.ts';
import { PREHEAT_MS } from '#shared/domain/printers/preheat.ts';
import type { Driver } from '../drivers/driver.ts';
import type { ShopAccess } from '../outbox/outbox.ts';
import { isRunning } from '../print-loop/runs.ts';
import { mayBePrinting, type Situation } from './rules.ts';

/** How long a printer may take to report a new target. */
const REPORT_MS = 10_000;

type Ports = Pick<ShopAccess, 'submit'> &
  Readonly<{ situation: () => Situation | null; shopTime: () => number }>;

export class PreheatTimer {
  readonly #ports: Ports;
  /**
   * The preheat being followed. `since` and `retryAt` are monotonic ms. Once it `isOver`, only its record remains to be
   * removed.
   */
  #watched: {
    until: number;
    since: number;
    retryAt: number;
    wasCold: boolean;
    wasHot: boolean;
    isOver: boolean;
  } | null = null;
  #isBusy = false;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Must see every report, because heaters that go off and on again are no longer the preheat's. */
  observe() {
    const situation = this.#ports.situation();
    const preheat = situation?.printer.connection.preheat;
    if (!situation || !preheat) return null;
    const { until } = preheat;
    const { report } = situation;
    const now = performance.now();
    if (this.#watched?.until !== until)
      this.#watched = { until, since: now, retryAt: now, wasCold: false, wasHot: false, isOver: false };
    const watched = this.#watched;
    // The shop's clock may have been set back.
    const isDue = this.#ports.shopTime() >= until || now - watched.since >= PREHEAT_MS;
    const heated = heatedBy(preheat, report.temperatures);
    watched.wasCold ||= heated.length === 0;
    // At first, a report may still show targets that were turned off just before.
    watched.wasHot ||= heated.length > 0 && (watched.wasCold || now - watched.since >= REPORT_MS);
    // A print that is cancelled early may leave the heaters as they were, so it takes them over only at the deadline.
    watched.isOver ||= isDue && isRunning(report);
    watched.isOver ||= heated.length === 0 && report.state !== 'offline' && (isDue || watched.wasHot);
    const mustCool = isDue && !watched.isOver && report.state === 'idle' && !mayBePrinting(situation);
    return { situation, watched, heated, mustCool };
  }

  /** Call about once a second. What fails is tried again. */
  wake(driver: Driver): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    void this.#step(driver)
      .catch(() => undefined)
      .finally(() => (this.#isBusy = false));
  }

  /** Brings the deadline forward to now. */
  async end(driver: Driver): Promise<void> {
    await driver.status();
    if (this.observe() !== null && this.#watched) this.#watched.since = -Infinity;
    await this.#coolIfDue(driver);
  }

  async #step(driver: Driver): Promise<void> {
    const seen = this.observe();
    if (seen === null) return;
    const { watched, situation } = seen;
    if (watched.isOver)
      await this.#ports.submit({
        type: 'printer.endPreheat',
        printer: situation.printer.id,
        until: watched.until,
      });
    if (!seen.mustCool || performance.now() < watched.retryAt) return;
    await driver.status();
    await this.#coolIfDue(driver);
  }

  /** Call directly after a fresh report. */
  async #coolIfDue(driver: Driver): Promise<void> {
    // Nothing may be awaited between this check and the command.
    const fresh = this.observe();
    if (!fresh?.mustCool) return;
    fresh.watched.retryAt = performance.now() + REPORT_MS;
    const { heated } = fresh;
    const off = (heater: string) => (heated.some((heating) => heating.heater === heater) ? 0 : undefined);
    const isAllOurs = fresh.situation.report.temperatures.every(
      (temperature) => !temperature.target || heated.includes(temperature),
    );
    if (isAllOurs) await driver.controls['cool-down']?.();
    // No control turns off a chamber alone, so that waits until the other heaters are off.
    else if (heated.some(({ heater }) => heater !== 'chamber'))
      await driver.controls.preheat?.({ nozzleC: off('nozzle'), bedC: off('bed') });
  }
}

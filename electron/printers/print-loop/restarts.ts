/**
 * Tells a printer's restarts from mere reconnects. Times are monotonic ms.
 *
 * A host that answers while its firmware is off or away shows a restart on any printer. Otherwise the evidence is:
 * - Moonraker: Klipper's `eventtime`, and restarts in the stored console.
 * - OctoPrint: the `Connected` event and the firmware's `start` line. A restart while nobody is connected is missed.
 * - PrusaLink: the uptime in Buddy's digest nonce. On a Pi, a restart while nobody is connected is missed.
 * - Bambu Lab: the status number drops across a reconnect. A restart during a change of owner is missed, as is any on
 *   an H2D.
 *
 * A missed restart still voids the plate confirmation if it leaves the printer unobserved for 60 s.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { MAX_UNOBSERVED_MS } from '#shared/domain/machines/confirmation.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Uptime } from '../drivers/driver.ts';

/** The error allowed in a printer's boot time, since uptimes come in whole seconds and over the network. */
const TOLERANCE_MS = 2_000;
/** A boot time this long before the last contact is never a new restart, however far the two clocks have drifted. */
const DRIFT_MS = 60_000;

/**
 * Whether a broken connection must count as a restart: the printer reports no uptime to rule one out, and may have
 * swapped addresses with a lookalike.
 */
export const mayHideRestart = ({ lookalikes }: Connection, uptime: Uptime | null): boolean =>
  lookalikes.length > 0 && (uptime === null || ('startedAt' in uptime && !Number.isFinite(uptime.startedAt)));

/**
 * Whether a printer that has lookalikes started after a person last recognised it. This rests on the log alone, so it
 * holds even if the workstation that saw the restart failed before it could commit that.
 * @param shopTime epoch ms at `now`
 */
export function hasRestartedSinceRecognised(
  { lookalikes, identityInDoubt, recognisedAt }: Connection,
  uptime: Uptime | null,
  now: number,
  shopTime: number,
): boolean {
  if (lookalikes.length === 0 || identityInDoubt || uptime === null || 'counter' in uptime) return false;
  return now - uptime.startedAt + TOLERANCE_MS < shopTime - recognisedAt;
}

export class RestartDetector {
  /** The number of restarts detected so far. */
  count = 0;
  /** Whether the last report showed the firmware down while its host answered. */
  #isDown = false;
  /** Whether the connection has broken since the printer was last seen up. */
  #isDisconnected = false;
  /** The latest estimate of when the printer booted, or null if there is none. */
  #startedAt: number | null = null;
  /** The last value of the counter that some printers report instead of an uptime, or null. */
  #counter: number | null = null;
  /** When the printer was last seen up. -Infinity means never. */
  #contactAt = -Infinity;

  /** Call when the connection breaks. Without a break, a counter that drops has only wrapped around. */
  disconnected(): void {
    this.#isDisconnected = true;
  }

  /**
   * Call it while the printer, or its host, answers. A restart counts once it is over.
   * @param unobservedMs how long ago any workstation saw the printer. It matters only at the first contact.
   */
  observe({ state }: PrinterReport, uptime: Uptime | null, now: number, unobservedMs: () => number): void {
    const wasDown = this.#isDown;
    // The host answers, but the firmware does not.
    this.#isDown = state === 'off' || state === 'offline';
    if (this.#isDown) return;
    const isReconnected = this.#isDisconnected;
    this.#isDisconnected = false;
    let hasRestarted = wasDown;
    if (uptime !== null && 'counter' in uptime) {
      hasRestarted ||= isReconnected && uptime.counter < (this.#counter ?? 0);
      this.#counter = uptime.counter;
    } else if (uptime !== null) {
      const { startedAt } = uptime;
      // A longer gap is left to the observer, which reports the printer as unobserved.
      const gapMs = () => (unobservedMs() > MAX_UNOBSERVED_MS ? 0 : unobservedMs());
      if (this.#contactAt === -Infinity) hasRestarted ||= now - startedAt < gapMs();
      else
        hasRestarted ||=
          startedAt > Math.max((this.#startedAt ?? -Infinity) + TOLERANCE_MS, this.#contactAt - DRIFT_MS);
      this.#startedAt = Math.max(this.#startedAt ?? -Infinity, startedAt);
    }
    this.#contactAt = now;
    if (!hasRestarted) return;
    this.count += 1;
    this.#startedAt = now;
  }
}

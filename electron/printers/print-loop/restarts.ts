/** Tells a printer's restarts from mere reconnects. Times are monotonic ms. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { MAX_UNOBSERVED_MS } from '#shared/domain/dispatch/rules.ts';
import type { Connection } from '#shared/domain/printers/connection.ts';
import type { Uptime } from '../drivers/driver.ts';

/** Uptimes come in whole seconds, and over the network. */
const TOLERANCE_MS = 2_000;
/** A start that is this much older than the last contact is no restart, however far the two clocks have drifted. */
const DRIFT_MS = 60_000;

/** Without an uptime, a break cannot be told from a restart, in which lookalikes may have swapped addresses. */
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
  /** The restarts so far. */
  count = 0;
  #isDown = false;
  #isDisconnected = false;
  #startedAt: number | null = null;
  #counter: number | null = null;
  #contactAt = -Infinity;

  /** A counter that drops during a connection has only wrapped around. */
  disconnected(): void {
    this.#isDisconnected = true;
  }

  /**
   * Call it while the printer, or its host, answers. A restart counts once it is over.
   * @param unobservedMs how long ago anyone saw the printer, which matters before this has
   */
  observe({ state }: PrinterReport, uptime: Uptime | null, now: number, unobservedMs: () => number): void {
    const wasDown = this.#isDown;
    // The host is there, and the firmware is not.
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
      // A longer gap is reported as such.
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

/**
 * Paces the routine messages to an ntfy server. ntfy.sh takes 250 messages a day from one address, whatever their
 * topic, and these come to 140 at most. The rest are left for alarms, which never wait for this.
 */
import { MINUTE_MS } from '#shared/lib/time.ts';

const BURST = 20;
const INTERVAL_MS = 12 * MINUTE_MS;

export class Allowance {
  readonly #now: () => number;
  /** When everything that has been spent will have come back. */
  #fullAt = -Infinity;

  /** @param now monotonic milliseconds */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** How many messages may be sent now. */
  get left(): number {
    return BURST - Math.ceil(Math.max(0, this.#fullAt - this.#now()) / INTERVAL_MS);
  }

  spend(): void {
    this.#fullAt = Math.max(this.#fullAt, this.#now()) + INTERVAL_MS;
  }
}

/** Paces the routine messages to a server with a daily limit. The rest of it is left for alarms, which never wait. */
import type { Channel } from '#shared/domain/notifications/schema.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';

type Pace = Readonly<{ burst: number; intervalMs: number }>;

export const PACES: Readonly<Partial<Record<Channel['kind'], Pace>>> = {
  // 140 a day. ntfy.sh takes 250 messages from one address, whatever their topic.
  ntfy: { burst: 20, intervalMs: 12 * MINUTE_MS },
  // 300 a day. Free Gmail takes about 500, and counts each recipient.
  email: { burst: 60, intervalMs: 6 * MINUTE_MS },
};

export class Allowance {
  readonly #pace: Pace;
  readonly #now: () => number;
  /** When everything that has been spent will have come back. */
  #fullAt = -Infinity;

  /** @param now monotonic milliseconds */
  constructor(pace: Pace, now: () => number) {
    this.#pace = pace;
    this.#now = now;
  }

  /** How many messages may be sent now. It is below 0 after a message with more recipients than were left. */
  get left(): number {
    const { burst, intervalMs } = this.#pace;
    return burst - Math.ceil(Math.max(0, this.#fullAt - this.#now()) / intervalMs);
  }

  spend(messages: number): void {
    this.#fullAt = Math.max(this.#fullAt, this.#now()) + messages * this.#pace.intervalMs;
  }
}

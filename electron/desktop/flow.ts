/** Tracks data sent to the renderer but not yet acknowledged, for backpressure. */

/** `drained` resolves at or below this backlog. Must exceed the renderer's acknowledgement threshold. */
const DRAINED_LENGTH = 128 * 1024;

export type Flow = Readonly<{
  sent: (length: number) => void;
  /** Records a cumulative acknowledgement. Returns false if `total` is impossible. */
  taken: (total: number) => boolean;
  unsent: () => number;
  /** Resolves once the backlog is down to the low-water mark, or after `end`. */
  drained: () => Promise<void>;
  end: () => void;
}>;

/** All lengths are in characters. */
export function createFlow(): Flow {
  let sent = 0;
  let taken = 0;
  let ended = false;
  let waiters: (() => void)[] = [];
  const isDrained = () => ended || sent - taken <= DRAINED_LENGTH;
  const wake = () => {
    if (!isDrained()) return;
    const woken = waiters;
    waiters = [];
    for (const waiter of woken) waiter();
  };
  return {
    sent(length) {
      sent += length;
    },
    taken(total) {
      if (total < taken || total > sent) return false;
      taken = total;
      wake();
      return true;
    },
    unsent: () => sent - taken,
    drained: () =>
      new Promise((resolve) => {
        waiters.push(resolve);
        wake();
      }),
    end() {
      ended = true;
      wake();
    },
  };
}

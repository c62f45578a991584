/** Tracks data sent to the renderer but not yet acknowledged, for backpressure. */

/** `drained` resolves at or below this backlog. Must exceed the renderer's acknowledgement threshold. */
const LOW_WATER_MARK = 128 * 1024;

export type FlowControl = Readonly<{
  sent: (length: number) => void;
  /** Records a cumulative acknowledgement. Returns false if `total` is impossible. */
  acknowledge: (total: number) => boolean;
  unsent: () => number;
  /** Resolves once the backlog is down to the low-water mark, or after `end`. */
  drained: () => Promise<void>;
  end: () => void;
}>;

/** Creates the flow control for one connection. All lengths are in characters. */
export function createFlowControl(): FlowControl {
  let sent = 0;
  let acknowledged = 0;
  let ended = false;
  let waiters: (() => void)[] = [];
  const isDrained = () => ended || sent - acknowledged <= LOW_WATER_MARK;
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
    acknowledge(total) {
      if (total < acknowledged || total > sent) return false;
      acknowledged = total;
      wake();
      return true;
    },
    unsent: () => sent - acknowledged,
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

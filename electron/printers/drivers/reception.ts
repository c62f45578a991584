/**
 * Whether a printer is receiving a file. A small one answers nothing else meanwhile, so its silence must not end the
 * connection. If it has really gone, the transfer runs into its own time limit, and the next silence counts again.
 */
export class Reception {
  #transfers = 0;
  #endedAt = -Infinity;

  get isActive(): boolean {
    return this.#transfers > 0;
  }

  /** `transfer` must have a time limit that does not depend on `excuses`. */
  async during<T>(transfer: () => Promise<T>): Promise<T> {
    this.#transfers += 1;
    try {
      return await transfer();
    } finally {
      this.#transfers -= 1;
      this.#endedAt = performance.now();
    }
  }

  /** Whether a file was being received at any time since `askedAt`, by `performance.now()`. */
  excuses(askedAt: number): boolean {
    return this.isActive || this.#endedAt > askedAt;
  }
}

/** Like `setTimeout`, for an answer of the printer. The time starts again if a file has been received in it. */
export function answerTimer(
  reception: Reception | undefined,
  onLate: () => void,
  ms: number,
): NodeJS.Timeout {
  let since = performance.now();
  const timer = setTimeout(() => {
    if (!reception?.excuses(since)) return onLate();
    since = performance.now();
    timer.refresh();
  }, ms);
  return timer;
}

/** Runs a transfer as part of `reception`, if there is one. */
export const receiving = <T>(reception: Reception | undefined, transfer: () => Promise<T>): Promise<T> =>
  reception ? reception.during(transfer) : transfer();

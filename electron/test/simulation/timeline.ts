/** A virtual-time scheduler, in ms. Events due at the same time run in scheduling order. */
import { performance } from 'node:perf_hooks';
import { setImmediate as turn } from 'node:timers/promises';

type ScheduledEvent = { readonly at: number; readonly order: number; work: (() => void) | null };

/** Event loop turns after each instant, so that triggered async work can finish. */
const TURNS = 4;

export class Timeline {
  now = 0;
  #order = 0;
  /** A binary min-heap. */
  readonly #events: ScheduledEvent[] = [];

  /** @returns a function that cancels the event */
  after(ms: number, work: () => void): () => void {
    const event: ScheduledEvent = { at: this.now + Math.max(0, ms), order: this.#order++, work };
    this.#push(event);
    return () => {
      event.work = null;
    };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  /** Advances time and calls `afterInstant` after each instant that has events. */
  async run(ms: number, afterInstant: () => void): Promise<void> {
    const end = this.now + ms;
    for (let next = this.#events[0]; next !== undefined && next.at <= end; next = this.#events[0]) {
      this.now = Math.max(this.now, next.at);
      for (
        let event: ScheduledEvent | undefined = next;
        event !== undefined && event.at <= this.now;
        event = this.#events[0]
      ) {
        this.#pop();
        event.work?.();
      }
      for (let n = 0; n < TURNS; n++) await turn();
      afterInstant();
    }
    this.now = end;
  }

  #push(event: ScheduledEvent): void {
    const heap = this.#events;
    heap.push(event);
    for (let at = heap.length - 1; at > 0;) {
      const parent = (at - 1) >> 1;
      if (!isBefore(heap[at], heap[parent])) return;
      swap(heap, at, parent);
      at = parent;
    }
  }

  #pop(): void {
    const heap = this.#events;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    heap[0] = last;
    for (let at = 0; ;) {
      let least = at;
      for (const child of [2 * at + 1, 2 * at + 2]) if (isBefore(heap[child], heap[least])) least = child;
      if (least === at) return;
      swap(heap, at, least);
      at = least;
    }
  }

  /**
   * Makes `performance.now` return virtual time during `work`, so that time slices do not depend on the
   * machine.
   */
  async withVirtualClock<T>(work: () => Promise<T>): Promise<T> {
    const now = performance.now.bind(performance);
    performance.now = () => this.now;
    try {
      return await work();
    } finally {
      performance.now = now;
    }
  }
}

function isBefore(a: ScheduledEvent | undefined, b: ScheduledEvent | undefined): boolean {
  if (a === undefined) return false;
  return b === undefined || a.at < b.at || (a.at === b.at && a.order < b.order);
}

function swap(heap: ScheduledEvent[], a: number, b: number): void {
  const first = heap[a];
  const second = heap[b];
  if (first === undefined || second === undefined) return;
  heap[a] = second;
  heap[b] = first;
}

/** Runs writers and readers against a shop's workstations until stopped. */
import { Client } from './client.ts';
import { History, type Wish } from './history.ts';
import { read } from './reader.ts';
import { BASE, wish as mixed } from './wishes.ts';
import { write } from './writer.ts';

export type LoadOptions = Readonly<{
  /** URLs of all workstations, including stopped ones. */
  urls: readonly string[];
  writers: number;
  readers: number;
  /** Returns a writer's `n`-th write. Defaults to a mixed workload. */
  wish?: (writer: number, n: number) => Wish;
  /** Uniform in [0, 1). */
  random?: () => number;
}>;

export type Load = Readonly<{
  history: History;
  /**
   * Resolves with the time (`performance.now()`) of the first acknowledgement of a write started after
   * `moment`.
   */
  acknowledgedAfter(moment: number): Promise<number>;
  /** Resolves once `count` more writes are acknowledged. */
  acknowledge(count: number): Promise<void>;
  /**
   * Calls `listener` with the start and end time of each acknowledged attempt. Returns an unsubscribe
   * function.
   */
  watch(listener: Acknowledged): () => void;
  /** Stops the load and waits up to 20 s for pending writes. */
  end(): Promise<History>;
}>;

export type Acknowledged = (begun: number, ended: number) => void;

const PATIENCE_MS = 20_000;

/** Creates the records that the workload refers to, then starts all clients. */
export async function startLoad(options: LoadOptions): Promise<Load> {
  const { urls, writers, readers, wish = mixed, random = Math.random } = options;
  const clients = urls.map((url) => new Client(url));
  const history = new History();
  const listeners = new Set<Acknowledged>();
  let isEnding = false;
  const ending = () => isEnding;

  const acknowledged: Acknowledged = (begun, ended) => {
    for (const listener of [...listeners]) listener(begun, ended);
  };
  const writer = (wishAt: (n: number) => Wish, until: () => boolean) =>
    write({
      clients,
      history,
      wish: wishAt,
      ending: until,
      patience: PATIENCE_MS,
      random,
      acknowledged,
    });

  const [first] = BASE;
  if (first !== undefined) {
    const base = () => history.writes.length >= BASE.length;
    await writer((n) => BASE[n] ?? first, base);
  }
  const running = Promise.all([
    ...Array.from({ length: writers }, (_, number) => writer((n) => wish(number, n), ending)),
    ...Array.from({ length: readers }, () => read({ clients, history, ending, random })),
  ]);

  const when = (holds: (begun: number, ended: number) => boolean) =>
    new Promise<number>((resolve) => {
      const listener: Acknowledged = (begun, ended) => {
        if (!holds(begun, ended)) return;
        listeners.delete(listener);
        resolve(ended);
      };
      listeners.add(listener);
    });

  return {
    history,
    acknowledgedAfter: (moment) => when((begun) => begun >= moment),
    async acknowledge(count) {
      let left = count;
      await when(() => --left <= 0);
    },
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    async end() {
      isEnding = true;
      await running;
      for (const client of clients) client.close();
      return history;
    },
  };
}

/** Runs writers and readers against a shop's workstations until stopped. */
import { SEED } from '#shared/testing/depth.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import { Client } from './client.ts';
import { History, type WriteRequest } from './history.ts';
import { runReader } from './reader.ts';
import { BASE, mixedWrite as mixed } from './workload.ts';
import { runWriter } from './writer.ts';

export type LoadOptions = Readonly<{
  /** URLs of all workstations, including stopped ones. */
  urls: readonly string[];
  writers: number;
  readers: number;
  /** Returns a writer's `n`-th write. Defaults to a mixed workload. */
  nextWrite?: (writer: number, n: number) => WriteRequest;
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
  waitForAcks(count: number): Promise<void>;
  /**
   * Calls `listener` with the start and end time of each acknowledged attempt. Returns an unsubscribe
   * function.
   */
  watch(listener: AckListener): () => void;
  /** Stops the load and waits up to 20 s for pending writes. */
  end(): Promise<History>;
}>;

type AckListener = (startedAt: number, endedAt: number) => void;

const DRAIN_TIMEOUT_MS = 20_000;

/** Creates the records that the workload refers to, then starts all clients. */
export async function startLoad(options: LoadOptions): Promise<Load> {
  const { urls, writers, readers, nextWrite = mixed, random = new Random(SEED).next } = options;
  const clients = urls.map((url) => new Client(url));
  const history = new History();
  const listeners = new Set<AckListener>();
  let isStopping = false;
  const shouldStop = () => isStopping;

  const acknowledged: AckListener = (startedAt, endedAt) => {
    for (const listener of [...listeners]) listener(startedAt, endedAt);
  };
  const writer = (writeAt: (n: number) => WriteRequest, until: () => boolean) =>
    runWriter({
      clients,
      history,
      nextWrite: writeAt,
      shouldStop: until,
      drainTimeoutMs: DRAIN_TIMEOUT_MS,
      random,
      onAcknowledged: acknowledged,
    });

  const [first] = BASE;
  if (first !== undefined) {
    const base = () => history.writes.length >= BASE.length;
    await writer((n) => BASE[n] ?? first, base);
  }
  const running = Promise.all([
    ...Array.from({ length: writers }, (_, number) => writer((n) => nextWrite(number, n), shouldStop)),
    ...Array.from({ length: readers }, () => runReader({ clients, history, shouldStop, random })),
  ]);

  const when = (matches: (startedAt: number, endedAt: number) => boolean) =>
    new Promise<number>((resolve) => {
      const listener: AckListener = (startedAt, endedAt) => {
        if (!matches(startedAt, endedAt)) return;
        listeners.delete(listener);
        resolve(endedAt);
      };
      listeners.add(listener);
    });

  return {
    history,
    acknowledgedAfter: (moment) => when((startedAt) => startedAt >= moment),
    async waitForAcks(count) {
      let left = count;
      await when(() => --left <= 0);
    },
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    async end() {
      isStopping = true;
      await running;
      for (const client of clients) client.close();
      return history;
    },
  };
}

/** Three nodes, ours or etcd's, as a part of the benchmark has them fail and come back. */
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';

export type Cluster = Readonly<{
  numbers: readonly number[];
  /** Resolves with who leads, once somebody does. */
  leader: () => Promise<number>;
  /** Where that node answers over HTTP, without a path; both kinds have `/metrics` there. */
  url: (number: number) => string;
  /** Reads linearizably at that node, and resolves with whether it could; rejects where it does not answer. */
  read: (number: number) => Promise<boolean>;
  /** Writes to that node, and resolves with whether it was acknowledged; rejects where it does not answer. */
  write: (number: number, value: string, signal: AbortSignal) => Promise<boolean>;
  signal: (number: number, signal: NodeJS.Signals) => void;
  /** Resolves when it is gone; at once if it was. */
  kill: (number: number) => Promise<unknown>;
  /** Starts one that is gone. It need not answer yet when this resolves. */
  start: (number: number) => Promise<void>;
}>;

export const shopCluster = (shop: ShopProcesses): Cluster => ({
  numbers: shop.numbers,
  leader: () => shop.untilLed(),
  url: (number) => shop.url(number),
  read: async (number) => (await fetch(`${shop.url(number)}/api/v1/printers`)).ok,
  write: async (number, value, signal) => {
    const response = await fetch(`${shop.url(number)}/api/v1/printers`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': value },
      body: JSON.stringify({ id: value, company: 'Prusa', model: 'MK4S' }),
      signal,
    });
    return response.status === 201;
  },
  signal: (number, signal) => {
    shop.signal(number, signal);
  },
  kill: (number) => shop.kill(number),
  start: (number) => shop.start(number),
});

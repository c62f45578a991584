/** Reads the lists of every workstation linearizably. */
import type { ShopProcesses } from '../shop-processes.ts';
import { until } from '../until.ts';
import { Client } from './client.ts';
import { LISTS, type ListName } from './history.ts';
import type { NodeLists } from './violations.ts';

/** Allows for an election on a busy machine. */
const TIMEOUT_MS = 30_000;

/** Retries on 503. Rejects if a workstation never returns its lists. */
export async function fetchAllLists(shop: ShopProcesses): Promise<NodeLists[]> {
  return Promise.all(
    shop.numbers.map(async (number) => {
      const client = new Client(shop.url(number));
      const lists: Record<ListName, unknown[]> = { printers: [], filaments: [], jobs: [] };
      for (const list of LISTS) lists[list] = await fetchList(client, list);
      client.close();
      return { node: shop.id(number), lists };
    }),
  );
}

function fetchList(client: Client, list: ListName): Promise<unknown[]> {
  return until(
    `${client.url} shows its ${list}`,
    async () => {
      const reply = await client.call({ method: 'GET', path: `/api/v1/${list}` });
      if (reply.kind === 'answered' && reply.status === 503) return null;
      if (reply.kind === 'answered' && Array.isArray(reply.body)) return reply.body as unknown[];
      throw new Error(`${client.url} failed to list ${list}: ${JSON.stringify(reply)}`);
    },
    TIMEOUT_MS,
  );
}

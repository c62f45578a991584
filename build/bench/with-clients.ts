import type { ShopOptions, ShopProcesses } from '../../electron/testing/shop-processes.ts';
import { withShop } from '../measure/with-shop.ts';
import { type Clients, startClients } from './client/clients.ts';

/** A shop, and clients in a process of their own, for the time of `use`. */
export const withClients = <T>(
  options: ShopOptions,
  use: (shop: ShopProcesses, clients: Clients) => Promise<T>,
): Promise<T> =>
  withShop(options, async (shop) => {
    const clients = startClients();
    try {
      return await use(shop, clients);
    } finally {
      clients.end();
    }
  });

/** The number of one that does not lead; in a shop of one, of that one. */
export const followerOf = (shop: Readonly<{ numbers: readonly number[] }>, leader: number): number =>
  shop.numbers.find((number) => number !== leader) ?? leader;

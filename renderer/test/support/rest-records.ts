/** Reads records over REST, for comparison with the UI. */
import { z } from 'zod';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import type { ShopProcesses } from '#electron/test/support/shop-processes.ts';

export type ListName = 'printers' | 'filaments' | 'jobs';

const Rows = z.array(z.record(z.string(), z.unknown()));

/** The read includes every previously acknowledged write. */
export async function fetchList(
  shop: ShopProcesses,
  number: number,
  list: ListName,
): Promise<readonly Record<string, unknown>[]> {
  const response = await fetchAsOwner(`${shop.url(number)}/api/v1/${list}`);
  if (!response.ok) throw new Error(`${list} of workstation ${number}: HTTP ${response.status}`);
  return Rows.parse(await response.json());
}

/** Returns all lists as one string for comparison. */
export async function fetchRecords(shop: ShopProcesses, number: number): Promise<string> {
  const lists = await Promise.all(
    (['printers', 'filaments', 'jobs'] as const).map((list) => fetchList(shop, number, list)),
  );
  return JSON.stringify(lists);
}

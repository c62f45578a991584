/** The shop's customers, each in one spelling. */
import { customerKey } from '#shared/domain/jobs/search.ts';
import type { Shop } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';

type Table = ReadonlyMap<string, Readonly<{ customer: string }>>;

const collator = new Intl.Collator(undefined, { numeric: true });

/** Maps each `customerKey` to the first spelling of that customer's name. */
function spellings(names: readonly string[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const name of distinct(names))
    if (customerKey(name) !== '' && !found.has(customerKey(name))) found.set(customerKey(name), name);
  return found;
}

/** The customers of these jobs or orders in alphabetical order, each in the spelling of its first record. */
export const customersOf = weakMemo((table: Table): readonly string[] =>
  [...spellings([...table.values()].map(({ customer }) => customer)).values()].sort(collator.compare),
);

const ofBoth = weakMemo((orders: Table) =>
  weakMemo((jobs: Table) => spellings([...customersOf(orders), ...customersOf(jobs)])),
);

type Tables = Readonly<Record<keyof Pick<Shop, 'orders' | 'jobs'>, Table>>;

/**
 * The known customers whose name contains the text, whatever its case and punctuation.
 * @returns at most `limit`, those that start with it first
 */
export function suggestCustomers({ orders, jobs }: Tables, text: string, limit: number): readonly string[] {
  const typed = customerKey(text);
  const matches = [...ofBoth(orders)(jobs)].filter(([key]) => key.includes(typed));
  return matches
    .sort(([a], [b]) => Number(b.startsWith(typed)) - Number(a.startsWith(typed)))
    .slice(0, limit)
    .map(([, name]) => name);
}

/**
 * The spelling that the shop already has for this customer, or else the name itself.
 * @param current the name on the record that is being edited, whose spelling may be corrected
 */
export function knownSpelling({ orders, jobs }: Tables, name: string, current = ''): string {
  const key = customerKey(name);
  return key === customerKey(current) ? name : (ofBoth(orders)(jobs).get(key) ?? name);
}

/** Archived orders, which the workstation has to search. */
import { useEffect } from 'react';
import { useWatch } from 'react-hook-form';
import { create } from 'zustand';
import { MAX_SEARCH } from '#shared/contract/protocol.ts';
import { isActive, type Order } from '#shared/domain/orders/schema.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useClients } from '../../store/clients.ts';
import { useArchiveSearch } from '../jobs/use-history-search.ts';
import { matchesFilter, type OrderFilter } from './selectors.ts';

/** The results may include orders that are live again, in an older version. A null filter finds nothing. */
export function useOlderOrders(filter: OrderFilter | null) {
  const { reader } = useClients();
  const search = ({ search: text, state }: OrderFilter, before: number | null, limit: number) =>
    reader.searchOrders(
      { text: text.slice(0, MAX_SEARCH), state: state === 'all' ? null : state },
      before,
      limit,
    );
  const canBeClosed = filter !== null && (filter.state === 'all' || !isActive({ state: filter.state }));
  return useArchiveSearch({ search, matches: matchesFilter }, canBeClosed ? filter : null);
}

/** The live orders, and those of the older ones that are not live again. */
export const withOlder = (live: ReadonlyMap<string, Order>, older: readonly Order[]) =>
  new Map([...older.map((order) => [order.id, order] as const), ...live]);

/** By field of the open form, the archived orders that match its text. */
export const useFieldMatches = create<Readonly<Record<'customer' | 'externalId', readonly Order[]>>>(() => ({
  customer: [],
  externalId: [],
}));

/** Keeps `useFieldMatches` up to date for a field of the surrounding form. */
export function useFieldSearch(name: 'customer' | 'externalId'): void {
  const search = (useWatch<Partial<Values>>({ name }) ?? '').trim();
  const { found } = useOlderOrders(search === '' ? null : { search, state: 'all' });
  useEffect(() => useFieldMatches.setState({ [name]: found }), [name, found]);
}

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { type HistorySearchState, createHistorySearch } from './history-search-store.ts';
import type { HistoryQuery } from '../../store/archive/archive-reader.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useClients } from '../../store/clients.ts';

/** Searches archived jobs while the component is mounted. `more` loads further results. */
export function useHistorySearch(
  query: HistoryQuery,
): HistorySearchState & Readonly<{ loadMore: () => void }> {
  const { reader } = useClients();
  const [history] = useState(() => createHistorySearch(reader, useReplica));
  useEffect(() => history.watch(), [history]);
  // Runs after every render, but does nothing unless the query changed.
  useEffect(() => history.setQuery(query));
  const view = useStore(history.store);
  return { ...view, loadMore: history.loadMore };
}

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { matchesTerms, normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Job } from '#shared/domain/model.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { jobView } from '../../store/replica/names.ts';
import { createHistorySearch, type HistorySource } from './history-search-store.ts';
import type { HistoryQuery } from '../../store/archive/archive-reader.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useClients } from '../../store/clients.ts';

/** Searches an archive while the component is mounted, unless the query is null. */
export function useArchiveSearch<Q, R extends Readonly<{ id: string }>>(
  source: HistorySource<Q, R>,
  query: Q | null,
) {
  const [history] = useState(() => createHistorySearch(source, useReplica));
  useEffect(() => history.watch(), [history]);
  // Runs after every render, but does nothing unless the query changed.
  useEffect(() => history.setQuery(query));
  const view = useStore(history.store);
  return { ...view, loadMore: history.loadMore };
}

export function jobMatches(job: Job, { text }: HistoryQuery): boolean {
  const { tables } = useReplica.getState();
  return matchesTerms(jobView(job), splitTerms(normaliseQuery(text)), {
    ...tables,
    printerName: printerNames(tables.printers),
  });
}

/** Searches archived jobs. */
export const useHistorySearch = (query: HistoryQuery) =>
  useArchiveSearch({ search: useClients().reader.search, matches: jobMatches }, query);

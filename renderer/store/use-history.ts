import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { type HistoryView, openHistory } from './history.ts';
import { type HistoryQuery, useReader } from './reader.ts';
import { useReplica } from './replica.ts';

/** Searches archived jobs while the component is mounted. `more` loads further results. */
export function useHistory(query: HistoryQuery): HistoryView & Readonly<{ more: () => void }> {
  const reader = useReader();
  const [history] = useState(() => openHistory(reader, useReplica));
  useEffect(() => history.follow(), [history]);
  // Runs after every render, but does nothing unless the query changed.
  useEffect(() => history.look(query));
  const view = useStore(history.store);
  return { ...view, more: history.more };
}

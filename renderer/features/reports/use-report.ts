import { useEffect, useState } from 'react';
import { create } from 'zustand';
import type { ProfitQuery, ProfitScope } from '#shared/contract/profit.ts';
import type { Report, ReportQuery } from '#shared/contract/reports.ts';
import type { Preset } from '#shared/reports/period.ts';
import { poll } from '../../lib/poll.ts';
import { useReplica, useShopSettings, useTable } from '../../store/replica/replica-store.ts';
import { useUndoStore } from '../../store/undo/undo-store.ts';
import { useClients } from '../../store/clients.ts';

export type Days = Pick<Report, 'from' | 'to'>;
type View = Pick<ReportQuery, 'by' | 'sort' | 'order'> &
  Readonly<{ period: Preset | Days; profitBy: ProfitScope['by']; showsCosts: boolean }>;

/** What the screen shows, preserved across navigation. */
export const useReportView = create<View>()(() => ({
  period: 'last30',
  by: 'printer',
  profitBy: 'product',
  showsCosts: false,
  sort: 'printSeconds',
  order: 'desc',
}));

/** A report reads the whole history, which is too much work to repeat after every change. */
const REFRESH_MS = 60_000;
/** Skips the dates that a user passes while typing. */
const DEBOUNCE_MS = 150;

/**
 * Loads a report and keeps it fresh. The previous one stays while the next loads.
 * @param query must keep its identity until it changes; undefined loads nothing
 */
function useFresh<Query, Result>(read: (query: Query) => Promise<Result>, query: Query | undefined) {
  const settings = useShopSettings();
  const corrections = useTable('priceCorrections');
  // The stack changes with each of this window's own changes and undos, whose effect a person expects to see.
  const ownChanges = useUndoStore(({ undoable }) => undoable);
  const connection = useReplica((replica) => replica.connection);
  const [loaded, setLoaded] = useState<Readonly<{ query: Query; report: Result }>>();
  const [failed, setFailed] = useState(false);
  useEffect(() => {
    if (query === undefined) return;
    const load = async (signal: AbortSignal) => {
      const report = await read(query).catch(() => null);
      if (signal.aborted) return;
      setFailed(report === null);
      if (report !== null) setLoaded({ query, report });
    };
    let stop: (() => void) | undefined;
    const start = () => {
      stop?.();
      stop = poll(load, REFRESH_MS);
    };
    const timer = setTimeout(start, DEBOUNCE_MS);
    document.addEventListener('visibilitychange', start);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', start);
      stop?.();
    };
  }, [read, query, settings, corrections, ownChanges, connection]);
  const isStale = loaded?.query !== query;
  return { report: failed && isStale ? undefined : loaded?.report, failed, loading: isStale && !failed };
}

export const useReport = (query: ReportQuery | undefined) => useFresh(useClients().reader.report, query);
export const useProfit = (query: ProfitQuery | undefined) => useFresh(useClients().reader.profit, query);

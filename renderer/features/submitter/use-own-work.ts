import { useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { OwnWork } from '#shared/contract/own-work.ts';
import { useClients } from '../../store/clients.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** Finish times also move when other people's prints do, of which this page hears nothing. */
const REFRESH_MS = 20_000;

/** Asks again whenever one of the submitter's records or a printer changes. Null until the first answer. */
export function useOwnWork(): OwnWork | null {
  const { request } = useClients();
  const basis = useReplica(
    useShallow(({ live, tables: { jobs, orders, parts, printers } }) => ({
      live,
      jobs,
      orders,
      parts,
      printers,
    })),
  );
  const [work, setWork] = useState<OwnWork | null>(null);
  // Replies come in the order of their requests, so the last one stands.
  useEffect(() => {
    if (!basis.live) return;
    // The page says when the connection is lost, and keeps the last list.
    const refresh = () => void request('ownWork', {}).then(setWork, () => undefined);
    refresh();
    const timer = setInterval(refresh, REFRESH_MS);
    return () => clearInterval(timer);
  }, [request, basis]);
  return work;
}

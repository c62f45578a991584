import { useEffect, useState } from 'react';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { type Lags, withLag } from '../lag-history.ts';

/** At this interval the history covers one minute. */
const SAMPLE_INTERVAL_MS = 2_000;

/** Samples each workstation's replication lag, by id, while the component is mounted. */
export function useLagHistory(): ReadonlyMap<string, Lags> {
  const [lags, setLags] = useState(appendSample(new Map()));
  useEffect(() => {
    const timer = setInterval(() => setLags(appendSample), SAMPLE_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  return lags;
}

function appendSample(before: ReadonlyMap<string, Lags>): ReadonlyMap<string, Lags> {
  const { health, connection } = useReplica.getState();
  return new Map(
    (health?.members ?? []).map(({ id, self, reachable, lag }) => {
      const isReachable = connection === 'connected' && (self || reachable);
      // This workstation counts as up to date unless it reports a lag.
      return [id, withLag(before.get(id) ?? [], isReachable ? (lag ?? (self ? 0 : null)) : null)];
    }),
  );
}

import { useEffect, useState } from 'react';
import { useReplica } from '../../store/replica.ts';
import type { Lags } from '../../view/membership-lag.ts';
import { withLag } from '../../view/membership-lag.ts';

/** At this interval the history covers one minute. */
const EVERY_MS = 2_000;

/** Samples each workstation's replication lag, by id, while the component is mounted. */
export function useLags(): ReadonlyMap<string, Lags> {
  const [lags, setLags] = useState(sampled(new Map()));
  useEffect(() => {
    const timer = setInterval(() => setLags(sampled), EVERY_MS);
    return () => clearInterval(timer);
  }, []);
  return lags;
}

function sampled(before: ReadonlyMap<string, Lags>): ReadonlyMap<string, Lags> {
  const { health, connection } = useReplica.getState();
  return new Map(
    (health?.members ?? []).map(({ id, self, reachable, lag }) => {
      const heard = connection === 'connected' && (self || reachable);
      // This workstation counts as up to date unless it reports a lag.
      return [id, withLag(before.get(id) ?? [], heard ? (lag ?? (self ? 0 : null)) : null)];
    }),
  );
}

import { useRef } from 'react';
import { type Replica, useReplica } from './replica-store.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';

/** Selects from the replica and re-renders only if the result is structurally different. */
export function useDeepSelector<T>(select: (replica: Replica) => T): T {
  const last = useRef<T>(undefined);
  return useReplica((replica) => (last.current = shareStructure(last.current, select(replica))));
}

import { useRef } from 'react';
import { type Replica, useReplica } from './replica.ts';
import { sharing } from './sharing.ts';

/** Selects from the replica and re-renders only if the result is structurally different. */
export function useShared<T>(select: (replica: Replica) => T): T {
  const last = useRef<T>(undefined);
  return useReplica((replica) => (last.current = sharing(last.current, select(replica))));
}

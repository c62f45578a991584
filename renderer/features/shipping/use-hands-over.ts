import { isSubmitterRole } from '#shared/domain/orders/lookup.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** Whether the order is handed over unless someone says otherwise, as a submitter's is. */
export const useHandsOver = (order: Order): boolean =>
  useReplica(({ tables: { users, tokens } }) =>
    isSubmitterRole(users.get(order.submittedBy)?.role ?? tokens.get(order.submittedBy)?.scope, order),
  );

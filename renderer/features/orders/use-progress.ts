import type { OrderProgress } from '#shared/domain/orders/progress.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { progressIn } from './selectors.ts';

export const useProgress = (order: Order): OrderProgress =>
  useReplica(({ tables }) => progressIn(tables.jobs)(order));

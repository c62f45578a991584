import { useShallow } from 'zustand/react/shallow';
import type { QuestionShop } from '#shared/domain/orders/questions.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** The orders, and the tables that say what their lines mean. */
export const useOrderShop = (): QuestionShop =>
  useReplica(
    useShallow(({ tables: { orders, products, parts, files, filaments, settings } }) => ({
      orders,
      products,
      parts,
      files,
      filaments,
      settings,
    })),
  );

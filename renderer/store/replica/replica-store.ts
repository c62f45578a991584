/** This page's copy of the shop's state, and its connection status. */
import { create } from 'zustand';
import type { Health } from '#shared/contract/health.ts';
import type { Shop } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';

export type Connection = 'connecting' | 'connected' | 'lost' | 'outdated';

export type Replica = Readonly<{
  tables: Shop;
  /** Log index of the displayed state; null until the first full state has loaded. */
  index: number | null;
  /** Whether the change stream is currently being received without gaps. */
  live: boolean;
  connection: Connection;
  /** The last reported health, retained while disconnected. */
  health: Health | null;
}>;

export const useReplica = create<Replica>()(() => ({
  tables: new ShopTables(),
  index: null,
  live: false,
  connection: 'connecting',
  health: null,
}));

/** Whether `tables` is the shop. Until then it is empty or partial, which a screen must not show as an empty shop. */
export const selectHasRecords = ({ index, health }: Replica): boolean =>
  // Index 0 is the empty state from before joining, which may still be shown just after the join.
  (index ?? 0) > 0 && health?.awaitingRecords !== true;

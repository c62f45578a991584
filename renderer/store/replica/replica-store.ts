/** This page's copy of the shop's state, and its connection status. */
import { create } from 'zustand';
import type { Health } from '#shared/contract/health.ts';
import type { Entities, Shop, TableName } from '#shared/domain/model.ts';
import { type Settings, settingsOf } from '#shared/domain/settings/schema.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import type { OptionalId } from '#shared/domain/text.ts';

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

/** Re-renders when any record in the table changes. */
export const useTable = <T extends TableName>(table: T): Shop[T] => useReplica(({ tables }) => tables[table]);

/** Re-renders only when this record changes. Undefined if it does not exist or is archived. */
export const useRecord = <T extends TableName>(table: T, id: OptionalId): Entities[T] | undefined =>
  useReplica(({ tables }) => tables[table].get(id));

export const useShopSettings = (): Settings => useReplica(({ tables }) => settingsOf(tables));

/** Re-renders only when this setting changes. */
export const useShopSetting = <K extends keyof Settings>(name: K): Settings[K] =>
  useReplica(({ tables }) => settingsOf(tables)[name]);

/** Empty until the workstation has reported it. */
export const useShopName = (): string => useReplica(({ health }) => health?.shop ?? '');

/** Whether this page is connected to its workstation. */
export const useIsConnected = (): boolean => useReplica(({ connection }) => connection === 'connected');

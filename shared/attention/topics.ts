/**
 * Sorts items into those about printers, those about orders and their parts, and the rest. Each group has its
 * own texts and buttons.
 */
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import type { AttentionItem, ItemKind, ItemOf } from './item.ts';

const PRINTER_KINDS = [
  'fault',
  'alarm',
  'unwatched',
  'runout',
  'paused',
  'question',
  'waiting',
  'notReady',
  'failures',
  NEEDS_CLEARING,
  'start',
  'controlOff',
  'oldVersion',
  'model',
  'identity',
  'offline',
  'plug',
  'unknownOutcome',
  'failed',
  'notStarted',
  'toolMap',
  'overrun',
  'reach',
  'shortPush',
  'stack',
  'overdue',
  'spoolChange',
  'slots',
  'usage',
  'maintenance',
  'unreachable',
  'dispatchPaused',
] as const;

const ORDER_KINDS = [
  'store',
  'storeOrders',
  'missedOrders',
  'paymentMethod',
  'whichRefunded',
  'earlierOrders',
  'unanswered',
  'toFill',
  'toSlice',
  'failedProfile',
  'samePart',
  'newPlates',
  'quantity',
  'missingParts',
  'checkOrder',
  'lateOrder',
  'readyOrders',
  'stock',
] as const;

export type PrinterItem = ItemOf<(typeof PRINTER_KINDS)[number]>;
export type OrderItem = ItemOf<(typeof ORDER_KINDS)[number]>;

const isAmong = (kinds: readonly ItemKind[], { kind }: AttentionItem) => kinds.includes(kind);

export const isPrinterItem = (item: AttentionItem): item is PrinterItem => isAmong(PRINTER_KINDS, item);
export const isOrderItem = (item: AttentionItem): item is OrderItem => isAmong(ORDER_KINDS, item);

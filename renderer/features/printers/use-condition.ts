import { useShallow } from 'zustand/react/shallow';
import type { ItemText } from '#shared/attention/messages.ts';
import { formatWait } from '#shared/dispatch/messages.ts';
import type { Wait } from '#shared/dispatch/waits.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { useLivePrinter, useLiveShop } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { useAttention, usePrinterAttention } from '../today/attention-store.ts';
import { type Condition, conditionOf, formatCondition, type Ranked, rankPrinters } from './condition.ts';
import { findPrinters, type PrinterScope } from './group-selectors.ts';
import { usePrinterView } from './list/list-store.ts';
import { inRackOrder } from './rack/rack-order.ts';

export type ShownCondition = Condition & ItemText;

/** A printer's condition. Undefined if there is no such printer. */
export function useCondition(printer: string): ShownCondition | undefined {
  const translator = useTranslator();
  const items = usePrinterAttention(printer);
  return useLivePrinter(printer, (live, tables) => {
    const condition = conditionOf(live, items);
    return { ...condition, ...formatCondition(translator, condition, live, tables) };
  });
}

/** The printers in scope, most urgent first. */
export function useRankedPrinters(scope: PrinterScope): readonly Ranked[] {
  const items = useAttention();
  return useLiveShop((shop) => rankPrinters(shop, findPrinters(shop.tables.printers, scope), items));
}

/** The ids of printers in the order that this browser shows tiles in. */
export function useTileOrder(ranked: readonly Ranked[]): readonly string[] {
  const inRack = usePrinterView((view) => view.inRack);
  const ids = new Set(ranked.map(({ id }) => id));
  return useReplica(
    useShallow(({ tables }) =>
      inRack
        ? inRackOrder(tables.printers, settingsOf(tables).rackOrder).flatMap(({ id }) =>
            ids.has(id) ? id : [],
          )
        : [...ids],
    ),
  );
}

/** The job that the planner gives the printer next, which is also the one that Today names. */
export function useNextJob(printer: string) {
  const planned = useAgenda(({ next }) => next.get(printer) ?? null);
  const job = useRecord('jobs', planned?.job);
  return planned && job ? { planned, job } : null;
}

/** The waits that the printer's state, or one of its items, already explains. */
const EVIDENT: ReadonlySet<Wait['code']> = new Set([
  'manual',
  'onTrial',
  'busy',
  NEEDS_CLEARING,
  'unconfirmed',
  'failures',
  'fault',
  'maintenance',
  'offline',
  'switchedOff',
  'inUse',
  'retired',
  'noJob',
  'needsSpool',
  'identityInDoubt',
]);

/** Why a printer with automatic dispatch starts nothing now. Empty if that is already evident. */
export function useDelay(printer: string): string {
  const translator = useTranslator();
  const text = useAgenda(({ printers, now }) => {
    const wait = printers.get(printer);
    return wait === undefined || EVIDENT.has(wait.code) ? '' : formatWait(translator, wait, now);
  });
  const isListed = usePrinterAttention(printer).some(({ kind }) => kind === 'waiting');
  return isListed ? '' : (text ?? '');
}

import { type KeyedStatus, statusKey } from '#shared/dispatch/status-key.ts';
import { isHeldByFailures, printerBlock } from '#shared/domain/preflight/automatic.ts';
import { isAutomatic, newConfirmation } from '#shared/domain/machines/confirmation.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { asIfOn, isOnStandby } from '#shared/domain/machines/power.ts';
import { statusBlockers } from '#shared/domain/preflight/availability.ts';
import { needsConsent } from '#shared/domain/preflight/blockers.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { weakMemo } from '../../lib/collections.ts';
import { canClearPlate, type LivePrinter, type LiveShop } from '../../store/live/live-state.ts';
import { activePrinters, lastPrintOn } from '../../store/replica/printer-selectors.ts';

export const countAutomatic = weakMemo(
  (printers: Shop['printers']) => activePrinters(printers).filter(isAutomatic).length,
);

/** A key that changes when the statuses do in a way that matters to preflight, not with progress or temperatures. */
export const availabilityKey = ({ tables, statuses }: LiveShop): string =>
  activePrinters(tables.printers)
    .map((printer) => printerKeys(printer)(statuses.get(printer.id) ?? OFFLINE_REPORT))
    .join();

const printerKeys = weakMemo((printer: Printer) =>
  weakMemo((status: KeyedStatus) => statusKey(printer, status)),
);

/** The ended print that has yet to be taken off the plate, if it is known. */
export const printOnPlate = ({ prints }: Shop, { id, state }: Printer) =>
  state === NEEDS_CLEARING ? lastPrintOn(prints, id) : undefined;

/** The command that confirms a plate and releases any hold, or null if there is nothing to confirm. */
export function clearCommand(live: LivePrinter, shop: Shop) {
  const { printer, status } = live;
  const after = printer.connection ? printer.connection.lastPrint : printOnPlate(shop, printer)?.id;
  const resume = isAutomatic(printer) && isHeldByFailures(printer, settingsOf(shop));
  const isIdle = printer.state === 'ready' && printer.print === null && status?.state === 'idle';
  if (!canClearPlate(live) && !(resume && isIdle)) return null;
  return {
    type: 'printer.clear',
    id: printer.id,
    after: after ?? null,
    resume,
  } as const;
}

/** Whether nothing about the printer would keep an automatic start from it after a person's next step. */
export function isReadyAfter(step: 'clear' | 'spool', { printer, status }: LivePrinter, shop: Shop): boolean {
  const { connection } = printer;
  if (connection === null) return false;
  const confirmed = { ...connection, failures: 0, confirmation: newConfirmation(0, null) };
  const changed: Printer = {
    ...printer,
    ...(step === 'clear' && { state: 'ready', connection: confirmed }),
  };
  return (
    printerBlock(isOnStandby(changed, status) ? asIfOn(changed) : changed, settingsOf(shop)) === null &&
    statusBlockers(changed, status).every((blocker) => step === 'clear' && needsConsent(blocker))
  );
}

/** Why an attempt may not start, in the form that the log keeps. Pure. */
import { MAX_STATUS_TEXT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { printerBlock } from '#shared/domain/preflight/automatic.ts';
import { isUnconfirmed, plateState } from '#shared/domain/machines/confirmation.ts';
import type { LiveState, Printer } from '#shared/domain/model.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { newBlockers } from '#shared/domain/preflight/preflight.ts';
import type { AttemptReason } from '#shared/domain/printers/connection-schema.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import type { Settings } from '#shared/domain/settings/schema.ts';

export const toReason = ({ code, detail, blockers, fileRemains }: AttemptReason): AttemptReason => ({
  code,
  detail: detail.slice(0, MAX_STATUS_TEXT),
  ...(blockers && { blockers }),
  ...(fileRemains && { fileRemains }),
});

export const blockedBy = (blockers: readonly Blocker[]): AttemptReason =>
  blockers.some(({ code }) => code === NEEDS_CLEARING)
    ? { code: 'plateOccupied', detail: '' }
    : { code: 'preflight', detail: '', blockers };

export function revocationOf(
  printer: Printer,
  print: AttemptedPrint,
  settings: Settings,
): AttemptReason['code'] | null {
  // Only the leader's clock decides whether a confirmation has lapsed.
  const plate = plateState(printer, undefined, print.id);
  if (isUnconfirmed(plate) && plate !== 'missing') return plate;
  if (print.decision !== null && printer.fault === null)
    return printerBlock(printer, settings, undefined, print.id) && 'dispatchStopped';
  // If the printer is not `ready`, preflight reports what is in the way.
  return plate !== 'free' && printer.state === 'ready' ? 'plateOccupied' : null;
}

/** Checks a print against a report. Returns null if nothing blocks it that was not accepted. */
export function preflightFailure(
  shop: LiveState,
  print: AttemptedPrint,
  report: PrinterReport,
): AttemptReason | null {
  const job = shop.jobs.get(print.job);
  const printer = shop.printers.get(print.printer);
  if (job === undefined || printer === undefined) return { code: 'notStarted', detail: '' };
  const blockers = newBlockers(new ShopFacts(shop, { get: () => report }), job, printer, print);
  return blockers.length === 0 ? null : blockedBy(blockers);
}

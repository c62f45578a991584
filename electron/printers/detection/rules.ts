/** When a print is checked, and what its pictures add up to. See docs/development/printing.md#failure-detection. */
import type { PrinterStatus, WatchProblem } from '#shared/contract/printer-status.ts';
import { ejectingSince } from '#shared/domain/ejection/duration.ts';
import { mayBeRun } from '#shared/domain/journal/align.ts';
import type { Print, Shop } from '#shared/domain/model.ts';
import { printUnderWay } from '#shared/domain/prints/lookup.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { SUSPICIOUS_SCORE } from './printguard.ts';

/** How many of a print's latest pictures are judged together. */
export const WINDOW = 3;
/** A heater that is this far below its target is still heating up. */
const HEATING_C = 15;

/** Two suspicious pictures of the last three are an alarm: 0.9, 0.1, 0.9 is one, and 0.9, 0.1, 0.1, 0.9 is not. */
export const isAlarming = (scores: readonly number[]): boolean =>
  scores.slice(-WINDOW).filter((score) => score >= SUSPICIOUS_SCORE).length >= 2;

/**
 * A problem begins when three checks in a row have one, and ends when two of the last three have none. A hand in front of
 * the lens therefore raises nothing, and a torch at night ends nothing.
 * @param checks each check's problem or null, oldest first
 */
export function problemAfter(
  standing: WatchProblem | null,
  checks: readonly (WatchProblem | null)[],
): WatchProblem | null {
  const problems = checks.slice(-WINDOW).filter((problem) => problem !== null);
  if (problems.length === WINDOW) return problems.at(-1) ?? null;
  return problems.length <= 1 ? null : standing;
}

/** The last picture whose light was measured, with its time and size. */
export type Light = Readonly<{ at: number; bytes: number; isDark: boolean }>;

const LIGHT_KEPT_MS = 5 * MINUTE_MS;
const SAME_SIZE_SHARE = 0.1;

/**
 * Whether a picture's light has to be measured, which costs more than the rest of its check. Darkness changes a picture's
 * size, so one of 104 kB after a lit one of 100 kB counts as lit too, for up to five minutes.
 */
export const mayBeDark = (last: Light | null, { at, bytes }: Omit<Light, 'isDark'>): boolean =>
  last === null ||
  last.isDark ||
  at - last.at >= LIGHT_KEPT_MS ||
  Math.abs(bytes - last.bytes) > SAME_SIZE_SHARE * last.bytes;

/** The recorded print that a printer is running now. The records can lag, and still name the one before. */
export function printShownBy(
  shop: Pick<Shop, 'printers' | 'prints'>,
  status: PrinterStatus,
): Print | undefined {
  const print = printUnderWay(shop.printers.get(status.printer), (id) => shop.prints.get(id));
  return print && mayBeRun(print, status) ? print : undefined;
}

/** Whether a printer is laying down a part. Most report `printing` while they heat, level or eject, too. */
export function isExtruding(status: PrinterStatus, print: Print | undefined): boolean {
  const { state, stale, temperatures, filamentUsedMm, layer, progress } = status;
  if (state !== 'printing' || stale || ejectingSince(print) !== null) return false;
  const counters = [filamentUsedMm, layer].filter((counter) => counter !== null);
  const hasBegun = counters.length > 0 ? counters.some((counter) => counter > 0) : progress !== 0;
  // The idle nozzles of a tool changer are cool, so one nozzle at its target is enough.
  const heated = temperatures.filter(({ heater, target }) => heater === 'nozzle' && target);
  return (
    hasBegun &&
    (heated.length === 0 || heated.some(({ actual, target }) => actual > (target ?? 0) - HEATING_C))
  );
}

/** When a printer can take its next print, and whether that needs a person. Times are epoch milliseconds. */
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { timeLeftMs } from '../domain/ejection/duration.ts';
import { ejectionsLeft, willEject } from '../domain/ejection/rules.ts';
import { hasOpenAlarm } from '../domain/prints/alarm-schema.ts';
import type { Printer, Shop } from '../domain/model.ts';
import { asIfOn, isOnStandby, shutdownOf } from '../domain/machines/power.ts';
import { recordBlockers } from '../domain/preflight/availability.ts';
import { estimateOf } from '../domain/prints/duration.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { needsConsent } from '../domain/preflight/blockers.ts';
import type { Settings } from '../domain/settings/schema.ts';
import { HOUR_MS } from '../lib/time.ts';
import { nextWithin, type Period } from './hours.ts';
import { awakeWait, hasPrint, isPassing, obstructions, ruleOf, type Wait, type WaitInput } from './waits.ts';

/** The print time that is assumed for a job without an estimate. */
export const DEFAULT_PRINT_MS = 2 * HOUR_MS;
/** The time from the end of a print until someone has cleared its plate. */
export const TURNAROUND_MS = 600_000;
/** The time from an ejection until the next file is uploaded. */
export const UPLOAD_MS = 60_000;

export type Surroundings = WaitInput &
  Readonly<{ shop: Pick<Shop, 'prints' | 'jobs'>; settings: Settings; staffed: readonly Period[] }>;

export type Availability = {
  /** When the printer can start a print. Infinity if it is out of service. */
  freeAt: number;
  /** Whether the printer's last print clears the plate, so that nobody has to be there at `freeAt`. */
  isUnattended: boolean;
  /** How many more prints may clear the plate from `freeAt` on. */
  left: ReturnType<typeof ejectionsLeft>;
};

/**
 * The waits that outlast a printer's present print, unless somebody acts. Dispatch stops at the first reason, which may
 * hide others: a manual printer can also be offline.
 */
export function lastingWaits(around: WaitInput, printer: Printer): Wait[] {
  const { statuses, halt } = around;
  const status = statuses.get(printer.id);
  const awake = isOnStandby(printer, status) ? asIfOn(printer) : printer;
  const first = awakeWait(around, printer);
  const waits: Wait[] = [
    ...(first ? [first] : []),
    ...recordBlockers(awake),
    ...obstructions(printer, status),
  ];
  if (halt && isAutomatic(printer)) waits.push({ code: halt });
  return waits.filter((wait) => wait.code !== 'busy' && !isPassing(wait, status));
}

/** Whether the forecast can count on a printer. One that a person has switched off at its plug is meant to stay off. */
export const isInService = (around: WaitInput, printer: Printer): boolean =>
  (shutdownOf(printer) === null || isOnStandby(printer, around.statuses.get(printer.id))) &&
  !lastingWaits(around, printer).some((wait) => ruleOf(wait).isOpenEnded);

/** The wait that keeps an automatic printer out of the forecast although it is in service, if there is one. */
export function suspension(around: Surroundings, printer: Printer): Wait | undefined {
  if (!isAutomatic(printer)) return undefined;
  // The plate's next confirmation is a routine step, and deals with heaters and prompts too.
  const willBeConfirmed = printer.state === NEEDS_CLEARING || hasPrint(printer);
  return lastingWaits(around, printer).find(
    (wait) => ruleOf(wait).suspends && !(willBeConfirmed && needsConsent(wait)),
  );
}

/** The times of the print that is on a printer, with its ejection, or null. Unless it is `estimated`, the end is a guess. */
export function runningTimes({ shop, statuses, now }: Surroundings, printer: Printer) {
  const print = shop.prints.get(printer.print);
  const startAt = (print ?? printer.connection?.external)?.startedAt;
  if (startAt === undefined) return null;
  const status = statuses.get(printer.id);
  const isLive = status?.stale === false && (status.state === 'printing' || status.state === 'paused');
  const remaining = isLive ? status.remainingSeconds : null;
  const estimate = estimateOf(print, shop.jobs.get(print?.job));
  const plannedEnd = startAt + (estimate === null ? DEFAULT_PRINT_MS : estimate * 1_000);
  const printingMs = remaining === null ? plannedEnd - now : remaining * 1_000;
  const endAt = now + timeLeftMs(printer, print, printingMs, now);
  return { startAt, endAt, estimated: (remaining ?? estimate) !== null };
}

export function availabilityOf(around: Surroundings, printer: Printer): Availability {
  const { shop, staffed, now } = around;
  const left = ejectionsLeft(printer);
  if (!isInService(around, printer)) return { freeAt: Infinity, isUnattended: false, left };
  const running = runningTimes(around, printer);
  if (running === null) {
    const isUnattended = printer.state === 'ready' && printer.connection?.confirmation?.byEjection === true;
    return { freeAt: now, isUnattended, left: printer.state === 'ready' ? left : attended(printer, left) };
  }
  const print = shop.prints.get(printer.print);
  const ejects = isAutomatic(printer) && willEject(print) && !hasOpenAlarm(print);
  return afterPrint(staffed, { printer, left }, running.endAt, ejects);
}

/** @param mayEject whether the print clears the plate as long as the printer has cycles and plates left */
export function afterPrint(
  staffed: readonly Period[],
  { printer, left }: Readonly<{ printer: Printer; left: Availability['left'] }>,
  endAt: number,
  mayEject: boolean,
): Availability {
  const { cycles, plates } = left;
  return mayEject && Math.min(cycles, plates) > 0
    ? { freeAt: endAt + UPLOAD_MS, isUnattended: true, left: { cycles: cycles - 1, plates: plates - 1 } }
    : {
        freeAt: nextWithin(staffed, endAt + TURNAROUND_MS),
        isUnattended: false,
        left: attended(printer, left),
      };
}

/** Whoever clears the plate is expected to refill an empty stack too. */
const attended = ({ maxCycles, stackSize }: Printer, { plates }: Availability['left']) => ({
  cycles: maxCycles,
  plates: plates > 0 ? plates : (stackSize ?? Infinity),
});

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

export type AvailabilityInput = WaitInput &
  Readonly<{ shop: Pick<Shop, 'prints' | 'jobs'>; settings: Settings; staffed: readonly Period[] }>;

export type Availability = {
  /** When the printer can start a print. Infinity if it is out of service. */
  freeAt: number;
  /** Whether the printer's last print clears the plate, so that nobody has to be there at `freeAt`. */
  isUnattended: boolean;
  /** How many more prints may clear the plate from `freeAt` on. */
  remainingEjections: ReturnType<typeof ejectionsLeft>;
};

/**
 * All the waits that will remain after a printer's current print unless someone acts. `printerWait` returns
 * only the first wait, which may hide others: a manual printer can also be offline.
 */
export function lastingWaits(input: WaitInput, printer: Printer): Wait[] {
  const { statuses, halt } = input;
  const status = statuses.get(printer.id);
  const awake = isOnStandby(printer, status) ? asIfOn(printer) : printer;
  const first = awakeWait(input, printer);
  const waits: Wait[] = [
    ...(first ? [first] : []),
    ...recordBlockers(awake),
    ...obstructions(printer, status),
  ];
  if (halt && isAutomatic(printer)) waits.push({ code: halt });
  return waits.filter((wait) => wait.code !== 'busy' && !isPassing(wait, status));
}

/** Whether the forecast can count on a printer. One that a person has switched off at its plug is meant to stay off. */
export const isInService = (input: WaitInput, printer: Printer): boolean =>
  (shutdownOf(printer) === null || isOnStandby(printer, input.statuses.get(printer.id))) &&
  !lastingWaits(input, printer).some((wait) => ruleOf(wait).isOpenEnded);

/**
 * The wait that keeps an automatic printer out of the forecast although it is in service, such as a pause of
 * auto-start.
 */
export function suspendingWait(input: AvailabilityInput, printer: Printer): Wait | undefined {
  if (!isAutomatic(printer)) return undefined;
  // If a person has to confirm the plate anyway, that also settles a wait for heaters or a prompt, so those
  // do not count.
  const willBeConfirmed = printer.state === NEEDS_CLEARING || hasPrint(printer);
  return lastingWaits(input, printer).find(
    (wait) => ruleOf(wait).suspends && !(willBeConfirmed && needsConsent(wait)),
  );
}

/**
 * When a printer's running print started and will end, including its ejection. Null without a print. If
 * `estimated` is false, the print has no known duration, and the end is a guess.
 */
export function runningTimes({ shop, statuses, now }: AvailabilityInput, printer: Printer) {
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

export function availabilityOf(input: AvailabilityInput, printer: Printer): Availability {
  const { shop, staffed, now } = input;
  const remainingEjections = ejectionsLeft(printer);
  if (!isInService(input, printer)) return { freeAt: Infinity, isUnattended: false, remainingEjections };
  const running = runningTimes(input, printer);
  if (running === null) {
    const isUnattended = printer.state === 'ready' && printer.connection?.confirmation?.byEjection === true;
    return {
      freeAt: now,
      isUnattended,
      remainingEjections:
        printer.state === 'ready' ? remainingEjections : afterClearing(printer, remainingEjections),
    };
  }
  const print = shop.prints.get(printer.print);
  const ejects = isAutomatic(printer) && willEject(print) && !hasOpenAlarm(print);
  return afterPrint(staffed, { printer, remainingEjections }, running.endAt, ejects);
}

/**
 * A printer's availability after a print. If the print ends at 22:00 and ejects, the printer is free at
 * 22:01. If it does not eject, the printer is free when staff return.
 * @param mayEject whether the print clears the plate, provided that the printer has cycles and plates left
 */
export function afterPrint(
  staffed: readonly Period[],
  {
    printer,
    remainingEjections,
  }: Readonly<{ printer: Printer; remainingEjections: Availability['remainingEjections'] }>,
  endAt: number,
  mayEject: boolean,
): Availability {
  const { cycles, plates } = remainingEjections;
  return mayEject && Math.min(cycles, plates) > 0
    ? {
        freeAt: endAt + UPLOAD_MS,
        isUnattended: true,
        remainingEjections: { cycles: cycles - 1, plates: plates - 1 },
      }
    : {
        freeAt: nextWithin(staffed, endAt + TURNAROUND_MS),
        isUnattended: false,
        remainingEjections: afterClearing(printer, remainingEjections),
      };
}

/**
 * The ejections left once a person has cleared the plate. Clearing resets the cycles, and the person is
 * assumed to refill an empty stack.
 */
const afterClearing = (
  { maxCycles, stackSize }: Printer,
  { plates }: Availability['remainingEjections'],
) => ({
  cycles: maxCycles,
  plates: plates > 0 ? plates : (stackSize ?? Infinity),
});

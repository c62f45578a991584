/** Decides when a printer's power is switched. Pure. See docs/development/printing.md#smart-plugs. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { shopWait } from '#shared/dispatch/planner.ts';
import { jobBlock, printerBlock } from '#shared/domain/preflight/automatic.ts';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { mustStayOn } from '#shared/domain/machines/power.ts';
import type { Shutdown } from '#shared/domain/power/schema.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { allBlockers, preflight } from '#shared/domain/preflight/preflight.ts';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { isRunning } from '../print-loop/runs.ts';

/** The intervals and time limits of power control, in ms. */
export const POWER_TIMING = {
  /** The interval between readings of a plug. `busyPoll` replaces it while the printer is being switched on. */
  poll: 5_000,
  busyPoll: 1_000,
  /** The time allowed between proposing `switchingOff` and sending the request. */
  send: 10_000,
  /** How long a request that was not confirmed may still reach the plug. Nothing starts meanwhile. */
  lateOff: 120_000,
  /** How long a plug stays off at least, so that the printer's power supply can drain. */
  minOff: 10_000,
  /** A printer that answers this long after its plug went off is not fed by it. */
  noEffect: 30_000,
  /** How long a printer must be up before it gets a job, since it reports its slots bit by bit. */
  settle: 5_000,
  /** The wait before each firmware restart, which makes a host that stayed on find its printer again. */
  reconnect: 20_000,
  /** How long a printer may take to come up. */
  boot: 300_000,
  /** How old a reading may be to stand for the counter's last value before a reset. */
  counter: 120_000,
  /** A printer stays on for a job that may start this soon. */
  soon: 900_000,
  /** How long another load on the plug prevents switching off, since a bed's heater draws nothing between pulses. */
  load: 60_000,
} as const;

const MAX_RECONNECTS = 3;
/**
 * The limit on idle shutdowns between two prints. More would only fight a person, or a timer in the plug, that wants
 * the printer on.
 */
export const MAX_IDLE_SHUTDOWNS = 3;
/** More than a printer's electronics, lights and host draw, and less than a heated bed. */
const MAX_IDLE_WATTS = 60;

const isHeating = ({ temperatures, units }: PrinterReport) =>
  temperatures.some(({ target }) => (target ?? 0) > 0) || units.some((unit) => (unit.dryingSeconds ?? 0) > 0);

/** Whether a plug delivers more power than its idle printer can draw. It may be feeding another printer by mistake. */
export const hasOtherLoad = (report: PrinterReport, watts: number | null): boolean =>
  report.state === 'idle' && !isHeating(report) && (watts ?? 0) > MAX_IDLE_WATTS;

/**
 * Returns why a printer must not lose its power now, or null.
 * @param belowC every nozzle and the bed must be cooler
 */
export function whyNotOff(
  printer: Printer,
  report: PrinterReport,
  belowC: number,
): PrinterProblemCode | null {
  if (isRunning(report) || printer.print !== null || printer.connection?.external) return 'printing';
  if (report.state === 'busy') return 'busy';
  const heaters = report.temperatures.filter(({ heater }) => heater !== 'chamber');
  if (isHeating(report) || heaters.some(({ actual }) => actual >= belowC)) return 'hot';
  // Firmware reports 0 °C until it has measured, and less for a missing sensor.
  const nozzles = heaters.filter(({ heater }) => heater === 'nozzle');
  const isKnown = nozzles.length > 0 && nozzles.every(({ actual, target }) => actual > 0 && target !== null);
  return isKnown && ['idle', 'error'].includes(report.state) && !mustStayOn(printer) ? null : 'notKnownIdle';
}

/**
 * Whether the printer's idle time counts towards switching it off, which includes cooling down. A printer with
 * lookalikes is left on, because it could not be recognised after a restart.
 */
export const isUnused = (printer: Printer, report: PrinterReport): boolean =>
  report.state === 'idle' &&
  !isHeating(report) &&
  !mustStayOn(printer) &&
  mayWake(printer) &&
  printer.connection?.lookalikes.length === 0;

const mayWake = ({ state, fault }: Printer) => state !== 'maintenance' && fault === null;

/**
 * Whether a job would have the printer switched on again soon. Only the records count, so that a printer whose live
 * status blocks a job is not switched off and on for ever.
 * @param now epoch ms
 */
export function hasJobSoon(shop: Shop, printer: Printer, now: number): boolean {
  if (printerBlock(printer, settingsOf(shop), now) !== null) return false;
  if ((shopWait({ shop, statuses: new Map(), now })?.until ?? now) - now > POWER_TIMING.soon) return false;
  const facts = new ShopFacts(shop);
  return [...shop.jobs.values()].some(
    (job) =>
      job.completedAt === null &&
      waitingCopies(job) > 0 &&
      jobBlock(job) === null &&
      allBlockers(preflight(facts, job, printer)).length === 0,
  );
}

export const isUp = (report: PrinterReport): boolean => report.state === 'idle' || isRunning(report);

/** Whether someone else has switched the printer off. In mid-print that is a failure, and must not pass for a shutdown. */
export const isFoundOff = (printer: Printer, on: boolean | undefined, report: PrinterReport): boolean =>
  on === false && isDown(report) && !mustStayOn(printer);

const isDown = ({ state }: PrinterReport) => state === 'off' || state === 'offline' || state === 'error';

/**
 * What the owner remembers of one step of a shutdown: when it first saw the step, when the relay came on (null if it
 * has not), and how many firmware restarts it has tried. Times are uptimes in ms.
 */
export type ShutdownMemory = { readonly seenAt: number; onAt: number | null; reconnects: number };

export type ShutdownFacts = Readonly<{
  now: number;
  printer: Printer;
  shutdown: Shutdown;
  /** Whether the relay is on. Null if the plug did not answer, or is another device. */
  on: boolean | null;
  report: PrinterReport;
  /** How long the printer has been up (`upMs`), and its relay has been seen off (`offMs`). Each is 0 otherwise. */
  upMs: number;
  offMs: number;
  memory: Readonly<ShutdownMemory>;
}>;

/** `switchOn` and `reconnect` are carried out, and the others recorded. `up` and `noEffect` need a fresh status. */
export type PowerAction =
  'switchOn' | 'reconnect' | 'off' | 'leftOff' | 'foundOn' | 'up' | 'notUp' | 'noEffect' | 'stayedOn';

/** Returns the next step for a printer that is being switched, or is off. Null if there is nothing to do yet. */
export function nextPowerAction(facts: ShutdownFacts): PowerAction | null {
  const { shutdown, on, upMs, offMs } = facts;
  const ageMs = facts.now - facts.memory.seenAt;
  const isSettled = upMs >= POWER_TIMING.settle;
  switch (shutdown.phase) {
    case 'switchingOff':
      if (ageMs < POWER_TIMING.lateOff) return null;
      return (on ?? upMs > 0) ? 'stayedOn' : 'off';
    case 'off':
      if (on === true) return 'foundOn';
      if (on === null) return isSettled ? 'up' : null;
      if (Math.min(upMs, offMs) < POWER_TIMING.noEffect) return null;
      // Only a relay that PrintRaft has switched off is switched back on.
      return shutdown.by === 'plug' ? 'up' : 'noEffect';
    case 'switchingOn':
      if (isSettled && on !== false) return 'up';
      return ageMs >= POWER_TIMING.boot ? 'notUp' : nextInBoot(facts);
    case 'notUp':
      return isSettled ? 'up' : null;
  }
}

function nextInBoot({
  now,
  printer,
  shutdown,
  on,
  report,
  offMs,
  memory,
}: ShutdownFacts): PowerAction | null {
  if (on === false) {
    if (shutdown.by === 'plug') return 'leftOff';
    // The relay is switched on only once, whether a person or an overload has switched it off again.
    if (memory.onAt !== null) return now - memory.onAt >= POWER_TIMING.minOff ? 'notUp' : null;
    if (shutdown.by === 'auto' && !mayWake(printer)) return 'off';
    return offMs >= POWER_TIMING.minOff ? 'switchOn' : null;
  }
  // Whoever used the plug's button may be printing from the printer's card, and connecting resets some boards.
  if (on === null || memory.onAt === null || shutdown.by === 'plug' || printer.fault !== null) return null;
  const isDue = now - memory.onAt >= POWER_TIMING.reconnect * (memory.reconnects + 1);
  return isDown(report) && isDue && memory.reconnects < MAX_RECONNECTS ? 'reconnect' : null;
}

/** Records a printer's heaters for `shared/domain/machines/consent.ts`, closes its prompt and resets its speed. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { NO_CONSENT, unexpectedHeater } from '#shared/domain/machines/consent.ts';
import type { Connection, Consent } from '#shared/domain/printers/connection-schema.ts';
import type { Attempt } from '#shared/domain/prints/schema.ts';
import type { Driver } from '../drivers/driver.ts';
import { commit } from '../outbox/outbox.ts';
import type { LoopPorts } from './loop-ports.ts';
import { isRunning } from './runs.ts';
import { resetSpeed } from './speed.ts';
import { ignoreProblem } from '../usage/plans.ts';

/** `after` lists the due readings that this one settles. It is empty if a target has merely dropped or risen. */
type ConsentReading = Readonly<{ after: Consent['due'] } & Pick<Consent, 'targets' | 'exceededBy'>>;

/**
 * Returns the heater that someone has turned on since the plate was confirmed, until that is committed. It may be off
 * again by then.
 */
export function trackRaisedHeater(
  last: Consent['exceededBy'],
  connection: Connection,
  attempt: Attempt | null,
  report: PrinterReport,
): Consent['exceededBy'] {
  const { confirmation, consent = NO_CONSENT } = connection;
  if (confirmation === null || consent.due.length > 0 || consent.exceededBy) return undefined;
  // A print heats by itself.
  if ((attempt?.state ?? 'uploading') !== 'uploading' || isRunning(report)) return undefined;
  const raised = unexpectedHeater(connection, report.temperatures);
  return last ?? (raised && { heater: raised.heater, target: Math.ceil(raised.target ?? 1) });
}

type Seen = Readonly<{ connection: Connection; report: PrinterReport; raisedHeater: Consent['exceededBy'] }>;

/** Returns what there is to record of a report, or null. */
export function consentReading({ connection, report, raisedHeater }: Seen): ConsentReading | null {
  const { consent = NO_CONSENT } = connection;
  const { state, temperatures } = report;
  if (state === 'offline') return null;
  if (raisedHeater) return { after: [], targets: consent.targets, exceededBy: raisedHeater };
  // A printer may go on with its end code after it has reported the result.
  const isAtRest = state !== 'busy' && !isRunning(report);
  const after = consent.due.filter((event) => event === 'confirmation' || isAtRest);
  if (after.length > 0) return { after, targets: temperatures.map(({ target }) => target ?? 0) };
  // A heater that goes off and on again is no longer the one that was accepted.
  const targets = consent.targets.map((limit, index) =>
    Math.min(limit, temperatures[index]?.target ?? limit),
  );
  const hasDropped = targets.some((target, index) => target !== consent.targets[index]);
  return hasDropped && isAtRest ? { after, targets } : null;
}

/** The heaters that are on, in the form of a preheat's targets. */
const heatersOn = ({ temperatures }: PrinterReport) =>
  temperatures.flatMap(({ heater, target }) =>
    target !== null && target > 0 ? { heater, target: Math.ceil(target) } : [],
  );

type Situation = Seen & Readonly<{ printerControl: boolean; isSuperseded: boolean }>;

/** Commits the reading that is due, if any. Call it directly after a fresh report. Rejects with NotCommitted or DriverError. */
export async function recordConsent(ports: LoopPorts, situation: Situation, driver: Driver): Promise<void> {
  const { connection, report, printerControl, isSuperseded } = situation;
  const reading = consentReading(situation);
  if (reading === null) return;
  const controls = printerControl && !isSuperseded ? driver.controls : undefined;
  const isAfterPrint = reading.after.some((event) => event !== 'confirmation');
  // The reset comes before the commit, so that the next owner repeats it if this one is lost.
  if (controls && isAfterPrint) await resetSpeed(driver, report).catch(ignoreProblem);
  const leftOn = reading.after.includes('print') && controls?.['cool-down'] ? heatersOn(report) : [];
  const subject = { printer: ports.printer, generation: connection.generation };
  await commit(ports, { type: 'printer.consent', ...subject, ...reading, leftOn });
  // The commit comes first, so that one confirmation closes at most one prompt.
  const isShowing = report.state === 'busy' && report.busyWith?.kind === 'question';
  if (reading.after.includes('confirmation') && isShowing) await controls?.['close-prompt']?.();
}

/** The items for what has gone wrong at a printer: faults, pauses, lost connections and failed prints. */
import { faultDetail, type PrinterStatus, storageProblem } from '../contract/printer-status.ts';
import { runOutFeed } from '../contract/run-out.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { SETUP_PROBLEMS } from '../domain/printers/connection-schema.ts';
import { standingFault } from '../domain/machines/status.ts';
import { isUnresolved } from '../domain/prints/resolution.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { itemBase, type AttentionItem, type ItemOf } from './item.ts';
import { namedJob, type PrinterFacts, summarisePrint } from './printer-facts.ts';

/** The connection problems that do not end by themselves. Any other may only mean that the printer is switched off. */
const LASTING_PROBLEMS = new Set([...SETUP_PROBLEMS, 'duplicate', 'noDriver', 'loopbackOnly', 'redirected']);

const reportedFault = (status: PrinterStatus | undefined) =>
  status?.state === 'offline' ? undefined : status && standingFault(status);

/** Returns one item for both a printer's reported error and the hold that follows from it. */
export function faultItem({
  shop,
  printer,
  subject,
  status,
  running,
  onPlate,
}: PrinterFacts): ItemOf<'fault'> | null {
  const fault = printer.fault ?? reportedFault(status) ?? null;
  if (fault === null && status?.state !== 'error') return null;
  return {
    ...itemBase('fault', 'trouble', subject),
    action: printer.fault ? 'release' : 'openPrinter',
    fault,
    print: running ?? (onPlate?.outcome === 'failed' ? summarisePrint(shop, onPlate) : null),
  };
}

/**
 * The only item of a printer in maintenance is its fault. Repairs often cause faults, so it is just a `task`,
 * unless it is a heater fault, which can start a fire.
 */
export function maintenanceFault(facts: PrinterFacts): AttentionItem[] {
  const item = faultItem(facts);
  if (item === null) return [];
  const heater = [reportedFault(facts.status), item.fault].find((fault) => fault?.kind === 'temperature');
  return [heater ? { ...item, fault: heater } : { ...item, severity: 'task' }];
}

export function unknownOutcomeItem({ shop, printer, subject, running }: PrinterFacts): AttentionItem | null {
  const attempt = shop.prints.get(printer.print)?.attempt;
  if (attempt?.state !== 'unknown' || running === null) return null;
  const { reason } = attempt;
  return { ...itemBase('unknownOutcome', 'trouble', subject), action: 'settle', reason, print: running };
}

export function statusItem(facts: PrinterFacts, hasFault: boolean): AttentionItem | null {
  const { shop, printer, subject, status, isPrinting, running: print } = facts;
  if (status === undefined) return null;
  const { state, busyWith } = status;
  if (state === 'offline' || state === 'off') return offlineItem(facts, status);
  const faults = status.faults.filter(({ past }) => !past);
  // A printer's question is listed only during a print. At other times, whoever caused it is standing at the
  // printer.
  const isAsking = state === 'busy' && busyWith?.kind === 'question' && isPrinting;
  const runout = faults.find(({ kind }) => kind === 'runout');
  const feed = runout && (state === 'paused' || isAsking) ? runOutFeed(shop, printer, status) : null;
  // Once the spool has been replaced (`isFresh`), the item below asks only to resume the print.
  if (runout && feed && !feed.isFresh) {
    const { slot, from } = feed;
    return {
      ...itemBase('runout', 'trouble', subject),
      action: 'replaceSpool',
      fault: runout,
      print,
      slot,
      from,
    };
  }
  if (hasFault) return null;
  if (isAsking)
    return { ...itemBase('question', 'trouble', subject), action: 'openPrinter', text: busyWith.text, print };
  const [fault = null] = faults;
  if (state === 'paused')
    return { ...itemBase('paused', 'trouble', subject), action: 'resume', fault, print };
  const problem = state === 'idle' ? (status.problem ?? storageProblem(status)) : null;
  // An automatic printer's problem matters once a job waits, and the planner then reports it.
  if (problem === null || isAutomatic(printer) || !settingsOf(shop).printerControl) return null;
  // The item for the failed start already names this problem.
  if (problem.code === printer.connection?.failure?.code) return null;
  return { ...itemBase('notReady', 'notice', subject), action: 'openPrinter', problem };
}

function offlineItem(
  { subject, isPrinting, running }: PrinterFacts,
  status: PrinterStatus,
): AttentionItem | null {
  const problem =
    status.problem ?? (status.state === 'off' ? { code: 'switchedOff' as const, detail: '' } : null);
  // A status without a problem means that the connection is being opened, or is moving to another
  // workstation.
  if (problem === null) return null;
  const newAddress = status.newAddress?.url ?? null;
  const isTrouble = isPrinting || LASTING_PROBLEMS.has(problem.code);
  if (!isTrouble && newAddress === null) return null;
  return {
    ...itemBase('offline', isTrouble ? 'trouble' : 'task', subject),
    action: problem.code === 'duplicate' && !isPrinting ? 'retire' : 'reconnect',
    problem,
    newAddress,
    print: running,
  };
}

export function notStartedItem({ shop, printer, subject }: PrinterFacts): AttentionItem | null {
  const failure = printer.connection?.failure;
  if (!failure || failure.code === 'printFailed') return null;
  const { job, ...reason } = failure;
  return {
    ...itemBase('notStarted', 'trouble', subject),
    action: 'dismiss',
    reason,
    job: namedJob(shop, job),
  };
}

/** Returns an item for a failed print on the plate, or for a cancelled one whose job is still open. */
export function failedItem({ shop, subject, status, onPlate }: PrinterFacts): AttentionItem | null {
  if (onPlate === undefined || !isUnresolved(onPlate)) return null;
  const { outcome, failureReason } = onPlate;
  const job = shop.jobs.get(onPlate.job);
  if (outcome !== 'failed' && !(outcome === 'cancelled' && job?.completedAt === null)) return null;
  return {
    ...itemBase('failed', outcome === 'failed' ? 'trouble' : 'task', subject),
    action: 'reprint',
    outcome,
    reason: failureReason || faultDetail(status?.faults[0]),
    print: summarisePrint(shop, onPlate),
  };
}

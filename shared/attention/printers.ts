/** What printers need. One problem gives one item, so an item also stands for what its problem has caused. */
import { faultDetail, type PrinterStatus, storageProblem } from '../contract/printer-status.ts';
import { productName } from '../contract/refusal-messages.ts';
import { runOutFeed } from '../contract/run-out.ts';
import type { Agenda, SpoolChange } from '../dispatch/agenda.ts';
import type { Stall } from '../dispatch/stalls.ts';
import { ruleOf } from '../dispatch/waits.ts';
import { printerBlock } from '../domain/preflight/automatic.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { obstacleOf } from '../domain/ejection/rules.ts';
import { dueTasks } from '../domain/maintenance/due.ts';
import type { Print, Printer, Shop } from '../domain/model.ts';
import { asIfOn, shutdownOf } from '../domain/machines/power.ts';
import { destinationsOf } from '../domain/inventory/destinations.ts';
import { customersOf } from '../domain/orders/plate-customers.ts';
import { SETUP_PROBLEMS } from '../domain/printers/connection-schema.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { estimateOf } from '../domain/prints/duration.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { lastPrintsByPrinter } from '../domain/printers/last-prints.ts';
import { emptyToolsOf, standingFault } from '../domain/machines/status.ts';
import { reportedContent } from '../domain/machines/slot-states.ts';
import { nameOfPrint, runName } from '../domain/prints/names.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import { isUnresolved } from '../domain/prints/resolution.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { byId } from '../domain/text.ts';
import { overrunItem, reachItem } from './ejection.ts';
import {
  about,
  type AttentionItem,
  type ItemKind,
  type ItemOf,
  type Named,
  type PrintSummary,
  SHOP,
  type Subject,
} from './item.ts';
import { allowForShutdown, plugItem } from './power.ts';
import { slotQuestions } from './slots.ts';
import { oldVersionItem } from './versions.ts';

/** The connection problems that do not end by themselves. Any other may only mean that the printer is switched off. */
const LASTING_PROBLEMS = new Set([...SETUP_PROBLEMS, 'duplicate', 'noDriver', 'loopbackOnly', 'redirected']);

type Facts = Readonly<{
  shop: Shop;
  printer: Printer;
  subject: Subject;
  status: PrinterStatus | undefined;
  isPrinting: boolean;
  running: PrintSummary | null;
  /** The ended print that is still on the plate. */
  onPlate: Print | undefined;
  agenda: Agenda | null | undefined;
  now: number;
}>;

export const subjectOf = ({ id, name }: Printer): Subject => ({ type: 'printer', id, name });

export const namedJob = (shop: Shop, id: string): Named => ({
  id,
  name: viewJob(shop, shop.jobs.get(id))?.name ?? id,
});

export function summarise(shop: Shop, print: Print): PrintSummary {
  const job = shop.jobs.get(print.job);
  return { id: print.id, name: nameOfPrint(shop, print), job: print.job, customer: job?.customer ?? '' };
}

function runningOn(shop: Shop, { print, connection }: Printer): PrintSummary | null {
  const external = connection?.external;
  const record = shop.prints.get(print ?? external?.print);
  if (record) return summarise(shop, record);
  return external
    ? { id: external.print, name: runName(external.file ?? ''), job: null, customer: '' }
    : null;
}

/** @param now epoch milliseconds */
export function printerItems(
  shop: Shop,
  statuses: ReadonlyMap<string, PrinterStatus>,
  agenda: Agenda | null | undefined,
  now: number,
): AttentionItem[] {
  const lastPrints = lastPrintsByPrinter(shop.prints);
  const items: AttentionItem[] = [];
  const unreachable: Named[] = [];
  for (const printer of shop.printers.values()) {
    const { id, name, connection, state } = printer;
    const status = connection ? allowForShutdown(printer, statuses.get(id)) : undefined;
    const running = runningOn(shop, printer);
    // The status also changes in a read-only shop, where a new print is not recorded.
    const isPrinting = running !== null || status?.state === 'printing' || status?.state === 'paused';
    if (printer.retired) continue;
    const onPlate = state === NEEDS_CLEARING && !isPrinting ? lastPrints.get(id) : undefined;
    const facts = {
      shop,
      printer,
      subject: subjectOf(printer),
      status,
      isPrinting,
      running,
      onPlate,
      agenda,
      now,
    };
    if (state === 'maintenance' && !isPrinting) {
      items.push(...maintenanceFault(facts));
      continue;
    }
    const found = itemsOf(facts);
    items.push(...found);
    if (status?.state === 'offline' && status.problem && !isPrinting && !hasKind(found, 'offline', 'waiting'))
      unreachable.push({ id, name });
  }
  if (unreachable.length > 0)
    items.push({ ...about('unreachable', 'notice', SHOP), action: 'openPrinters', printers: unreachable });
  return [...items, ...usageItems(shop), ...maintenanceItems(shop, now)];
}

const hasKind = (items: readonly AttentionItem[], ...kinds: ItemKind[]) =>
  items.some(({ kind }) => kinds.includes(kind));

function itemsOf(facts: Facts): AttentionItem[] {
  const { printer, subject, isPrinting } = facts;
  const fault = faultItem(facts);
  const items = [
    fault,
    unknownItem(facts) ?? reportedItem(facts, fault !== null),
    fault ? null : overrunItem(facts),
    notStartedItem(facts),
    plugItem(printer, subject, facts.status),
  ].filter((item) => item !== null);
  if (printer.connection?.identityInDoubt)
    items.push({ ...about('identity', 'trouble', subject), action: 'recognise' });
  // Nothing starts on such a printer, so its next steps wait.
  const isDuplicate = items.some(({ action }) => action === 'retire');
  if (isDuplicate || hasKind(items, 'fault', 'identity', 'unknownOutcome')) return items;
  const plate = isPrinting
    ? (overdueItem(facts) ?? oldVersionItem(facts.shop, printer, facts.running))
    : (failedItem(facts) ?? plateItem(facts));
  // What follows a failure depends on whether it is printed again.
  const isUndecided = plate?.kind === 'failed' || hasKind(items, 'offline', 'notStarted');
  const next = isUndecided ? [] : nextItems(facts);
  const change = next.find((item) => item.kind === 'spoolChange') ?? null;
  const slots = slotsItem(facts, change, hasKind(items, 'runout'));
  const others = [...items, plate, slots, stackItem(facts), reachItem(facts)].filter((item) => item !== null);
  return [...others, ...next.filter((step) => !others.some((item) => explains(item, step)))];
}

/** Whether an item makes a printer's `waiting` item needless, because it is about the same thing. */
const explains = ({ kind, severity }: AttentionItem, next: AttentionItem) =>
  next.kind === 'waiting' && severity !== 'notice' && kind === ALSO_ASKED_BY[next.action];

const ALSO_ASKED_BY: Partial<Record<ItemOf<'waiting'>['action'], ItemKind>> = {
  clearPlate: 'failures',
  changeSpool: 'slots',
  loadFilament: NEEDS_CLEARING,
  switchOn: 'plug',
};

const reportedFault = (status: PrinterStatus | undefined) =>
  status?.state === 'offline' ? undefined : status && standingFault(status);

/** Returns one item for both a printer's reported error and the hold that follows from it. */
function faultItem({ shop, printer, subject, status, running, onPlate }: Facts): ItemOf<'fault'> | null {
  const fault = printer.fault ?? reportedFault(status) ?? null;
  if (fault === null && status?.state !== 'error') return null;
  return {
    ...about('fault', 'trouble', subject),
    action: printer.fault ? 'release' : 'openPrinter',
    fault,
    print: running ?? (onPlate?.outcome === 'failed' ? summarise(shop, onPlate) : null),
  };
}

/**
 * A printer in maintenance lists only its fault. Repairs cause faults, so only a heater's, which can start a
 * fire, is trouble.
 */
function maintenanceFault(facts: Facts): AttentionItem[] {
  const item = faultItem(facts);
  if (item === null) return [];
  const heater = [reportedFault(facts.status), item.fault].find((fault) => fault?.kind === 'temperature');
  return [heater ? { ...item, fault: heater } : { ...item, severity: 'task' }];
}

function unknownItem({ shop, printer, subject, running }: Facts): AttentionItem | null {
  const attempt = shop.prints.get(printer.print)?.attempt;
  if (attempt?.state !== 'unknown' || running === null) return null;
  const { reason } = attempt;
  return { ...about('unknownOutcome', 'trouble', subject), action: 'settle', reason, print: running };
}

function reportedItem(facts: Facts, hasFault: boolean): AttentionItem | null {
  const { shop, printer, subject, status, isPrinting, running: print } = facts;
  if (status === undefined) return null;
  const { state, busyWith } = status;
  if (state === 'offline' || state === 'off') return offlineItem(facts, status);
  const faults = status.faults.filter(({ past }) => !past);
  // Without a print, whoever raised the question is standing at the printer.
  const asks = state === 'busy' && busyWith?.kind === 'question' && isPrinting;
  const runout = faults.find(({ kind }) => kind === 'runout');
  const feed = runout && (state === 'paused' || asks) ? runOutFeed(shop, printer, status) : null;
  // Once the spool is replaced, the print only has to be resumed.
  if (runout && feed && !feed.isFresh) {
    const { slot, from } = feed;
    return {
      ...about('runout', 'trouble', subject),
      action: 'replaceSpool',
      fault: runout,
      print,
      slot,
      from,
    };
  }
  if (hasFault) return null;
  if (asks)
    return { ...about('question', 'trouble', subject), action: 'openPrinter', text: busyWith.text, print };
  const [fault = null] = faults;
  if (state === 'paused') return { ...about('paused', 'trouble', subject), action: 'resume', fault, print };
  const problem = state === 'idle' ? (status.problem ?? storageProblem(status)) : null;
  // An automatic printer's problem matters once a job waits, and the planner then reports it.
  if (problem === null || isAutomatic(printer) || !settingsOf(shop).printerControl) return null;
  // The item for the failed start already names this problem.
  if (problem.code === printer.connection?.failure?.code) return null;
  return { ...about('notReady', 'notice', subject), action: 'openPrinter', problem };
}

function offlineItem({ subject, isPrinting, running }: Facts, status: PrinterStatus): AttentionItem | null {
  const problem =
    status.problem ?? (status.state === 'off' ? { code: 'switchedOff' as const, detail: '' } : null);
  // Without a problem, the connection is only being opened or handed over.
  if (problem === null) return null;
  const newAddress = status.newAddress?.url ?? null;
  const isTrouble = isPrinting || LASTING_PROBLEMS.has(problem.code);
  if (!isTrouble && newAddress === null) return null;
  return {
    ...about('offline', isTrouble ? 'trouble' : 'task', subject),
    action: problem.code === 'duplicate' && !isPrinting ? 'retire' : 'reconnect',
    problem,
    newAddress,
    print: running,
  };
}

function notStartedItem({ shop, printer, subject }: Facts): AttentionItem | null {
  const failure = printer.connection?.failure;
  if (!failure || failure.code === 'printFailed') return null;
  const { job, ...reason } = failure;
  return { ...about('notStarted', 'trouble', subject), action: 'dismiss', reason, job: namedJob(shop, job) };
}

/** Returns an item for a print that is recorded by hand and is past its estimate, because only a person can end it. */
function overdueItem({ shop, printer, subject, status, running, now }: Facts): AttentionItem | null {
  const print = shop.prints.get(printer.print);
  if (
    running === null ||
    print?.attempt !== null ||
    status?.state === 'printing' ||
    status?.state === 'paused'
  )
    return null;
  const seconds = estimateOf(print, shop.jobs.get(print.job)) ?? Infinity;
  if (now < print.startedAt + seconds * 1_000) return null;
  return { ...about('overdue', 'task', subject), action: 'finish', print: running };
}

/** Returns an item for a failed print on the plate, or for a cancelled one whose job is still open. */
function failedItem({ shop, subject, status, onPlate }: Facts): AttentionItem | null {
  if (onPlate === undefined || !isUnresolved(onPlate)) return null;
  const { outcome, failureReason } = onPlate;
  const job = shop.jobs.get(onPlate.job);
  if (outcome !== 'failed' && !(outcome === 'cancelled' && job?.completedAt === null)) return null;
  return {
    ...about('failed', outcome === 'failed' ? 'trouble' : 'task', subject),
    action: 'reprint',
    outcome,
    reason: failureReason || faultDetail(status?.faults[0]),
    print: summarise(shop, onPlate),
  };
}

function plateItem({ shop, printer, subject, status, onPlate, agenda }: Facts): AttentionItem | null {
  const { connection, state } = printer;
  // This workstation's clock may be wrong, so a confirmation counts until the shop has voided it.
  const block = printerBlock(asIfOn(printer), settingsOf(shop));
  const isIdle = status?.state === 'idle' || shutdownOf(printer)?.by === 'auto';
  if (block?.code === 'failures' && isIdle)
    return { ...about('failures', 'trouble', subject), action: 'clearPlate', count: block.count };
  const unconfirmed = block?.code === 'unconfirmed' && isIdle ? block.reason : null;
  if (state !== NEEDS_CLEARING && unconfirmed === null) return null;
  const next = agenda?.next.get(printer.id)?.job;
  const waiting = shop.jobs.get(next ?? agenda?.stalls.get(printer.id)?.job);
  const isNeeded = (tool: number) =>
    printer.slots === 1 || waiting?.materials.some((material) => material.tool === tool);
  return {
    ...about(NEEDS_CLEARING, 'task', subject),
    action: 'clearPlate',
    print: onPlate ? summarise(shop, onPlate) : null,
    customers: onPlate ? customersOf(shop, onPlate) : [],
    destinations: onPlate ? destinationsOf(shop, onPlate) : null,
    after: (connection ? connection.lastPrint : onPlate?.id) ?? null,
    unconfirmed,
    stopped: onPlate?.outcome === 'failed' || onPlate?.outcome === 'cancelled' ? onPlate.outcome : null,
    substitute: onPlate?.outcome === 'done' && onPlate.substitute,
    obstacle: onPlate && (printer.selfClearing || onPlate.stoppedAtEnd) ? obstacleOf(onPlate) : null,
    reason: onPlate?.outcome === 'done' ? onPlate.failureReason : '',
    noFilament: emptyToolsOf(status).some(isNeeded),
    spoolFirst: agenda?.spoolChanges.some((change) => change.printer === printer.id) ?? false,
    next: next === undefined ? null : namedJob(shop, next),
  };
}

const LOW_STACK = 2;

function stackItem({ printer, subject }: Facts): AttentionItem | null {
  const { selfClearing, connection, stackSize, platesLeft } = printer;
  if (!selfClearing || connection === null || stackSize === null) return null;
  if (platesLeft > Math.min(LOW_STACK, stackSize / 4)) return null;
  return { ...about('stack', platesLeft === 0 ? 'task' : 'notice', subject), action: 'refill', platesLeft };
}

/** Returns everything that a printer's next start lacks, apart from a clear plate. */
function nextItems(facts: Facts): AttentionItem[] {
  const { shop, printer, agenda, isPrinting } = facts;
  const stall = agenda?.stalls.get(printer.id);
  const remaining = stall?.afterwards && waitingItem(facts, { ...stall, wait: stall.afterwards });
  const later = remaining ? [{ ...remaining, id: `${remaining.id}/later`, later: true as const }] : [];
  if (isPrinting) return later;
  const change = agenda?.spoolChanges.find((candidate) => candidate.printer === printer.id);
  const waiting = stall && waitingItem(facts, stall);
  // A wait for filament is the spool change itself.
  const isOwn = stall?.wait.code !== 'needsSpool' && stall?.wait.code !== 'stock';
  const steps = [
    change && spoolChangeItem(shop, printer, change),
    (isOwn || !change) && waiting,
    !change && !stall && startItem(facts),
  ];
  return [...steps.flatMap((step) => step || []), ...later];
}

/** The plan may lag behind the records, so a start that has since happened is left out. */
function startItem({ shop, printer, subject, status, agenda }: Facts): AttentionItem | null {
  const start = agenda?.byHand.find((candidate) => candidate.printer === printer.id);
  if (start === undefined || printer.state !== 'ready' || status?.state === 'busy') return null;
  return { ...about('start', 'task', subject), action: 'start', job: namedJob(shop, start.job) };
}

function waitingItem(
  { shop, subject, status }: Facts,
  { job, wait, isBrief }: Stall,
): ItemOf<'waiting'> | null {
  const { action } = ruleOf(wait);
  if (isBrief || action === null || action === 'listed') return null;
  return {
    ...about('waiting', 'task', subject),
    action,
    job: namedJob(shop, job),
    wait,
    busyWith: wait.code === 'inUse' || wait.code === 'prompt' ? (status?.busyWith ?? null) : null,
    problem: wait.code === 'offline' || wait.code === 'notReady' ? (status?.problem ?? null) : null,
  };
}

function spoolChangeItem(shop: Shop, printer: Printer, change: SpoolChange): AttentionItem {
  const { otherColour, jobs, workMs } = change;
  const loads = change.loads.map((load) => {
    const filament = shop.filaments.get(shop.spools.get(load.spool)?.filament);
    return { ...load, name: filament ? productName(filament) : load.spool };
  });
  return {
    ...about('spoolChange', 'task', subjectOf(printer)),
    action: loads.every(({ link }) => link) ? 'linkSpool' : 'changeSpool',
    job: namedJob(shop, change.job),
    loads,
    otherColour,
    jobs,
    workMs,
  };
}

function slotsItem(
  { shop, printer, subject }: Facts,
  change: Readonly<{ loads: readonly { slot: number }[] }> | null,
  hasRunOut: boolean,
): AttentionItem | null {
  // Replacing the spool settles its slot.
  if (hasRunOut) return null;
  const changing = change?.loads.map(({ slot }) => slot) ?? [];
  const slots = slotQuestions(shop, printer.id)
    .filter(({ slot }) => !changing.includes(slot))
    .map(({ slot, label, reason, recorded, tray }) => {
      const reported = reportedContent(tray);
      return {
        slot,
        label,
        reason,
        recorded: recorded && { material: recorded.material, colour: recorded.colour },
        reported: reported && { material: reported.material, colour: reported.colour },
      };
    })
    .sort((a, b) => Number(a.reason === 'unlinked') - Number(b.reason === 'unlinked'));
  if (slots.length === 0) return null;
  const severity = slots.every(({ reason }) => reason === 'unlinked') ? 'notice' : 'task';
  return { ...about('slots', severity, subject), action: 'linkSpool', slots };
}

/** Returns one item per printer with prints to check. It names a print whose outcome nobody knows, or else the newest. */
function usageItems(shop: Shop): AttentionItem[] {
  const toCheck = [...shop.prints.values()].filter((print) => usageQuestions(print).length > 0);
  const open = Map.groupBy(toCheck, ({ printer }) => printer);
  return [...open].flatMap(([id, prints]) => {
    const isUnknown = ({ outcome }: Print) => Number(outcome === 'unknown');
    const [first] = prints.toSorted((a, b) => isUnknown(b) - isUnknown(a) || byId(b.id, a.id));
    const printer = shop.printers.get(id);
    const question = first && usageQuestions(first).at(-1);
    if (!printer || !first || !question) return [];
    return {
      ...about('usage', question === 'outcome' ? 'task' : 'notice', subjectOf(printer)),
      action: 'checkPrint',
      print: summarise(shop, first),
      question,
      count: prints.length,
    };
  });
}

function maintenanceItems(shop: Shop, now: number): AttentionItem[] {
  return dueTasks(shop, now).flatMap(({ id, name, printer: printerId }) => {
    const printer = shop.printers.get(printerId);
    if (printer === undefined) return [];
    return {
      ...about('maintenance', 'notice', subjectOf(printer)),
      id: `maintenance/${id}`,
      action: 'completeTask',
      task: { id, name },
    };
  });
}

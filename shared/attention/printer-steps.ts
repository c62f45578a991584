/** The items for the routine steps between two prints: clear the plate, change the spool, start the next job. */
import { productName } from '../contract/refusal-messages.ts';
import type { SpoolChange } from '../dispatch/agenda.ts';
import type { Stall } from '../dispatch/stalls.ts';
import { ruleOf } from '../dispatch/waits.ts';
import { printerBlock } from '../domain/preflight/automatic.ts';
import { obstacleOf } from '../domain/ejection/rules.ts';
import type { Printer, Shop } from '../domain/model.ts';
import { asIfOn, shutdownOf } from '../domain/machines/power.ts';
import { destinationsOf } from '../domain/inventory/destinations.ts';
import { customersOf } from '../domain/orders/plate-customers.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { estimateOf } from '../domain/prints/duration.ts';
import { emptyToolsOf } from '../domain/machines/status.ts';
import { reportedContent } from '../domain/machines/slot-states.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { itemBase, type AttentionItem, type ItemOf } from './item.ts';
import { slotQuestions } from './slots.ts';
import { namedJob, type PrinterFacts, subjectOf, summarisePrint } from './printer-facts.ts';

/** Returns an item for a print that is recorded by hand and is past its estimate, because only a person can end it. */
export function overdueItem({
  shop,
  printer,
  subject,
  status,
  running,
  now,
}: PrinterFacts): AttentionItem | null {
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
  return { ...itemBase('overdue', 'task', subject), action: 'finish', print: running };
}

export function plateItem({
  shop,
  printer,
  subject,
  status,
  onPlate,
  agenda,
}: PrinterFacts): AttentionItem | null {
  const { connection, state } = printer;
  // No `now` is passed, because this workstation's clock may be wrong. So a plate's confirmation never
  // expires here, and counts until the records mark it as void.
  const block = printerBlock(asIfOn(printer), settingsOf(shop));
  const isIdle = status?.state === 'idle' || shutdownOf(printer)?.by === 'auto';
  if (block?.code === 'failures' && isIdle)
    return { ...itemBase('failures', 'trouble', subject), action: 'clearPlate', count: block.count };
  const unconfirmed = block?.code === 'unconfirmed' && isIdle ? block.reason : null;
  if (state !== NEEDS_CLEARING && unconfirmed === null) return null;
  const next = agenda?.next.get(printer.id)?.job;
  const nextJob = shop.jobs.get(next ?? agenda?.stalls.get(printer.id)?.job);
  const isToolNeeded = (tool: number) =>
    printer.slots === 1 || nextJob?.materials.some((material) => material.tool === tool);
  return {
    ...itemBase(NEEDS_CLEARING, 'task', subject),
    action: 'clearPlate',
    print: onPlate ? summarisePrint(shop, onPlate) : null,
    customers: onPlate ? customersOf(shop, onPlate) : [],
    destinations: onPlate ? destinationsOf(shop, onPlate) : null,
    after: (connection ? connection.lastPrint : onPlate?.id) ?? null,
    unconfirmed,
    stopped: onPlate?.outcome === 'failed' || onPlate?.outcome === 'cancelled' ? onPlate.outcome : null,
    substitute: onPlate?.outcome === 'done' && onPlate.substitute,
    obstacle: onPlate && (printer.selfClearing || onPlate.stoppedAtEnd) ? obstacleOf(onPlate) : null,
    reason: onPlate?.outcome === 'done' ? onPlate.failureReason : '',
    noFilament: emptyToolsOf(status).some(isToolNeeded),
    spoolFirst: agenda?.spoolChanges.some((change) => change.printer === printer.id) ?? false,
    next: next === undefined ? null : namedJob(shop, next),
  };
}

/** A stack is low with this many plates left, or a quarter of its size if that is less: 2 of 10, or 1 of 4. */
const LOW_STACK = 2;

export function stackItem({ printer, subject }: PrinterFacts): AttentionItem | null {
  const { selfClearing, connection, stackSize, platesLeft } = printer;
  if (!selfClearing || connection === null || stackSize === null) return null;
  if (platesLeft > Math.min(LOW_STACK, stackSize / 4)) return null;
  return {
    ...itemBase('stack', platesLeft === 0 ? 'task' : 'notice', subject),
    action: 'refill',
    platesLeft,
  };
}

/** Returns an item for each thing that a printer's next start needs, apart from a clear plate. */
export function nextStepItems(facts: PrinterFacts): AttentionItem[] {
  const { shop, printer, agenda, isPrinting } = facts;
  const stall = agenda?.stalls.get(printer.id);
  const laterItem = stall?.laterWait && waitingItem(facts, { ...stall, wait: stall.laterWait });
  const later = laterItem ? [{ ...laterItem, id: `${laterItem.id}/later`, later: true as const }] : [];
  if (isPrinting) return later;
  const change = agenda?.spoolChanges.find((candidate) => candidate.printer === printer.id);
  const waiting = stall && waitingItem(facts, stall);
  // A wait for filament needs no item if there is one for the spool change that ends the wait.
  const waitsForSomethingElse = stall?.wait.code !== 'needsSpool' && stall?.wait.code !== 'stock';
  const steps = [
    change && spoolChangeItem(shop, printer, change),
    (waitsForSomethingElse || !change) && waiting,
    !change && !stall && startItem(facts),
  ];
  return [...steps.flatMap((step) => step || []), ...later];
}

/** The plan may lag behind the records, so a start that has since happened is left out. */
function startItem({ shop, printer, subject, status, agenda }: PrinterFacts): AttentionItem | null {
  const start = agenda?.byHand.find((candidate) => candidate.printer === printer.id);
  if (start === undefined || printer.state !== 'ready' || status?.state === 'busy') return null;
  return { ...itemBase('start', 'task', subject), action: 'start', job: namedJob(shop, start.job) };
}

function waitingItem(
  { shop, subject, status }: PrinterFacts,
  { job, wait, isBrief }: Stall,
): ItemOf<'waiting'> | null {
  const { action } = ruleOf(wait);
  if (isBrief || action === null || action === 'listed') return null;
  return {
    ...itemBase('waiting', 'task', subject),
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
    ...itemBase('spoolChange', 'task', subjectOf(printer)),
    action: loads.every(({ link }) => link) ? 'linkSpool' : 'changeSpool',
    job: namedJob(shop, change.job),
    loads,
    otherColour,
    jobs,
    workMs,
  };
}

export function slotsItem(
  { shop, printer, subject }: PrinterFacts,
  change: Readonly<{ loads: readonly { slot: number }[] }> | null,
  hasRunOut: boolean,
): AttentionItem | null {
  // The `runout` item already asks for a new spool, which also answers what the slot holds.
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
  return { ...itemBase('slots', severity, subject), action: 'linkSpool', slots };
}

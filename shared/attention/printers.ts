/** Chooses each printer's items. One problem gives one item: a printer with a fault is not also asked to clear its plate. */
import type { PrinterStatus } from '../contract/printer-status.ts';
import type { Agenda } from '../dispatch/agenda.ts';
import { dueTasks } from '../domain/maintenance/due.ts';
import type { Print, Shop } from '../domain/model.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { lastPrintsByPrinter } from '../domain/printers/last-prints.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import { byId } from '../domain/text.ts';
import { finishedAlarmItems, finishedWithAlarms, unwatchedItems, withRunningAlarm } from './detection.ts';
import { overrunItem, reachItem } from './ejection.ts';
import { itemBase, type AttentionItem, type ItemKind, type ItemOf, type Named, SHOP } from './item.ts';
import { allowForShutdown, plugItem } from './power.ts';
import { oldVersionItem } from './versions.ts';
import { type PrinterFacts, runningOn, subjectOf, summarisePrint } from './printer-facts.ts';
import { nextStepItems, overdueItem, plateItem, slotsItem, stackItem } from './printer-steps.ts';
import {
  failedItem,
  faultItem,
  maintenanceFault,
  notStartedItem,
  statusItem,
  unknownOutcomeItem,
} from './printer-trouble.ts';

/**
 * Returns the items about all printers.
 * @param now epoch milliseconds
 */
export function printerItems(
  shop: Shop,
  statuses: ReadonlyMap<string, PrinterStatus>,
  agenda: Agenda | null | undefined,
  now: number,
): AttentionItem[] {
  const lastPrints = lastPrintsByPrinter(shop.prints);
  const alarmed = finishedWithAlarms(shop);
  const items: AttentionItem[] = [];
  const unreachable: Named[] = [];
  for (const printer of shop.printers.values()) {
    const { id, name, connection, state } = printer;
    const status = connection ? allowForShutdown(printer, statuses.get(id)) : undefined;
    const running = runningOn(shop, printer);
    // The status is checked too, because a read-only shop cannot record a new print.
    const isPrinting = running !== null || status?.state === 'printing' || status?.state === 'paused';
    const onPlate =
      state === NEEDS_CLEARING && !isPrinting && !printer.retired ? lastPrints.get(id) : undefined;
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
    items.push(...finishedAlarmItems(facts, alarmed.get(id)));
    if (printer.retired) continue;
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
    items.push({ ...itemBase('unreachable', 'notice', SHOP), action: 'openPrinters', printers: unreachable });
  return [...items, ...unwatchedItems(shop, statuses), ...usageItems(shop), ...maintenanceItems(shop, now)];
}

const hasKind = (items: readonly AttentionItem[], ...kinds: ItemKind[]) =>
  items.some(({ kind }) => kinds.includes(kind));

function itemsOf(facts: PrinterFacts): AttentionItem[] {
  const { printer, subject, isPrinting } = facts;
  const fault = faultItem(facts);
  const items = [
    fault,
    ...withRunningAlarm(facts, unknownOutcomeItem(facts) ?? statusItem(facts, fault !== null)),
    fault ? null : overrunItem(facts),
    notStartedItem(facts),
    plugItem(printer, subject, facts.status),
  ].filter((item) => item !== null);
  if (printer.connection?.mapRefused)
    items.push({ ...itemBase('toolMap', 'task', subject), action: 'dismiss' });
  if (printer.connection?.identityInDoubt)
    items.push({ ...itemBase('identity', 'trouble', subject), action: 'recognise' });
  // A printer with one of these problems cannot start anything, so its next steps are not listed yet.
  const isDuplicate = items.some(({ action }) => action === 'retire');
  if (isDuplicate || hasKind(items, 'fault', 'identity', 'unknownOutcome')) return items;
  const plate = isPrinting
    ? (overdueItem(facts) ?? oldVersionItem(facts.shop, printer, facts.running))
    : (failedItem(facts) ?? plateItem(facts));
  // The next steps depend on whether a failed print is retried, so they wait for that answer.
  const isUndecided = plate?.kind === 'failed' || hasKind(items, 'offline', 'notStarted');
  const next = isUndecided ? [] : nextStepItems(facts);
  const change = next.find((item) => item.kind === 'spoolChange') ?? null;
  const slots = slotsItem(facts, change, hasKind(items, 'runout'));
  const others = [...items, plate, slots, stackItem(facts), reachItem(facts)].filter((item) => item !== null);
  return [...others, ...next.filter((step) => !others.some((item) => coversWait(item, step)))];
}

/** Whether an item is about the same thing as the printer's `waiting` item, which is then left out. */
const coversWait = ({ kind, severity }: AttentionItem, next: AttentionItem) =>
  next.kind === 'waiting' && severity !== 'notice' && kind === COVERED_BY[next.action];

const COVERED_BY: Partial<Record<ItemOf<'waiting'>['action'], ItemKind>> = {
  clearPlate: 'failures',
  changeSpool: 'slots',
  loadFilament: NEEDS_CLEARING,
  switchOn: 'plug',
};

/** Returns one item per printer with prints to check. It names a print whose outcome nobody knows, or else the newest. */
function usageItems(shop: Shop): AttentionItem[] {
  const toCheck = [...shop.prints.values()].filter((print) => usageQuestions(print).length > 0);
  const byPrinter = Map.groupBy(toCheck, ({ printer }) => printer);
  return [...byPrinter].flatMap(([id, prints]) => {
    const isUnknown = ({ outcome }: Print) => Number(outcome === 'unknown');
    const [first] = prints.toSorted((a, b) => isUnknown(b) - isUnknown(a) || byId(b.id, a.id));
    const printer = shop.printers.get(id);
    const question = first && usageQuestions(first).at(-1);
    if (!printer || !first || !question) return [];
    return {
      ...itemBase('usage', question === 'outcome' ? 'task' : 'notice', subjectOf(printer)),
      action: 'checkPrint',
      print: summarisePrint(shop, first),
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
      ...itemBase('maintenance', 'notice', subjectOf(printer)),
      id: `maintenance/${id}`,
      action: 'completeTask',
      task: { id, name },
    };
  });
}

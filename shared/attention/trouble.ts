/**
 * Finds the ongoing problems that people are alerted to, through a channel's alarms or a desktop
 * notification.
 */
import { dispatchHalt } from '../contract/health-messages.ts';
import { faultDetail } from '../contract/printer-status.ts';
import { hasPrint } from '../dispatch/waits.ts';
import { waitingCopies } from '../domain/jobs/schema.ts';
import type { Printer } from '../domain/model.ts';
import { MINUTE_MS } from '../lib/time.ts';
import type { AttentionItem, ItemKind } from './item.ts';
import { type AttentionInput, attentionItems } from './items.ts';
import { summarisePrint } from './printer-facts.ts';

/** How long an outage must last before anyone is told of it. */
export const OUTAGE_GRACE_MS: Readonly<Partial<Record<ItemKind, number>>> = {
  // Wi-Fi often drops for a moment, and the print carries on.
  offline: 30_000,
  // A workstation that is only restarting is back within this time.
  workstationDown: 20_000,
};

/**
 * Two problems raise an alarm although they stop no work, since nobody might notice them otherwise: a
 * non-voting workstation that is down, and a failure detector that does not answer.
 */
const mayGoUnnoticed = (item: AttentionItem) =>
  item.kind === 'workstationDown' || (item.kind === 'unwatched' && item.reason === 'detector');

/** Returns the items that are `trouble` or may go unnoticed, worst first, and then the unrecorded failures. */
export function findTrouble(input: AttentionInput): AttentionItem[] {
  const items = attentionItems(input);
  const faulty = new Set(items.flatMap(({ kind, subject }) => (kind === 'fault' ? subject.id : [])));
  return [
    ...items.filter((item) => item.severity === 'trouble' || mayGoUnnoticed(item)),
    // If a fault ended the print, the fault's item is enough.
    ...unrecordedFailures(input).filter(({ subject }) => !faulty.has(subject.id)),
  ];
}

/**
 * A self-clearing printer that stands still although a job waits for it. `items` explain why, and `item` is
 * the most urgent of them. `id` stays the same until the printer has printed again, even if the reason
 * changes.
 */
export type Stop = Readonly<{ id: string; item: AttentionItem; items: readonly AttentionItem[] }>;

/**
 * If a printer stands still again within this time, with no print in between, that counts as the same stop.
 */
export const STOP_MEMORY_MS = 10 * MINUTE_MS;

const mayBeStopped = (printer: Printer) => printer.selfClearing && printer.autoDispatch && !hasPrint(printer);

/**
 * Whether there could be any stop. Finding stops needs a plan, which is expensive, so this is checked first.
 * It is false if the whole shop is halted, which has an alarm of its own.
 */
export const mayHaveStops = ({ shop, health }: AttentionInput): boolean =>
  health?.mode !== 'readOnly' &&
  dispatchHalt(health) === null &&
  [...shop.printers.values()].some(mayBeStopped) &&
  [...shop.jobs.values()].some((job) => job.completedAt === null && waitingCopies(job) > 0);

/** Finds the stops. There are none unless the input's plan has an agenda. */
export function findStops(input: AttentionInput): Stop[] {
  const stalled = [...input.shop.printers.values()].filter(
    (printer) => mayBeStopped(printer) && input.plan?.agenda?.stalls.get(printer.id)?.isBrief === false,
  );
  const all = stalled.length > 0 ? attentionItems(input) : [];
  return stalled.flatMap(({ id, connection }) => {
    const items = all.filter(
      ({ subject, severity }) => severity !== 'notice' && subject.type === 'printer' && subject.id === id,
    );
    const [item] = items;
    return item ? { id: `${id}/${connection?.lastPrint ?? ''}`, item, items } : [];
  });
}

/**
 * Whether an item's print is still `running` in the records, and the shop is writable, so that its end is
 * about to be recorded.
 */
export function awaitsRecord(item: AttentionItem, { shop, health }: AttentionInput): boolean {
  const print = 'print' in item ? shop.prints.get(item.print?.id) : undefined;
  return print?.outcome === 'running' && health?.mode !== 'readOnly';
}

/**
 * Returns an item for each print that its printer reports as failed but that is still running in the records,
 * as happens in a read-only shop.
 */
export function unrecordedFailures({ shop, statuses }: AttentionInput): AttentionItem[] {
  const { printers, prints } = shop;
  return [...printers.values()].flatMap(({ id, name, connection, print: printId }): AttentionItem[] => {
    const status = statuses.get(id);
    const print = prints.get(printId ?? connection?.external?.print);
    if (status?.outcome !== 'failed' || status.stale || print?.outcome !== 'running') return [];
    // Until a print starts, the status describes the previous one.
    if (print.attempt !== null && print.attempt.state !== 'printing') return [];
    return [
      {
        id: `failed/${id}`,
        kind: 'failed',
        severity: 'trouble',
        action: 'reprint',
        outcome: 'failed',
        subject: { type: 'printer', id, name },
        reason: faultDetail(status.faults[0]),
        print: summarisePrint(shop, print),
      },
    ];
  });
}

/** Detects the lasting conditions that people are told of, by a channel's alarms or by the desktop's notifications. */
import { faultDetail } from '../contract/printer-status.ts';
import { printName } from '../domain/prints/names.ts';
import type { AttentionItem, ItemKind } from './item.ts';
import { type AttentionInput, attentionItems } from './items.ts';

/** How long an outage must last before anyone is told of it. */
export const OUTAGE_GRACE_MS: Readonly<Partial<Record<ItemKind, number>>> = {
  // Wi-Fi often drops for a moment, and the print carries on.
  offline: 30_000,
  // A workstation that is only restarting is back sooner.
  workstationDown: 20_000,
};

/** Returns the items that are `trouble` and the unreachable workstations, worst first, and then the unrecorded failures. */
export function findTrouble(input: AttentionInput): AttentionItem[] {
  const items = attentionItems(input);
  const faulty = new Set(items.flatMap(({ kind, subject }) => (kind === 'fault' ? subject.id : [])));
  return [
    // A dead spare workstation is only a task, but nobody may have noticed it.
    ...items.filter(({ kind, severity }) => severity === 'trouble' || kind === 'workstationDown'),
    // A fault's item also stands for the print that the fault has ended.
    ...unrecordedFailures(input).filter(({ subject }) => !faulty.has(subject.id)),
  ];
}

/** Whether an item's print is still running in a shop that is able to record its end. */
export function awaitsRecord(item: AttentionItem, { shop, health }: AttentionInput): boolean {
  const print = 'print' in item ? shop.prints.get(item.print?.id ?? '') : undefined;
  return print?.outcome === 'running' && health?.mode !== 'readOnly';
}

/** Returns the prints that have failed on their printer but are still running in the records, as without a majority. */
export function unrecordedFailures({ shop, statuses }: AttentionInput): AttentionItem[] {
  const { printers, prints, jobs } = shop;
  return [...printers.values()].flatMap(({ id, name, connection, print: printId }): AttentionItem[] => {
    const status = statuses.get(id);
    const print = prints.get(printId ?? connection?.external?.print ?? '');
    if (status?.outcome !== 'failed' || status.stale || print?.outcome !== 'running') return [];
    // Until a print starts, the status describes the previous one.
    if (print.attempt !== null && print.attempt.state !== 'printing') return [];
    const job = jobs.get(print.job ?? '');
    return [
      {
        id: `failed/${id}`,
        kind: 'failed',
        severity: 'trouble',
        action: 'reprint',
        outcome: 'failed',
        subject: { type: 'printer', id, name },
        reason: faultDetail(status.faults[0]),
        print: { id: print.id, name: printName(print, job), job: print.job, customer: job?.customer ?? '' },
      },
    ];
  });
}

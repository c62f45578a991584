/** Notes when the parts of a print for an order or for stock have left its printer. */
import { isOwned } from '../jobs/schema.ts';
import type { Print, Printer, Shop } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { ON_PRINTERS } from '../state/keys.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import { byId, type Id } from '../text.ts';
import { hasOpenAlarm } from './alarm-schema.ts';
import { storePrint } from './assignment.ts';
import { isUndoneStart } from './lookup.ts';

const awaitsClearing = (printer: Printer | undefined) =>
  printer?.state === NEEDS_CLEARING &&
  !printer.retired &&
  printer.print === null &&
  !printer.connection?.external;

const inStartOrder = (a: Print, b: Print) => a.startedAt - b.startedAt || byId(a.id, b.id);

/** The print that is waiting to be cleared on each printer, whether or not it is for an order. */
export function printsOnPlates({ printers, prints }: Pick<Shop, 'printers' | 'prints'>): Print[] {
  const last = new Map<Id, Print>();
  for (const print of prints.values()) {
    if (!awaitsClearing(printers.get(print.printer)) || isUndoneStart(print)) continue;
    const other = last.get(print.printer);
    if (other === undefined || inStartOrder(print, other) > 0) last.set(print.printer, print);
  }
  return [...last.values()];
}

/** Whether the printer waits to have this print cleared. */
function isOnPlate(draft: Draft, print: Print): boolean {
  if (!awaitsClearing(draft.get('printers', print.printer)) || !draft.get('prints', print.id)) return false;
  const follows = (other: Print) => other.printer === print.printer && inStartOrder(other, print) > 0;
  return !draft.all('prints').some((other) => follows(other) && !isUndoneStart(other));
}

/**
 * Whether a finished print has an unanswered alarm. It may have failed, so its parts do not count until a
 * person has looked, even if they have left the plate. Pass only a live print, since Today cannot ask about
 * an archived one.
 */
const awaitsVerdict = (print: Print | undefined) => print?.outcome === 'done' && hasOpenAlarm(print);

/**
 * Sets a print's `collectedAt` once its printer no longer waits to be cleared of it, for whatever reason.
 * Only an undo puts a print back on its plate.
 */
export function collectPrints(draft: Draft, isUndo: boolean): void {
  const printers = new Set<Id>();
  const prints = new Set<Id>();
  for (const { table, id, before } of draft.touched()) {
    if (table === 'prints') prints.add(id);
    if (table !== 'printers') continue;
    printers.add(id);
    if (isUndo && !awaitsClearing(before) && awaitsClearing(draft.get(table, id)))
      for (const print of draft.all('prints'))
        if (print.printer === id && print.collectedAt !== null && isOnPlate(draft, print))
          draft.put('prints', { ...print, collectedAt: null });
  }
  // A print that was started outside PrintRaft can follow another without changing the printer's record.
  for (const id of prints) printers.add(draft.get('prints', id)?.printer ?? '');
  if (printers.size === 0) return;
  for (const { id, printer } of draft.find('prints', ON_PRINTERS)) if (printers.has(printer)) prints.add(id);
  for (const id of prints) {
    const print = draft.getLiveOrArchived('prints', id);
    const job = draft.getLiveOrArchived('jobs', print?.job);
    if (print === undefined) continue;
    const isCollectable = print.outcome !== 'running' && job !== undefined && isOwned(job);
    const collectedAt =
      isCollectable && !awaitsVerdict(draft.get('prints', id))
        ? (print.collectedAt ?? (isOnPlate(draft, print) ? null : draft.at))
        : null;
    if (collectedAt !== print.collectedAt) storePrint(draft, { ...print, collectedAt });
  }
}

/** Which spools feed a planned print, and what a person has to load for it. */
import { isAllowed } from '../domain/preflight/filament.ts';
import { mayAlreadyHold } from '../domain/preflight/options.ts';
import { canFeed } from '../domain/preflight/requirements.ts';
import type { Id } from '../domain/text.ts';
import { sumBy } from '../lib/arrays.ts';
import type { Fit, Need, PrinterState, SpoolState } from './model.ts';

/**
 * A spool to put into a slot. Slots count from 1. With `link`, the slot reports such filament, so the spool
 * may be there already.
 */
export type Load = Readonly<{ spool: Id; slot: number; replaces: Id | null; link?: true }>;

/** The spool that meets one of a print's needs. */
export type Supply = Readonly<{ need: Need; spool: SpoolState; isLoaded: boolean }>;

/** A possible print: a printer, a job, their spools, and the points that the pairing scores. */
export type Match = Readonly<{
  printer: PrinterState;
  fit: Fit;
  supplies: readonly Supply[];
  score: number;
}>;

export const isUsable = (
  { printer }: PrinterState,
  spool: SpoolState,
  taken: readonly Pick<Supply, 'spool'>[],
) =>
  !taken.some((supply) => supply.spool === spool) &&
  (spool.filament.material === '' || isAllowed(printer, spool.filament));

/** The spools in the slots that can feed a need. */
export const spoolsFeeding = ({ slots }: PrinterState, need: Need) =>
  need.slots === null ? slots : need.slots.map((slot) => slots[slot - 1]);

/**
 * The index of a slot that may hold the spool without being linked to it. It is -1 if there is none, or if the spool is
 * known to be in a printer.
 */
export const reportedSlot = ({ initialSlots, slots }: PrinterState, need: Need, spool: SpoolState) =>
  spool.holder !== null
    ? -1
    : initialSlots.findIndex(
        (slot, index) =>
          !slots[index] && canFeed(need, slot) && mayAlreadyHold(slot, spool.filament, spool.tag),
      );

/** Whether the printer reports filament in a slot whose spool is not known. */
export const hasUnlinkedSlot = ({ initialSlots, slots }: PrinterState): boolean =>
  initialSlots.some(({ content }, index) => content !== null && !slots[index]);

/** A spool in the printer that can meet a need, preferably in the wanted colour. */
export function loadedSpool(printer: PrinterState, need: Need, taken: readonly Pick<Supply, 'spool'>[]) {
  const { suitableSpools, mg } = need;
  const slots = spoolsFeeding(printer, need);
  let found: SpoolState | undefined;
  for (const spool of slots) {
    if (spool === undefined || !suitableSpools.has(spool) || !isUsable(printer, spool, taken)) continue;
    // A printer switches between spools of the same filament by itself, so two with 100 g each cover a print of 150 g.
    const leftMg = sumBy(slots, (loaded) => (loaded?.filament === spool.filament ? loaded.leftMg : 0));
    if (leftMg < mg) continue;
    if (suitableSpools.get(spool)) return spool;
    found ??= spool;
  }
  return found;
}

/** Whether a printer has enough of each filament for one copy. */
export function hasFilament(printer: PrinterState, { needs }: Pick<Fit, 'needs'>): boolean {
  const taken: Pick<Supply, 'spool'>[] = [];
  for (const need of needs) {
    const spool = loadedSpool(printer, need, taken);
    if (spool === undefined) return false;
    taken.push({ spool });
  }
  return true;
}

/** How much waiting work a spool could feed on this printer. If 10 h of work need 500 g, a spool with 250 g feeds 5 h. */
export function demandMs({ printer, group }: PrinterState, spool: SpoolState): number {
  if (printer.state === 'maintenance') return 0;
  let total = 0;
  for (const [suitableSpools, { ms, mg }] of group.demand)
    if (suitableSpools.has(spool)) total += mg > spool.leftMg ? (ms * spool.leftMg) / mg : ms;
  return total;
}

/**
 * Puts a spool into a slot of the model: one that already reports its filament, or an empty one, or else the one whose
 * spool has the least waiting work. Preflight cannot choose here, since it knows neither the booked changes nor the
 * waiting work.
 */
export function loadSpool({ printer, supplies }: Match, { need, spool }: Supply): Load {
  const slotCosts = printer.initialSlots.map((slot, index) => {
    const loaded = printer.slots[index];
    const { content, tray } = slot;
    if (!canFeed(need, slot)) return Infinity;
    if (supplies.some((supply) => supply.spool === loaded)) return Number.MAX_VALUE;
    // An empty slot costs least. Next comes a slot with unrecorded filament, which a person has to take out,
    // and then the external spool holder, which a filament changer cannot switch to.
    return loaded ? demandMs(printer, loaded) : tray?.external ? -0.25 : content ? -0.5 : -1;
  });
  const reported = reportedSlot(printer, need, spool);
  const index = reported >= 0 ? reported : slotCosts.indexOf(Math.min(...slotCosts));
  const replaced = printer.slots[index];
  const { linked, inDoubt } = printer.initialSlots[index] ?? {};
  const doubted = inDoubt && linked ? linked.spool.id : null;
  if (replaced) replaced.holder = null;
  if (replaced?.id === null) replaced.leftMg = 0;
  if (spool.holder) spool.holder.slots[spool.holder.slots.indexOf(spool)] = undefined;
  spool.holder = printer;
  printer.slots[index] = spool;
  return {
    spool: spool.id ?? '',
    slot: index + 1,
    replaces: replaced?.id ?? (doubted === spool.id ? null : doubted),
    ...(reported >= 0 && { link: true }),
  };
}

/** Whether the print would not have the colours that its job prefers. */
export const hasOtherColour = ({ supplies }: Match): boolean =>
  supplies.some(({ need, spool }) => !need.suitableSpools.get(spool));

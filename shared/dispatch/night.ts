/** How long a printer that clears its own plate keeps printing once people have left. */
import { sumBy } from '../lib/arrays.ts';
import { addWorkload, type Fit, noWorkload, type PrinterState, type SpoolState } from './model.ts';
import { demandMs, spoolsFeeding, type Supply } from './supply.ts';

/**
 * How long the printer can go on after a print, with the loaded filament and the ejections that it has left.
 * The last print need not eject. If 20 copies of 1 h wait but only 5 plates are left, `ms` is 5 h, and
 * `isCapped` says that the ejections were the limit.
 */
export function followingWork(printer: PrinterState, fit: Fit, supplies: readonly Supply[]) {
  const spools = spoolsAfterLoading(printer, supplies);
  const total = noWorkload();
  let lastMs = 0;
  for (const spool of spools) {
    const sameFilament = spools.filter(({ filament }) => filament === spool.filament);
    if (sameFilament[0] !== spool) continue;
    const { ejecting, other } = workFor(printer, spool);
    const mg = supplies.find((supply) => supply.spool.filament === spool.filament)?.need.mg;
    if (mg !== undefined && !fit.jobState.isStock) addWorkload(ejecting, { ms: fit.ms, mg, copies: 1 }, -1);
    const leftMg = sumBy(sameFilament, 'leftMg') - (mg ?? 0);
    const share = Math.min(
      1 / (printersWithSameFilament(printer, spool) + 1),
      ejecting.mg > 0 ? leftMg / ejecting.mg : 1,
    );
    addWorkload(total, ejecting, share);
    if (other.copies > 0 && leftMg - share * ejecting.mg >= other.mg / other.copies)
      lastMs = Math.max(lastMs, other.ms / other.copies);
  }
  const prints = Math.min(printer.remainingEjections.cycles, printer.remainingEjections.plates);
  const isCapped = total.copies > prints;
  return { ms: isCapped ? (total.ms * prints) / total.copies : total.ms + lastMs, isCapped };
}

/**
 * The spools in the printer once those for this print are loaded. If slots run out, the spools with the least
 * waiting work are removed.
 */
function spoolsAfterLoading(printer: PrinterState, supplies: readonly Supply[]): SpoolState[] {
  const spools = supplies.map(({ spool }) => spool);
  const slots = supplies[0] ? spoolsFeeding(printer, supplies[0].need) : [];
  const others = slots.filter((spool) => spool !== undefined).filter((spool) => !spools.includes(spool));
  const room = Math.max(0, slots.length - spools.length);
  if (others.length > room) others.sort((a, b) => demandMs(printer, b) - demandMs(printer, a));
  return [...spools, ...others.slice(0, room)];
}

/** The waiting copies that could use a spool on this printer. */
function workFor({ group }: PrinterState, spool: SpoolState) {
  const ejecting = noWorkload();
  const other = noWorkload();
  for (const [suitableSpools, all] of group.demand) {
    if (!suitableSpools.has(spool)) continue;
    addWorkload(ejecting, all.ejecting);
    addWorkload(other, all);
  }
  addWorkload(other, ejecting, -1);
  return { ejecting, other };
}

/** How many other printers of the group are in service and have the same filament loaded. */
const printersWithSameFilament = (printer: PrinterState, { filament }: SpoolState) =>
  printer.group.printers.filter(
    (other) =>
      other !== printer &&
      other.freeAt < Infinity &&
      other.slots.some((spool) => spool?.filament === filament),
  ).length;

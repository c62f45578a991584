/** How long a printer that clears its own plate keeps printing once people have left. */
import { sumBy } from '../lib/arrays.ts';
import { addWork, type Fit, noWork, type PrinterState, type SpoolState } from './model.ts';
import { demandMs, feeding, type Supply } from './supply.ts';

/**
 * The work that can follow a print: what the loaded filament allows, within the cycles and plates that are left. The
 * last print need not eject. `isCapped` means that those limits end it, rather than the work or the filament.
 */
export function followingWork(printer: PrinterState, fit: Fit, supplies: readonly Supply[]) {
  const spools = spoolsAfterLoading(printer, supplies);
  const total = noWork();
  let lastMs = 0;
  for (const spool of spools) {
    const same = spools.filter(({ filament }) => filament === spool.filament);
    if (same[0] !== spool) continue;
    const { ejecting, other } = workFor(printer, spool);
    const mg = supplies.find((supply) => supply.spool.filament === spool.filament)?.need.mg;
    if (mg !== undefined && !fit.work.isStock) addWork(ejecting, { ms: fit.ms, mg, copies: 1 }, -1);
    const leftMg = sumBy(same, 'leftMg') - (mg ?? 0);
    const share = Math.min(1 / (sharers(printer, spool) + 1), ejecting.mg > 0 ? leftMg / ejecting.mg : 1);
    addWork(total, ejecting, share);
    if (other.copies > 0 && leftMg - share * ejecting.mg >= other.mg / other.copies)
      lastMs = Math.max(lastMs, other.ms / other.copies);
  }
  const prints = Math.min(printer.left.cycles, printer.left.plates);
  const isCapped = total.copies > prints;
  return { ms: isCapped ? (total.ms * prints) / total.copies : total.ms + lastMs, isCapped };
}

/** A full printer gives up the spools with the least work. */
function spoolsAfterLoading(printer: PrinterState, supplies: readonly Supply[]): SpoolState[] {
  const spools = supplies.map(({ spool }) => spool);
  const slots = supplies[0] ? feeding(printer, supplies[0].need) : [];
  const others = slots.filter((spool) => spool !== undefined).filter((spool) => !spools.includes(spool));
  const room = Math.max(0, slots.length - spools.length);
  if (others.length > room) others.sort((a, b) => demandMs(printer, b) - demandMs(printer, a));
  return [...spools, ...others.slice(0, room)];
}

/** The waiting copies that could use a spool on this printer. */
function workFor({ group }: PrinterState, spool: SpoolState) {
  const ejecting = noWork();
  const other = noWork();
  for (const [requirement, all] of group.demand) {
    if (!requirement.has(spool)) continue;
    addWork(ejecting, all.ejecting);
    addWork(other, all);
  }
  addWork(other, ejecting, -1);
  return { ejecting, other };
}

/** The number of equal printers that have the same filament. */
const sharers = (printer: PrinterState, { filament }: SpoolState) =>
  printer.group.printers.filter(
    (other) =>
      other !== printer &&
      other.freeAt < Infinity &&
      other.slots.some((spool) => spool?.filament === filament),
  ).length;

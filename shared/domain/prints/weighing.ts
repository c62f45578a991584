/** Records a weighing, and how much of each running print it includes. See docs/development/filament.md. */
import { distinct, sum, sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import { edit } from '../handler.ts';
import { releasePrint, reservePrint } from '../jobs/reservations.ts';
import { ledgerOf, newRow, putRow } from '../journal/rows.ts';
import type { Share } from '../journal/schema.ts';
import { statementOf } from '../journal/statement.ts';
import type { Print, PrintMaterial, Spool } from '../model.ts';
import { estimateOf } from './duration.ts';
import { MAX_MG } from '../quantities.ts';
import { slotOf } from '../slots/slots.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { postPrints } from './posting.ts';
import { reservationsOf } from './schema.ts';
import { countedMg, mgOn, splitMg, withMaterialTotals, usageBySpool } from './usage.ts';

/**
 * How far a checkpoint may lag behind the print, as a share of the whole print, in addition to what its age
 * suggests.
 */
const CHECKPOINT_LAG = 0.1;
/**
 * A special share, which means that the weighing includes everything that the print takes from this spool. It
 * is used when the spool has stopped feeding the print.
 */
const WHOLE_MG = MAX_MG;

/**
 * Sets a spool's weight.
 * @param activity the activity whose undo takes the weighing back, if any
 */
export function recordWeighing(draft: Draft, id: Id, mg: number, activity?: Id): void {
  const spool = draft.get('spools', id);
  const ledger = ledgerOf(draft, id);
  if (spool === undefined || ledger === undefined) return;
  const { balanceMg } = statementOf(ledger);
  const prints = printsUsing(draft, spool).map((print) => afterRunOut(draft, print, id));
  // With two prints running, nobody can say which of them used the missing weight.
  const lostMg = prints.length > 1 ? 0 : balanceMg - mg;
  const includes = prints.map((print) => shareOf(draft, print, spool, lostMg));
  edit(draft, 'spools', id, { spoolman: { ...spool.spoolman, weightUnknown: false } });
  const place = newRow(draft, spool.printer, id);
  putRow(draft, { ...place, kind: 'weigh', mg, includes, isVoid: false, ...(activity && { activity }) });
  prints.forEach((print, n) => {
    const fedMg = includes[n]?.mg ?? 0;
    if (fedMg !== WHOLE_MG) countFed(draft, print, id, fedMg);
  });
}

const hasFed = (print: Print, spool: Id) =>
  [...usageBySpool(print), ...(print.reading?.usage ?? [])].some((figure) => figure.spool === spool);

const isReserved = (print: Print, spool: Id) =>
  reservationsOf(print).some((reservation) => reservation.spool === spool);

/** The running prints that may have used a spool, even if it has been unloaded since. */
function printsUsing(draft: Draft, { id, printer }: Spool): Print[] {
  const running = [...draft.all('printers')].flatMap((record) => [
    record.print,
    record.connection?.external?.print,
  ]);
  const mayUse = (print: Print) =>
    hasFed(print, id) || isReserved(print, id) || (print.printer === printer && print.outside !== null);
  return distinct(running)
    .flatMap((print) => draft.get('prints', print) ?? [])
    .filter((print) => print.outcome === 'running' && !print.chargedByReports && mayUse(print))
    .sort(inIdOrder);
}

/**
 * How much of a running print a weighing includes.
 * @param lostMg how much lighter the spool is than its ledger said
 */
function shareOf(draft: Draft, print: Print, spool: Spool, lostMg: number): Share {
  const { id } = spool;
  const isLoaded = spool.printer === print.printer;
  const isTakenOut = !isLoaded && !isReserved(print, id) && hasFed(print, id);
  if (isTakenOut || print.attempt?.overAt !== undefined) return { print: print.id, mg: WHOLE_MG };
  const foundMg = mgOn(usageBySpool(print), id) + lostMg;
  const isPlanned = print.reading === null && print.attempt?.sentAt !== null;
  return { print: print.id, mg: (isPlanned ? fedByPlan : fedByMeter)(draft, print, id, foundMg) };
}

/**
 * What a print has taken from a spool by now. It is at least the last checkpoint's figure, and more if the
 * weighing and the time since then allow.
 * @param foundMg what the print has taken if the spool's record was right
 */
function fedByMeter(draft: Draft, { reading }: Print, spool: Id, foundMg: number): number {
  const { usage = [], ifDone, track } = reading ?? {};
  const seenMg = mgOn(usage, spool);
  const wholeMg = Math.max(seenMg, mgOn(ifDone?.usage ?? [], spool));
  const unseen = estimatedProgress(draft.at, track?.seenAt ?? draft.at, ifDone?.duration?.seconds || 1);
  return clamp(foundMg, seenMg, Math.min(wholeMg, seenMg + Math.round(wholeMg * (unseen + CHECKPOINT_LAG))));
}

/**
 * Like `fedByMeter`, but goes by the print's elapsed time. If the print should have used 40 g by now, a
 * measured loss of 20 g to 40 g is accepted. Any other loss suggests that the spool's record was wrong, and
 * 40 g are counted.
 */
function fedByPlan(draft: Draft, print: Print, spool: Id, foundMg: number): number {
  const progress = progressOf(draft, print);
  const dueMg = sum(
    print.materials.map((material) => {
      const { weightMg, plannedMg, earlier, next } = material;
      // Without an estimate, the print counts as having used the spool only if it is planned to use it up.
      const fedMg = Math.round((progress ?? Number(next.length > 0)) * weightMg) - sumBy(earlier, 'usedMg');
      const currentMg = material.spool === spool ? clamp(fedMg, 0, countedMg(material) + plannedMg) : 0;
      return mgOn(earlier, spool) + currentMg;
    }),
  );
  return progress === null || foundMg >= dueMg / 2 ? clamp(foundMg, 0, dueMg) : dueMg;
}

/** A print's estimated progress at time `at`, from 0 to 1. */
export const estimatedProgress = (at: number, startedAt: number, estimateSeconds: number) =>
  clamp((at - startedAt) / (estimateSeconds * 1_000), 0, 1);

function progressOf(draft: Draft, print: Print): number | null {
  const seconds = estimateOf(print, draft.get('jobs', print.job));
  return seconds === null ? null : estimatedProgress(draft.at, print.startedAt, seconds);
}

/**
 * The print after its planned change to `spool`, if that change should have happened by now and no printer
 * reports on the print.
 */
function afterRunOut(draft: Draft, print: Print, spool: Id): Print {
  const progress = print.reading === null ? progressOf(draft, print) : null;
  const materials = print.materials.map((material) => {
    const [following, ...next] = material.next;
    const { weightMg, usedMg, plannedMg } = material;
    if (following?.spool !== spool || Math.round((progress ?? 0) * weightMg) <= usedMg + plannedMg)
      return material;
    const takenMg = Math.min(plannedMg, draft.get('spools', material.spool)?.remainingMg ?? 0);
    return {
      ...material,
      spool,
      slot: slotOf(draft, spool, print.printer),
      plannedMg: following.plannedMg + plannedMg - takenMg,
      usedMg: usedMg + takenMg,
      earlier: [...material.earlier, { spool: material.spool, usedMg: countedMg(material) + takenMg }],
      next,
    };
  });
  return { ...print, materials };
}

/**
 * Moves the filament that a job's print has taken from a spool so far out of its reservation, and into its
 * usage.
 */
export function countFed(draft: Draft, print: Print, spool: Id | null, mg: number): void {
  if (print.outside !== null) return;
  const planned = print.materials;
  const wholes = planned.map((material) =>
    material.spool === spool ? countedMg(material) + material.plannedMg : 0,
  );
  const earlierMg = sum(planned.map(({ earlier }) => mgOn(earlier, spool)));
  const shares = splitMg(clamp(mg - earlierMg, 0, sum(wholes)), wholes);
  const materials = planned.map((material, n) => {
    const addedMg = material.spool === spool ? (shares[n] ?? 0) - countedMg(material) : 0;
    return { ...material, usedMg: material.usedMg + addedMg, plannedMg: material.plannedMg - addedMg };
  });
  setMaterials(draft, draft.get('prints', print.id) ?? print, materials);
}

/**
 * Deducts what a job's print had used at its last checkpoint. Call this when the print's outcome becomes
 * unknown, since it may stay unknown for days.
 */
export function countCheckpoint(draft: Draft, id: Id): void {
  for (const spool of distinct(draft.get('prints', id)?.materials.map((material) => material.spool) ?? [])) {
    const print = draft.get('prints', id);
    const mg = mgOn(print?.reading?.usage ?? [], spool);
    if (print && mg > mgOn(usageBySpool(print), spool)) countFed(draft, print, spool, mg);
  }
}

/** Replaces a running print's materials and updates its reservations. */
export function setMaterials(draft: Draft, print: Print, materials: readonly PrintMaterial[]): void {
  releasePrint(draft, print);
  reservePrint(draft, { materials });
  draft.put('prints', { ...print, ...withMaterialTotals(materials) });
  postPrints(draft);
}

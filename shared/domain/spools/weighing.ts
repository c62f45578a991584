/** Attributes the weight that a spool has lost to the print that used it. */
import type { Draft } from '../state/draft.ts';
import { edit } from '../handler.ts';
import type { Print, PrintMaterial, Spool } from '../model.ts';
import { releasePrint, reservePrint } from '../jobs/reservations.ts';
import { slotOf } from '../printers/slots.ts';
import { deduct } from '../prints/handlers.ts';
import { deductedMg } from '../prints/reports.ts';
import { summarise, weighedMg } from '../prints/usage.ts';
import { settleByWeight } from '../prints/weighed.ts';
import type { Id } from '../text.ts';
import { balanceOf } from './schema.ts';

/**
 * Call once a spool has the weight that was found. It attributes the difference to a print, if one explains it.
 * @param before the spool before it was weighed
 */
export function recordWeighing(draft: Draft, before: Spool, at: number): void {
  const { id } = before;
  const spool = draft.get('spools', id) ?? before;
  edit(draft, 'spools', id, { weighedAt: at });
  const lostMg = before.remainingMg - spool.remainingMg;
  if (lostMg !== 0) recordWeighedUsage(draft, id, lostMg, at);
  settleByWeight(draft, before, balanceOf(before) - spool.remainingMg, at);
}

/**
 * Attributes a spool's weight loss to its running print, up to what the print should have used by now, so
 * that ending the print does not deduct it again. The rest is assumed to have been lost earlier. A negative
 * loss reduces the recorded usage.
 */
export function recordWeighedUsage(draft: Draft, spool: Id, lostMg: number, at: number): void {
  const [print, other] = draft.runningPrintsOf(spool);
  // With two prints, the loss cannot be attributed.
  if (print === undefined || other !== undefined) return;
  const seconds = print.estimateSeconds ?? draft.get('jobs', print.job ?? '')?.estimateSeconds ?? null;
  const progress = seconds === null ? null : estimatedProgress(at, print.startedAt, seconds);
  let leftMg = lostMg;
  const materials = print.materials.map((recorded) => {
    const material = leftMg > 0 ? continuedOn(draft, print, recorded, spool, progress) : recorded;
    if (material.spool !== spool) return material;
    const mg = Math.max(
      -weighedMg(material),
      Math.min(leftMg, dueMg(material, progress, deductedMg(print, spool))),
    );
    leftMg -= mg;
    return { ...material, usedMg: material.usedMg + mg, plannedMg: material.plannedMg - mg };
  });
  if (leftMg !== lostMg) setMaterials(draft, print, materials);
}

/** Records a planned run-out if the print should by now have moved on to `spool`. */
function continuedOn(
  draft: Draft,
  { printer }: Print,
  material: PrintMaterial,
  spool: Id,
  progress: number | null,
): PrintMaterial {
  const [following, ...next] = material.next;
  const { weightMg, usedMg, plannedMg } = material;
  if (following?.spool !== spool || Math.round((progress ?? 0) * weightMg) <= usedMg + plannedMg)
    return material;
  const takenMg = deduct(draft, material.spool, plannedMg);
  return {
    ...material,
    spool,
    slot: slotOf(draft, spool, printer),
    plannedMg: following.plannedMg + plannedMg - takenMg,
    usedMg: usedMg + takenMg,
    earlier: [...material.earlier, { spool: material.spool, usedMg: weighedMg(material) + takenMg }],
    next,
  };
}

/** The most that a weighing can add to a material's usage. */
function dueMg(
  { weightMg, usedMg, plannedMg, next }: PrintMaterial,
  progress: number | null,
  reportedMg: number,
): number {
  // Without an estimate, only a spool that the print is meant to use up is known to have fed it.
  if (progress === null) return next.length > 0 ? plannedMg : 0;
  return Math.min(plannedMg, Math.max(0, Math.round(progress * weightMg) - usedMg - reportedMg));
}

/** A print's estimated progress at time `at`, from 0 to 1. */
export const estimatedProgress = (at: number, startedAt: number, estimateSeconds: number) =>
  Math.min(1, Math.max(0, (at - startedAt) / (estimateSeconds * 1_000)));

/** Replaces a running print's materials and updates its reservations. */
export function setMaterials(draft: Draft, print: Print, materials: readonly PrintMaterial[]): void {
  releasePrint(draft, print);
  reservePrint(draft, { materials });
  draft.put('prints', { ...print, ...summarise(materials) });
}

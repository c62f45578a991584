/**
 * Deducts the last checkpoint of a job's print while nobody knows how it ended, which may be for days. Better
 * information later replaces that estimate: the print's ending, a weighing or a Spoolman report.
 */
import type { Print, PrintMaterial } from '../model.ts';
import { setMaterials } from '../spools/weighing.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { charge } from './charge.ts';
import { deductedMg, mgOn } from './reports.ts';
import { summarise, weighedMg } from './usage.ts';

/** Moves an amount from each material's reservation to its estimate, or back if it is negative. */
function adjust(draft: Draft, print: Print, mgOf: (material: PrintMaterial) => number): Print {
  const materials = print.materials.map((material) => {
    const mg = mgOf(material);
    if (mg === 0) return material;
    charge(draft, material.spool, mg);
    const { estimatedMg = 0, usedMg, plannedMg, ...rest } = material;
    const estimate = estimatedMg + mg > 0 && { estimatedMg: estimatedMg + mg };
    return { ...rest, usedMg: usedMg + mg, plannedMg: plannedMg - mg, ...estimate };
  });
  if (materials.every((one, n) => one === print.materials[n])) return print;
  setMaterials(draft, print, materials);
  return { ...print, ...summarise(materials) };
}

export function deductEstimate(draft: Draft, print: Print): void {
  const { usage = [], track } = print.reading ?? {};
  adjust(draft, print, (material) => {
    const { tool, spool, plannedMg } = material;
    if ((draft.get('spools', spool)?.weighedAt ?? -Infinity) > (track?.seenAt ?? print.startedAt)) return 0;
    const seenMg = mgOn(
      usage.filter((figure) => figure.tool === tool),
      spool,
    );
    return Math.max(0, Math.min(plannedMg, seenMg - weighedMg(material) - deductedMg(print, spool)));
  });
}

/** Returns the print without any estimate. */
export const refundEstimate = (draft: Draft, print: Print): Print =>
  adjust(draft, print, ({ estimatedMg = 0 }) => -estimatedMg);

/** Call when a Spoolman client has deducted `mg` from a spool in this printer. */
export function reduceEstimate(draft: Draft, printer: Id, spool: Id, mg: number): void {
  const print = draft.get('prints', draft.get('printers', printer)?.print ?? '');
  let leftMg = mg;
  if (print !== undefined)
    adjust(draft, print, (material) => {
      const refundedMg = material.spool === spool ? Math.min(leftMg, material.estimatedMg ?? 0) : 0;
      leftMg -= refundedMg;
      return -refundedMg;
    });
}

/** Keeps a running print's materials in step with the links of its printer's slots. */
import { clamp } from '../../lib/numbers.ts';
import type { Print, PrintMaterial, Spool } from '../model.ts';
import { slotsIn } from '../slots/slots.ts';
import { freeOn } from '../spools/schema.ts';
import { setMaterials } from './weighing.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

const printOn = (draft: Draft, printer: Id | null): Print | undefined =>
  draft.get('prints', draft.get('printers', printer)?.print);

function editMaterials(draft: Draft, printer: Id | null, change: (material: PrintMaterial) => PrintMaterial) {
  const print = printOn(draft, printer);
  const materials = print?.materials.map(change) ?? [];
  if (print && materials.some((material, index) => material !== print.materials[index]))
    setMaterials(draft, print, materials);
}

/**
 * For each material of the running print that has no spool, adopts the spool that is now known to be in its
 * slot.
 */
export function adoptSpools(draft: Draft, printer: Id): void {
  for (const { tool, spool, slot, weightMg, byHand } of printOn(draft, printer)?.materials ?? []) {
    const state = spool === '' && !byHand ? slotsIn(draft, printer)[(slot ?? 0) - 1] : undefined;
    if (state?.linked === undefined || state.inDoubt) continue;
    const adopted = state.linked.spool;
    const plannedMg = clamp(freeOn(adopted), 0, weightMg);
    editMaterials(draft, printer, (entry) =>
      entry.tool === tool ? { ...entry, spool: adopted.id, plannedMg } : entry,
    );
  }
}

/**
 * Adds `next` as the spool on which the print continues. Call this before `next` takes the slot of a spool
 * that has run out. The old spool is still charged all that it had.
 */
export function continueOn(draft: Draft, old: Spool, next: Id): void {
  editMaterials(draft, old.printer, (material) => {
    const spools = [material, ...material.next].map(({ spool }) => spool);
    return spools.includes(old.id) && !spools.includes(next)
      ? { ...material, next: [...material.next, { spool: next, plannedMg: 0 }] }
      : material;
  });
}

/**
 * Updates the slots of the running print's materials.
 * @param numbers maps each old slot number that has changed to the new one
 */
export function renumberPrint(draft: Draft, printer: Id, numbers: ReadonlyMap<number, number>): void {
  editMaterials(draft, printer, (material) => {
    const slot = numbers.get(material.slot ?? 0);
    return slot === undefined ? material : { ...material, slot };
  });
}

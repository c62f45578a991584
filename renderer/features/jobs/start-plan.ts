/** What the start form shows and sends: a spool for each material, and the reasons against starting. */
import { type Mismatch, isOverridable, printerMismatches } from '../../../shared/domain/jobs/fit.ts';
import { materialsFor } from '../../../shared/domain/jobs/materials.ts';
import type { JobMaterial } from '../../../shared/domain/jobs/schema.ts';
import { type MappedMaterial, SpoolPlanner } from '../../../shared/domain/jobs/spool-plan.ts';
import type { Job, Shop } from '../../../shared/domain/model.ts';
import { toolField } from '../../components/forms/schemas/material-list.ts';
import { weakMemo } from '../../lib/collections.ts';
import type { Unavailable } from '../../../shared/domain/jobs/suggest.ts';

/** The records, and the printers that must not be suggested although the records would allow it. */
export type QueueShop = Shop & Readonly<{ unavailable?: Unavailable }>;

export type StartPlan = Readonly<{
  /** What the job needs on the selected printer. */
  materials: readonly JobMaterial[];
  spools: readonly MappedMaterial[];
  clearPlate: boolean;
  /** Overridden by starting anyway. */
  warnings: readonly Mismatch[];
  /** Cannot be overridden. */
  blockers: readonly Mismatch[];
}>;

const plannerOf = weakMemo((shop: Shop) => new SpoolPlanner(shop));

/** @param values the form's `printer` and a `spool` per tool; a blank spool is chosen automatically */
export function planStart(shop: QueueShop, job: Job, values: Partial<Record<string, string>>): StartPlan {
  const printer = shop.printers.get(values.printer ?? '');
  if (!printer)
    return { materials: job.materials, spools: [], clearPlate: false, warnings: [], blockers: [] };
  const materials = materialsFor(job, printer);
  const chosen = materials
    .map(({ tool }) => ({ tool, spool: values[toolField(tool, 'spool')] ?? '' }))
    .filter(({ spool }) => spool !== '');
  const { spools, mismatches } = plannerOf(shop).plan(job, printer, { chosen, shelf: true });
  const reasons = [...printerMismatches(job, printer), ...mismatches];
  const unavailable = shop.unavailable?.get(printer.id);
  if (unavailable !== undefined) reasons.push({ code: unavailable });
  return {
    materials,
    spools,
    clearPlate: reasons.some(({ code }) => code === 'plate'),
    warnings: reasons.filter(({ code }) => isOverridable(code, printer) && code !== 'plate'),
    blockers: reasons.filter(({ code }) => !isOverridable(code, printer) && code !== 'plate'),
  };
}

/** The `spools` of a start command, so that the shop uses exactly what the operator saw. */
export const chosenSpools = (spools: readonly MappedMaterial[]) =>
  spools.flatMap(({ tool, spool }) => (spool === null ? [] : [{ tool, spool }]));

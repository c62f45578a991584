/** What the start form shows and sends: a spool for each material, and the reasons against starting. */
import { type Blocker, isHard } from '../../../shared/domain/preflight/blockers.ts';
import { ShopFacts } from '../../../shared/domain/preflight/facts.ts';
import { preflight } from '../../../shared/domain/preflight/preflight.ts';
import type { MachineStatus } from '../../../shared/domain/printers/machine.ts';
import { materialsFor } from '../../../shared/domain/jobs/materials.ts';
import type { JobMaterial } from '../../../shared/domain/jobs/schema.ts';
import type { Choice, MappedMaterial } from '../../../shared/domain/preflight/mapping.ts';
import type { Job, Shop } from '../../../shared/domain/model.ts';
import { toolField } from '../../components/forms/schemas/material-list.ts';
import { weakMemo } from '../../lib/collections.ts';

/** The records, and the connected printers' statuses as of the last change that matters to preflight. */
export type QueueShop = Shop & Readonly<{ statuses?: ReadonlyMap<string, MachineStatus> }>;

export type StartPlan = Readonly<{
  /** What the job needs on the selected printer. */
  materials: readonly JobMaterial[];
  spools: readonly MappedMaterial[];
  clearPlate: boolean;
  /** Overridden by starting anyway. */
  warnings: readonly Blocker[];
  /** Cannot be overridden. */
  blockers: readonly Blocker[];
}>;

const factsOf = weakMemo((shop: QueueShop) => new ShopFacts(shop, shop.statuses));

/** @param values the form's `printer` and a `spool` per tool; a blank spool is chosen automatically */
export function planStart(shop: QueueShop, job: Job, values: Partial<Record<string, string>>): StartPlan {
  const printer = shop.printers.get(values.printer ?? '');
  if (!printer)
    return { materials: job.materials, spools: [], clearPlate: false, warnings: [], blockers: [] };
  const materials = materialsFor(job, printer);
  const chosen = materials
    .map(({ tool }) => ({ tool, spool: values[toolField(tool, 'spool')] ?? '' }))
    .filter(({ spool }) => spool !== '');
  const { mapping: spools, blockers: reasons } = preflight(factsOf(shop), job, printer, {
    chosen,
    shelf: true,
  });
  return {
    materials,
    spools,
    clearPlate: reasons.some(({ code }) => code === 'plate'),
    warnings: reasons.filter((reason) => !isHard(reason)),
    blockers: reasons.filter((reason) => isHard(reason) && reason.code !== 'plate'),
  };
}

/** The `spools` of a start command, so that the shop uses exactly what the operator saw. */
export const chosenSpools = (spools: readonly MappedMaterial[]) =>
  spools.flatMap(({ tool, spool, slot }): Choice[] =>
    spool !== null ? [{ tool, spool }] : slot !== null ? [{ tool, slot }] : [],
  );

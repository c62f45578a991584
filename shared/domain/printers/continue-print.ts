/** Continues one material of a running print from another spool. */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { accept, command, isResult, notFound, refuse, retired } from '../handler.ts';
import { isPrintingElsewhere } from '../preflight/filament.ts';
import { jobForTransition } from '../jobs/handlers.ts';
import { Tool } from '../jobs/materials.ts';
import { insufficientFilament, inventoryOf, releasePrint, reservePrint } from '../jobs/reservations.ts';
import type { Print, PrintMaterial } from '../model.ts';
import { AnyMaterial, checkMaterial, chooseFilament } from './print-filament.ts';
import { linkSpool } from './slot-handlers.ts';
import { load, mount, slotOf, unload, withFilament } from '../slots/slots.ts';
import { postPrints } from '../prints/posting.ts';
import { ByPrint, runningPrint } from '../prints/handlers.ts';
import { reservationsOf, type SpoolReservation } from '../prints/schema.ts';
import { expectedUsageMg, withMaterialTotals, countedMg } from '../prints/usage.ts';
import { Mg } from '../quantities.ts';
import { freeOn } from '../spools/schema.ts';
import { isSubstitute, SpoolFinder } from '../preflight/spool-finder.ts';
import { Id } from '../text.ts';

/**
 * The most spool changes in one print. Each change logs all earlier ones, so the cost is quadratic: 1,000 would stall
 * every workstation for seconds.
 */
export const MAX_SPOOL_CHANGES = 32;

/**
 * Continues a running print from another spool, which must have enough unreserved filament for the rest. The
 * print takes precedence over jobs that have no assigned spool.
 */
export const changeSpool = command(
  { permission: 'prints.control', summary: 'Switch to another spool during a print.' },
  ByPrint.extend({
    /** Required if the print has several materials and the new spool does not show which one is meant. */
    tool: Tool.optional(),
    spool: Id,
    /** Total used from the old spool. */
    usedMg: Mg.optional(),
    anyway: AnyMaterial,
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Running'], 'Running', meta);
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    const old = chooseMaterial(draft, print, body.spool, body.tool);
    if (isResult(old)) return old;
    const filament = withFilament(draft, body.spool)?.filament;
    const place = { slot: old.slot, from: old.spool || null };
    const refusal = filament && !body.anyway ? checkMaterial(draft, print, place, filament) : null;
    if (refusal !== null) return refusal;
    // The slot's spool was unknown, so this only links it: nothing says that the slot ever held another spool.
    if (old.spool === '' && old.slot !== null) {
      const linked = linkSpool.handle(
        draft,
        { id: body.spool, printer: print.printer, slot: old.slot },
        meta,
      );
      if (filament) chooseFilament(draft, print.id, old.slot, filament);
      return linked.ok ? accept(job.id) : linked;
    }
    const to = draft.get('spools', body.spool);
    if (to === undefined) return notFound('spools', body.spool);
    if (to.retired) return retired('spools', to.id);
    if (to.id === old.spool)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'spool', id: to.id } });
    if (isPrintingElsewhere(to, print.printer))
      return refuse({ code: 'printing', params: { kind: 'spool', id: to.id } });
    const changes = print.materials.flatMap(({ earlier }) => earlier).length;
    if (changes >= MAX_SPOOL_CHANGES)
      return refuse({ code: 'tooManySpoolChanges', params: { job: job.id, changes } });

    const { remainderMg, freeMg, shortMg } = continueMaterial(draft, print, old, {
      spool: to.id,
      usedMg: body.usedMg,
      slot() {
        swapSpool(draft, print, old, to.id);
        return slotOf(draft, to.id, print.printer);
      },
    });
    return shortMg > 0 ? insufficientFilament(to.id, freeMg, remainderMg) : accept(job.id);
  },
);

type Continuation = Readonly<{
  spool: Id;
  /** Total used from the old spool. By default, all that was planned on it. */
  usedMg: number | undefined;
  /** Whether `usedMg` is provisional, until the printer's owner has metered the whole print. */
  isMetered?: boolean;
  /** Returns the new spool's slot. It is called while neither spool is reserved. */
  slot: () => number | null;
}>;

/**
 * Charges the old spool and reserves the remainder on the new one. If a print of 100 g has used 60 g, 40 g are
 * reserved. `shortMg` is by how much that overbooks the new spool.
 */
export function continueMaterial(draft: Draft, print: Print, material: PrintMaterial, to: Continuation) {
  const old = print.materials.find(({ tool }) => tool === material.tool) ?? material;
  releasePrint(draft, { materials: [old] });
  const usedMg = to.usedMg ?? (print.chargedByReports ? countedMg(old) : undefined);
  // This is negative if the operator reports less than has been counted. The operator's figure wins.
  const unrecordedMg = usedMg === undefined ? old.plannedMg : usedMg - countedMg(old);
  const isUnknown = old.spool === '';
  const onOldSpoolMg = draft.get('spools', old.spool)?.remainingMg ?? Infinity;
  const addedMg = Math.min(unrecordedMg, onOldSpoolMg);
  const fromOldMg = countedMg(old) + addedMg;
  const expectedMg = isUnknown ? old.weightMg - sumBy(old.earlier, 'usedMg') : expectedUsageMg(old);
  const remainderMg = Math.max(0, expectedMg - fromOldMg);
  const freeMg = freeOn(draft.get('spools', to.spool) ?? { remainingMg: 0, reservedMg: 0 });
  const reservations = planOnSpools(
    draft,
    remainderMg,
    new Set([to.spool, ...old.next.map(({ spool }) => spool)]),
  );
  const shortMg = remainderMg - sumBy(reservations, 'plannedMg');
  const changed: PrintMaterial = {
    ...old,
    spool: to.spool,
    plannedMg: (reservations[0]?.plannedMg ?? 0) + shortMg,
    slot: to.slot(),
    usedMg: old.usedMg + addedMg,
    earlier: [
      ...old.earlier,
      { spool: old.spool, usedMg: fromOldMg, ...(to.isMetered && { isMetered: true }) },
    ],
    next: reservations.slice(1),
  };
  reservePrint(draft, { materials: [changed] });
  const materials = print.materials.map((existing) => (existing.tool === old.tool ? changed : existing));
  draft.put('prints', { ...print, ...withMaterialTotals(materials) });
  postPrints(draft);
  return { remainderMg, freeMg, shortMg };
}

/** Returns the requested material, or else the only one that the new spool can continue. */
function chooseMaterial(
  draft: Draft,
  print: Print,
  spool: Id,
  tool: number | undefined,
): PrintMaterial | CommandResult {
  const job = print.job ?? '';
  const { materials } = print;
  if (tool !== undefined)
    return (
      materials.find((material) => material.tool === tool) ??
      refuse({ code: 'noSuchTool', params: { job, tool } })
    );
  const finder = new SpoolFinder(inventoryOf(draft));
  const planned = materials.filter(({ next }) => next.some((candidate) => candidate.spool === spool));
  const similar = materials.filter((material) => {
    const from = finder.get(material.spool);
    const to = finder.get(spool);
    return from && to && isSubstitute(from.filament, to.filament);
  });
  const only = [materials, planned, similar].find(({ length }) => length === 1)?.[0];
  return only ?? refuse({ code: 'choiceRequired', params: { job, detail: 'tool' } });
}

/**
 * Plans up to `mg` on the spools in turn. It stops at a spool with reservations, since such a spool cannot be
 * used up.
 */
function planOnSpools(draft: Draft, mg: number, spools: Iterable<Id>): readonly SpoolReservation[] {
  const reservations: SpoolReservation[] = [];
  let leftMg = mg;
  for (const id of spools) {
    const spool = draft.get('spools', id);
    const plannedMg = spool === undefined ? 0 : clamp(freeOn(spool), 0, leftMg);
    if (plannedMg > 0 || reservations.length === 0) reservations.push({ spool: id, plannedMg });
    leftMg -= plannedMg;
    if (leftMg === 0 || spool?.reservedMg !== 0) break;
  }
  return reservations;
}

/** Loads the new spool into the old one's slot, or into another if the print still needs the old one. */
function swapSpool(draft: Draft, { printer, materials }: Print, old: PrintMaterial, id: Id): void {
  const slot = slotOf(draft, old.spool, printer);
  if (slot === null || slotOf(draft, id, printer) !== null) return;
  const inUse = reservationsOf({ materials: materials.filter((material) => material !== old) }).map(
    ({ spool }) => spool,
  );
  if (inUse.includes(old.spool)) return mount(draft, id, printer, inUse);
  unload(draft, old.spool, '');
  load(draft, id, printer, slot);
}

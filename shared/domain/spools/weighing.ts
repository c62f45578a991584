/** Attributes the weight that a spool has lost to the print that used it. */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { Draft } from '../state/draft.ts';
import type { Print, PrintMaterial, Spool } from '../model.ts';
import { releasePrint, reservePrint } from '../jobs/reservations.ts';
import { slotOf } from './slots.ts';
import { deduct } from '../prints/charge.ts';
import { supersedeReports } from '../prints/claims.ts';
import { deductedMg, mgOn } from '../prints/reports.ts';
import { summarise, usageBySpool, weighedMg } from '../prints/usage.ts';
import { settleByWeight } from '../prints/weighed.ts';
import { type Id, inIdOrder } from '../text.ts';
import { balanceOf } from './schema.ts';
import { dateWeighing } from './weighed-at.ts';

/**
 * Call once a spool has the weight that was found. It attributes the difference to a print, if one explains it.
 * @param before the spool before it was weighed
 */
export function recordWeighing(draft: Draft, before: Spool, at: number): void {
  const { id } = before;
  const spool = draft.get('spools', id) ?? before;
  dateWeighing(draft, id, at);
  supersedeReports(draft, id);
  for (const print of draft.runningPrintsOf(id)) confirmEstimate(draft, print, id);
  const lostMg = before.remainingMg - spool.remainingMg;
  if (lostMg !== 0) recordWeighedUsage(draft, id, lostMg, at);
  const runs = outsidePrintsOf(draft, id);
  for (const run of runs) recordOutsideUsage(draft, run, id, runs.length === 1 ? lostMg : 0);
  if (runs.length === 0) settleByWeight(draft, before, balanceOf(before) - spool.remainingMg, at);
}

/** Makes a print's estimated deduction final: the weighing includes it, so it can no longer be refunded. */
function confirmEstimate(draft: Draft, print: Print, spool: Id): void {
  const materials = print.materials.map((material) => {
    const { estimatedMg, ...weighed } = material;
    return material.spool === spool && estimatedMg !== undefined ? weighed : material;
  });
  if (materials.some((one, n) => one !== print.materials[n])) setMaterials(draft, print, materials);
}

/** The share of a print by which its last checkpoint may be behind. */
const CHECKPOINT_LAG = 0.1;

/** The running outside prints that have used a spool, even if it has been unloaded since. */
const outsidePrintsOf = (draft: Draft, spool: Id): Print[] =>
  [...draft.all('printers')]
    .flatMap(({ connection }) => draft.get('prints', connection?.external?.print ?? '') ?? [])
    .filter(({ outside, reading }) => outside !== null && reading?.usage.some((one) => one.spool === spool))
    .sort(inIdOrder);

/** Credits an outside print with the weight already lost, so that its ending charges only the rest. */
function recordOutsideUsage(draft: Draft, print: Print, spool: Id, lostMg: number): void {
  const { usage = [], ifDone } = print.reading ?? {};
  const seenMg = mgOn(usage, spool);
  const wholeMg = Math.max(seenMg, mgOn(ifDone?.usage ?? [], spool));
  const mostMg = Math.min(wholeMg, seenMg + Math.round(CHECKPOINT_LAG * wholeMg));
  const reportedMg = deductedMg(print, spool);
  const recordedMg = mgOn(usageBySpool(print), spool);
  const takenMg = Math.min(mostMg, Math.max(seenMg, reportedMg + recordedMg + lostMg));
  const usedMg = Math.max(0, takenMg - reportedMg);
  if (usedMg === recordedMg) return;
  const tool = usage.find((one) => one.spool === spool)?.tool ?? 0;
  const unplanned = {
    tool,
    spool: '',
    slot: null,
    weightMg: 0,
    plannedMg: 0,
    usedMg: 0,
    earlier: [],
    next: [],
  };
  const listed = print.materials.some((one) => one.tool === tool)
    ? print.materials
    : [...print.materials, unplanned];
  const materials = listed.map((material) => {
    const others = material.earlier.filter((one) => one.spool !== spool);
    const earlier = material.tool === tool ? [...others, { spool, usedMg }] : others;
    return { ...material, earlier, usedMg: sumBy(earlier, 'usedMg') };
  });
  setMaterials(
    draft,
    print,
    materials.sort((a, b) => a.tool - b.tool),
  );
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
    const mostMg = dueMg(material, progress, deductedMg(print, spool), fedByFormerSpool(print, material));
    const mg = Math.max(-weighedMg(material), Math.min(leftMg, mostMg));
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

/** All that a material's spool has fed, if the last checkpoint shows that it has run out or been replaced. */
function fedByFormerSpool({ reading }: Print, { tool, spool }: PrintMaterial): number | null {
  const figures = reading?.usage.filter((one) => one.tool === tool) ?? [];
  const last = figures.at(-1);
  if (last === undefined || !figures.some((one) => one.spool === spool)) return null;
  const isEmptied = reading?.track?.stretches.at(-1)?.spools[(last.slot ?? 0) - 1] === '';
  return last.spool !== spool || isEmptied ? mgOn(figures, spool) : null;
}

/** The most that a weighing can add to a material's usage. */
function dueMg(
  material: PrintMaterial,
  progress: number | null,
  reportedMg: number,
  fedMg: number | null,
): number {
  const { weightMg, usedMg, plannedMg, next } = material;
  if (fedMg !== null) return clamp(fedMg - weighedMg(material) - reportedMg, 0, plannedMg);
  // Without an estimate, only a spool that the print is meant to use up is known to have fed it.
  if (progress === null) return next.length > 0 ? plannedMg : 0;
  return clamp(Math.round(progress * weightMg) - usedMg - reportedMg, 0, plannedMg);
}

/** A print's estimated progress at time `at`, from 0 to 1. */
export const estimatedProgress = (at: number, startedAt: number, estimateSeconds: number) =>
  clamp((at - startedAt) / (estimateSeconds * 1_000), 0, 1);

/** Replaces a running print's materials and updates its reservations. */
export function setMaterials(draft: Draft, print: Print, materials: readonly PrintMaterial[]): void {
  releasePrint(draft, print);
  reservePrint(draft, { materials });
  draft.put('prints', { ...print, ...summarise(materials) });
}

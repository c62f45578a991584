/**
 * Checks whether a job fits a printer and spool, listing every mismatch. Pure and cheap: the queue calls it
 * for each job and printer, and `job.start` calls it again. The start handler itself enforces busy printers,
 * amounts and retirement.
 */
import type { Filament, Job, Printer, Spool } from '../model.ts';
import { sameText } from '../text.ts';

/** A reason why a job does not fit, with its message parameters. */
export type Mismatch =
  | Readonly<{ code: 'otherPrinter'; printer: string }>
  | Readonly<{ code: 'busy' }>
  | Readonly<{ code: 'plate' }>
  | Readonly<{ code: 'maintenance' }>
  | Readonly<{ code: 'retired' }>
  | Readonly<{ code: 'nozzle'; wantsUm: number; hasUm: readonly number[] }>
  | Readonly<{ code: 'plateType'; wants: string; has: string }>
  | Readonly<{ code: 'volume'; axis: 'width' | 'depth' | 'height'; wantsMm: number; hasMm: number }>
  | Readonly<{ code: 'tag'; wants: string }>
  | Readonly<{ code: 'notAllowed'; material: string }>
  | Readonly<{ code: 'noPrinter' }>
  | Readonly<{ code: 'noSpool' }>
  | Readonly<{ code: 'otherSpool'; spool: string }>
  | Readonly<{ code: 'material'; wants: string; has: string }>
  | Readonly<{ code: 'colour'; wants: string; has: string }>
  | Readonly<{ code: 'grams'; wantsMg: number; freeMg: number }>
  | Readonly<{ code: 'spoolElsewhere'; printer: string }>;
export type MismatchCode = Mismatch['code'];

/**
 * The mismatches that a start with `anyway` ignores. It cannot override missing filament, a busy printer or a
 * retired record, and a job's assigned printer or spool must be changed by editing the job.
 */
export const OVERRIDABLE: Readonly<Record<MismatchCode, boolean>> = {
  ...{ plate: true, maintenance: true, nozzle: true, plateType: true, volume: true, tag: true },
  ...{ notAllowed: true, material: true, colour: true, spoolElsewhere: true },
  ...{ otherPrinter: false, busy: false, retired: false, noPrinter: false },
  ...{ noSpool: false, otherSpool: false, grams: false },
};

const AXES = [
  ['width', 'widthMm'],
  ['depth', 'depthMm'],
  ['height', 'heightMm'],
] as const;

/** Checks a job against a printer, ignoring loaded spools. Unknown printer properties always match. */
export function printerMismatches(job: Job, printer: Printer): Mismatch[] {
  const reasons: Mismatch[] = [];
  if (job.printer !== null && job.printer !== printer.id)
    reasons.push({ code: 'otherPrinter', printer: job.printer });
  if (printer.retired) reasons.push({ code: 'retired' });
  if (printer.print !== null) reasons.push({ code: 'busy' });
  if (printer.state !== 'ready') reasons.push({ code: printer.state });
  const { nozzleUm, plate } = job;
  if (nozzleUm !== null && printer.nozzlesUm.length > 0 && !printer.nozzlesUm.includes(nozzleUm))
    reasons.push({ code: 'nozzle', wantsUm: nozzleUm, hasUm: printer.nozzlesUm });
  if (plate !== null && printer.plate !== '' && !sameText(plate, printer.plate))
    reasons.push({ code: 'plateType', wants: plate, has: printer.plate });
  for (const [axis, name] of AXES) {
    const [wants, has] = [job[name], printer[name]];
    if (wants !== null && has !== null && wants > has)
      reasons.push({ code: 'volume', axis, wantsMm: wants, hasMm: has });
  }
  for (const tag of job.tags) {
    if (!printer.tags.some((has) => sameText(has, tag))) reasons.push({ code: 'tag', wants: tag });
  }
  return reasons;
}

export type SpoolWithFilament = Readonly<{ spool: Spool; filament: Filament }>;

/**
 * Checks a spool against a job and printer.
 * @param freeMg the amount available for one more copy, from `freeFor`
 */
export function spoolMismatches(
  job: Job,
  printer: Printer,
  { spool, filament }: SpoolWithFilament,
  freeMg: number,
): Mismatch[] {
  const reasons: Mismatch[] = [];
  if (job.spool !== null && job.spool !== spool.id) reasons.push({ code: 'otherSpool', spool: job.spool });
  if (spool.retired) reasons.push({ code: 'retired' });
  if (job.material !== null && job.material !== filament.material)
    reasons.push({ code: 'material', wants: job.material, has: filament.material });
  if (job.colour !== null && !sameText(job.colour, filament.colour))
    reasons.push({ code: 'colour', wants: job.colour, has: filament.colour });
  if (printer.materials.length > 0 && !printer.materials.includes(filament.material))
    reasons.push({ code: 'notAllowed', material: filament.material });
  if (job.weightMg > freeMg)
    reasons.push({ code: 'grams', wantsMg: job.weightMg, freeMg: Math.max(0, freeMg) });
  if (spool.printingMg > 0 && spool.printer !== null && spool.printer !== printer.id)
    reasons.push({ code: 'spoolElsewhere', printer: spool.printer });
  return reasons;
}

/**
 * The amount available on a spool for one copy. On the job's assigned spool, only running prints count
 * against it.
 */
export function freeFor(job: Job, spool: Spool): number {
  return spool.remainingMg - (job.spool === spool.id ? spool.printingMg : spool.reservedMg);
}

/** Lists every reason why a copy cannot start on this printer and spool (null if none is loaded). */
export function findMismatches(
  job: Job,
  printer: Printer,
  loaded: SpoolWithFilament | null,
): readonly Mismatch[] {
  const reasons = printerMismatches(job, printer);
  if (loaded === null) return [...reasons, { code: 'noSpool' }];
  return [...reasons, ...spoolMismatches(job, printer, loaded, freeFor(job, loaded.spool))];
}

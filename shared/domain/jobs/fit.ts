/**
 * Checks whether a job fits a printer and spool, listing every mismatch. Pure and cheap: the queue calls it
 * for each job and printer, and `job.start` calls it again. Amounts are checked in `spool-plan.ts`.
 */
import { colourMatches, materialFamily } from '../filaments/matching.ts';
import type { Filament, Job, JobMaterial, Printer, Spool } from '../model.ts';
import { sameText } from '../text.ts';
import { matchModel } from '../printers/models.ts';
import { hasNozzle, variantFor } from './variants.ts';

/** Filament that a job needs and the shop does not have for it. A null `colour` means any. */
export type Shortfall = Readonly<{ material: string; colour: string | null; shortMg: number }>;

/** A reason why a job does not fit, with its message parameters. */
export type Mismatch =
  | Readonly<{ code: 'otherPrinter'; printer: string }>
  | Readonly<{ code: 'busy' }>
  | Readonly<{ code: 'plate' }>
  | Readonly<{ code: 'maintenance' }>
  | Readonly<{ code: 'retired' }>
  /** These two come from the live status, so they appear only in suggestions. */
  | Readonly<{ code: 'offline' }>
  | Readonly<{ code: 'notReady' }>
  /** `has` is null if the mismatch applies to every printer. */
  | Readonly<{ code: 'model'; wants: readonly string[]; has: string | null }>
  | Readonly<{ code: 'nozzle'; wantsUm: number; hasUm: readonly number[] }>
  | Readonly<{ code: 'plateType'; wants: string; has: string }>
  | Readonly<{ code: 'volume'; axis: 'width' | 'depth' | 'height'; wantsMm: number; hasMm: number }>
  | Readonly<{ code: 'tag'; wants: string }>
  | Readonly<{ code: 'notAllowed'; material: string }>
  | Readonly<{ code: 'noPrinter' }>
  | Readonly<{ code: 'unapproved' }>
  | Readonly<{ code: 'noSpool' }>
  | Readonly<{ code: 'otherSpool'; spool: string }>
  | Readonly<{ code: 'material'; wants: string; has: string }>
  | Readonly<{ code: 'colour'; wants: string; has: string }>
  | Readonly<{ code: 'grams'; spool: string; wantsMg: number; freeMg: number }>
  | (Readonly<{ code: 'shortfall' }> & Shortfall)
  | Readonly<{ code: 'slots'; wants: number; has: number }>
  /** Someone will have to change the spool during the print. */
  | Readonly<{ code: 'runsOut'; spool: string; leftMg: number; next: string }>
  /** Using this spool would leave a job further back in the queue short. */
  | Readonly<{ code: 'neededLater'; spool: string }>
  | Readonly<{ code: 'spoolElsewhere'; printer: string }>;
export type MismatchCode = Mismatch['code'];

/**
 * The mismatches that a start with `anyway` ignores. It cannot override missing filament, a busy printer or a
 * retired record, and a job's assigned printer or spool must be changed by editing the job.
 */
export const OVERRIDABLE: Readonly<Record<MismatchCode, boolean>> = {
  ...{ plate: true, maintenance: true, model: true, nozzle: true, plateType: true, volume: true, tag: true },
  ...{ notAllowed: true, material: true, colour: true, spoolElsewhere: true },
  ...{ otherPrinter: false, busy: false, retired: false, noPrinter: false, unapproved: false },
  ...{ noSpool: false, otherSpool: false, grams: false, shortfall: false },
  ...{ slots: true, runsOut: true, neededLater: true, offline: true, notReady: true },
};

const DAMAGING: ReadonlySet<MismatchCode> = new Set(['plate', 'maintenance', 'model']);

/** A connected printer really starts, so `anyway` does not override what could damage it or hurt someone. */
export const isOverridable = (code: MismatchCode, { connection }: Pick<Printer, 'connection'>): boolean =>
  OVERRIDABLE[code] && (connection === null || !DAMAGING.has(code));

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
  if (printer.print !== null || printer.connection?.external) reasons.push({ code: 'busy' });
  if (printer.state !== 'ready') reasons.push({ code: printer.state });
  const { plate } = job;
  const { printerModel, nozzleUm } = variantFor(job, printer);
  if (matchModel(printerModel, printer) === 'other') {
    const wants = new Set([job, ...job.alternateFiles].flatMap((file) => file.printerModel ?? []));
    reasons.push({ code: 'model', wants: [...wants], has: printer.model });
  }
  if (nozzleUm !== null && !hasNozzle(printer, nozzleUm))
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

/** Checks a filament's material family, and its colour if the job requires one. */
export function filamentMismatches(
  { material, colour, colourRequired }: Pick<JobMaterial, 'material' | 'colour' | 'colourRequired'>,
  filament: Filament,
): Mismatch[] {
  const reasons: Mismatch[] = [];
  if (material !== null && !isSameFamily(material, filament.material))
    reasons.push({ code: 'material', wants: material, has: filament.material });
  if (colourRequired && colour !== null && !colourMatches(colour, filament))
    reasons.push({ code: 'colour', wants: colour, has: filament.colour });
  return reasons;
}

/** Checks whether a spool is available to a job's material on a printer, whatever its weight. */
export function spoolMismatches(
  entry: JobMaterial,
  printer: Printer,
  { spool, filament }: SpoolWithFilament,
): Mismatch[] {
  const reasons: Mismatch[] = [];
  if (entry.spool !== null && entry.spool !== spool.id)
    reasons.push({ code: 'otherSpool', spool: entry.spool });
  if (spool.retired) reasons.push({ code: 'retired' });
  if (!isAllowed(printer, filament)) reasons.push({ code: 'notAllowed', material: filament.material });
  if (isPrintingElsewhere(spool, printer.id))
    reasons.push({ code: 'spoolElsewhere', printer: spool.printer ?? '' });
  return reasons;
}

const isSameFamily = (a: string, b: string) => a === b || materialFamily(a) === materialFamily(b);

export const isAllowed = ({ materials }: Printer, { material }: Filament) =>
  materials.length === 0 || materials.some((allowed) => isSameFamily(allowed, material));

/** Whether a spool is physically in use in a printer other than this one. */
export const isPrintingElsewhere = (spool: Spool, printer: string) =>
  spool.printingMg > 0 && spool.printer !== null && spool.printer !== printer;

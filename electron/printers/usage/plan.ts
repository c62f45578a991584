/** What a run's file would use if it were printed whole. Pure. */
import { USUAL_DIAMETER_UM } from '#shared/domain/filaments/schema.ts';
import type { Plate, PlateFilament } from '#shared/domain/files/schema.ts';
import { crossSection, FALLBACK_DENSITY, typicalDensity, weightOf } from '#shared/domain/files/weight.ts';
import type { Filament, LiveState, Print } from '#shared/domain/model.ts';
import { spoolsInTurn } from '#shared/domain/prints/schema.ts';
import { estimateOf } from '#shared/domain/prints/duration.ts';
import type { FileDetails } from '#shared/domain/prints/sighting-schema.ts';
import { MAX_MG, Parts, Seconds } from '#shared/domain/quantities.ts';
import { extrudedMm, type UsageProfile } from '../../files/usage/profile.ts';
import type { StoredFileInfo } from '../drivers/driver.ts';

type Stated = StoredFileInfo['filaments'][number];

/** `slot` and `spool` are those that a job's print was started with. */
export type PlannedFilament = Stated &
  Pick<PlateFilament, 'flushMg'> &
  Readonly<{ slot?: number | null; spool?: string }>;

export type Plan = Readonly<{
  /** Empty if the file is not known. */
  filaments: readonly PlannedFilament[];
  profile: UsageProfile | null;
  estimateSeconds: number | null;
  objects: number | null;
  /** The number of parts on the plate. Null means one part for each object. */
  parts: number | null;
  fileId: string | null;
  plateIndex: number | null;
  /** Whether the plan comes from a file that may not be the one that was printed. */
  isGuess: boolean;
  /** The result of `spoolsInTurn` for a job's print. */
  inTurn?: readonly string[];
}>;

export const NO_PLAN: Plan = {
  filaments: [],
  profile: null,
  estimateSeconds: null,
  objects: null,
  parts: null,
  fileId: null,
  plateIndex: null,
  isGuess: false,
};

const UNSTATED = { material: null, colourHex: null, weightMg: null, lengthMm: null };

/** Uses the product's density, or else the slicer's, or else one that is typical of the material. */
export function mgPerMm(filament: Filament | undefined, sliced: Stated): number {
  const { diameterUm = USUAL_DIAMETER_UM, densityMgPerCm3 = null } = filament ?? {};
  const area = crossSection(diameterUm / 1_000);
  if (densityMgPerCm3) return (area * densityMgPerCm3) / 1_000;
  if (sliced.weightMg && sliced.lengthMm) return sliced.weightMg / sliced.lengthMm;
  return area * (typicalDensity(filament?.material ?? sliced.material ?? '') ?? FALLBACK_DENSITY);
}

export const totalMm = ({ profile }: Plan, filament: Stated): number =>
  profile?.totalMm.get(filament.tool) ??
  (filament.lengthMm || (filament.weightMg ?? 0) / mgPerMm(undefined, filament));

/** The millimetres between two places, by tool. Without a profile, every tool and object is spread evenly. */
export function extruded(
  plan: Plan,
  from: number,
  to: number,
  skipped: readonly string[] = [],
): ReadonlyMap<number, number> {
  const { profile, filaments } = plan;
  const unknown = skipped.filter((name) => !profile?.objects.includes(name.toUpperCase())).length;
  const kept = Math.max(0, 1 - unknown / Math.max(plan.objects ?? plan.parts ?? 0, unknown + 1));
  const lengths = profile
    ? [...extrudedMm(profile, from, to, skipped)]
    : filaments.map((filament) => [filament.tool, totalMm(plan, filament) * Math.max(0, to - from)] as const);
  return new Map(lengths.map(([tool, mm]) => [tool, mm * kept]));
}

export function planOfPlate(plate: Plate, profile: UsageProfile | null, fileId: string | null): Plan {
  const stated = plate.filaments.map((filament) => ({
    ...filament,
    weightMg: filament.lengthMm ? filament.weightMg : weightOf(filament, filament.material ?? ''),
  }));
  const filaments = profile
    ? profile.tools.map((tool) => stated.find((filament) => filament.tool === tool) ?? { ...UNSTATED, tool })
    : stated.filter(({ weightMg, lengthMm }) => weightMg || lengthMm);
  const objects = profile?.objects.length || plate.objectCount;
  const { estimateSeconds, index: plateIndex } = plate;
  return { ...NO_PLAN, filaments, profile, estimateSeconds, objects, fileId, plateIndex };
}

export const planOfDescription = ({ filaments, estimateSeconds }: StoredFileInfo): Plan => ({
  ...NO_PLAN,
  filaments: filaments.filter(({ weightMg, lengthMm }) => weightMg || lengthMm),
  estimateSeconds,
});

/** The plan of a job's print. It uses the print's weights, not the file's, because a person may have changed them. */
export function planOfPrint(shop: LiveState, print: Print, profile: UsageProfile | null): Plan {
  const { materials, fileId, plateIndex, parts } = print;
  const plate = shop.files.get(fileId)?.plates.find(({ index }) => index === plateIndex);
  const filaments = materials.map(({ tool, slot, spool, weightMg }) => {
    const sliced = plate?.filaments.find((filament) => filament.tool === tool);
    return { ...UNSTATED, ...sliced, tool, slot, spool, weightMg };
  });
  const fits = profile?.tools.every((tool) => materials.some((material) => material.tool === tool)) === true;
  return {
    filaments,
    profile: fits ? profile : null,
    parts,
    fileId,
    plateIndex,
    isGuess: print.attempt === null,
    inTurn: spoolsInTurn(print),
    objects: profile?.objects.length || (plate?.objectCount ?? null),
    estimateSeconds: estimateOf(print, shop.jobs.get(print.job)),
  };
}

export const weightsOf = (plan: Plan): FileDetails['weights'] =>
  plan.filaments.map((filament) => ({
    tool: filament.tool,
    weightMg: Math.min(
      MAX_MG,
      Math.round(filament.weightMg ?? totalMm(plan, filament) * mgPerMm(undefined, filament)),
    ),
    ...(filament.material &&
      !plan.isGuess && {
        sliced: { material: filament.material.slice(0, 80).toWellFormed(), colour: filament.colourHex },
      }),
  }));

export function detailsOf(plan: Plan, plateIndex: number | null): FileDetails {
  return {
    weights: weightsOf(plan),
    estimateSeconds: Seconds.safeParse(Math.round(plan.estimateSeconds ?? 0)).data ?? null,
    parts: Parts.safeParse(plan.objects).data ?? 1,
    fileId: plan.isGuess ? null : plan.fileId,
    plateIndex: plateIndex ?? (plan.isGuess ? null : plan.plateIndex),
  };
}

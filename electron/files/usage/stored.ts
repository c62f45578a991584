/**
 * The stored form of a profile, kept beside its file. A null profile is stored too, so that a damaged file is read only
 * once.
 */
import { z } from 'zod';
import { PlateFilament } from '#shared/domain/files/schema.ts';
import { addTo } from '#shared/lib/maps.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';

/** Raise this whenever the same file would get another profile. Stored ones are then computed again. */
const VERSION = 4;

const isSorted = (values: readonly number[]) => values.every((value, n) => value >= (values[n - 1] ?? 0));
const Places = z.array(z.number().max(1)).refine(isSorted);
const Steps = z
  .object({ places: Places, values: z.array(z.number().nonnegative()) })
  .refine(({ places, values }) => places.length === values.length);
const Growth = Steps.refine(({ values }) => values.length >= 2 && isSorted(values));
const Curve = Growth.safeExtend({ tool: PlateFilament.shape.tool });
const Stored = z.object({
  version: z.literal(VERSION),
  profile: z
    .object({
      objects: z.array(z.string()),
      curves: z.array(Curve),
      parts: z.array(Curve.safeExtend({ object: z.int().nonnegative().nullable() })),
      layers: Places,
      percentages: Growth,
      toolChanges: Steps,
      flowChanges: Steps,
      lastLayerEnd: z.number().max(1).nullable(),
    })
    .nullable(),
});

/** Adds the fields that follow from the others. */
export function withTotals(profile: Omit<UsageProfile, 'tools' | 'totalMm'>): UsageProfile {
  const totalMm = new Map<number, number>();
  for (const { tool, values } of profile.curves.toSorted((a, b) => a.tool - b.tool))
    addTo(totalMm, tool, values.at(-1) ?? 0);
  return { ...profile, tools: [...totalMm.keys()], totalMm };
}

export const encodeProfile = (profile: UsageProfile | null): string =>
  JSON.stringify({
    version: VERSION,
    profile: profile && { ...profile, tools: undefined, totalMm: undefined },
  });

/** Undefined if the text is damaged or from another version. */
export function decodeProfile(text: string): UsageProfile | null | undefined {
  try {
    const { profile } = Stored.parse(JSON.parse(text));
    return profile && withTotals(profile);
  } catch {
    return undefined;
  }
}

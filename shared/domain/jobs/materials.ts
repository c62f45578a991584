/**
 * A job's list of materials. The job's `weightMg`, `material`, `colour` and `spool` summarise the list, and
 * commands accept them as a shorthand for a list of one.
 */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { MaterialName } from '../filaments/schema.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { MAX_MG, PositiveMg } from '../quantities.ts';
import { summariseMaterials } from './figures.ts';
import type { Refusal } from '../results.ts';
import type { Job, JobMaterial, JobView } from './schema.ts';
import { Id, requiredLine } from '../text.ts';

/** The slicer's extruder or filament number, counted from 0. It identifies a material within a job or print. */
export const Tool = z
  .int('must be a whole number')
  .min(0, 'must be at least 0')
  .max(MAX_TOOLS - 1, `must be at most ${MAX_TOOLS - 1}`);

/** A list with at most one item per tool. An item without a tool gets its position. */
export const perTool = <S extends z.ZodType<{ tool?: number | undefined }>>(item: S) =>
  z
    .array(item)
    .max(MAX_TOOLS, `must be at most ${MAX_TOOLS} materials`)
    .refine(
      (items) => new Set(items.map(({ tool }, position) => tool ?? position)).size === items.length,
      'must not repeat a tool',
    );

export const MaterialsInput = perTool(
  z.object({
    tool: Tool.optional(),
    material: MaterialName.nullable().default(null),
    colour: requiredLine(80).nullable().optional().meta({
      description: "Null accepts any. If it is omitted, a job with a library file keeps the file's.",
    }),
    colourRequired: z.boolean().optional().meta({ description: 'By default, true for a given colour.' }),
    weightMg: PositiveMg,
    spool: Id.nullable().default(null),
  }),
)
  .min(1, 'must not be empty')
  .refine((materials) => sumBy(materials, 'weightMg') <= MAX_MG, 'is too high');

const SHORTHAND = ['weightMg', 'material', 'colour', 'spool'] as const;
type Shorthand = Pick<JobView, (typeof SHORTHAND)[number]>;
export type MaterialFields = Shorthand & Pick<Job, 'materials'>;
export type GivenMaterials = readonly (z.output<typeof MaterialsInput>[number] &
  Pick<JobMaterial, 'otherColours' | 'position'>)[];

/** Returns the normalised list, in tool order, with the job fields that summarise it. */
export function withMaterials(given: GivenMaterials): MaterialFields {
  const materials = given
    .map(
      (
        { tool, material, colour = null, colourRequired = true, otherColours, position, weightMg, spool },
        index,
      ) => ({
        tool: tool ?? index,
        material,
        colour,
        colourRequired: colourRequired && colour !== null,
        ...(otherColours && { otherColours }),
        ...(position !== undefined && { position }),
        weightMg,
        spool,
      }),
    )
    .sort((a, b) => a.tool - b.tool);
  return { materials, ...summariseMaterials(materials) };
}

/**
 * Works out a job's materials from a command's list or shorthand. If it has both, they must agree.
 * @param job the job being edited, if any
 */
export function resolveMaterials(
  body: Partial<Shorthand> & Readonly<{ materials?: GivenMaterials }>,
  job?: MaterialFields,
): MaterialFields | Refusal {
  const list = body.materials ?? (job && job.materials.length > 1 ? job.materials : expand(body, job));
  if (list === null) return { code: 'noWeight', params: {} };
  const fields = withMaterials(list);
  // In a create command, null is the default, so it does not count as given.
  const isGiven = (value: unknown) => value !== undefined && (value !== null || job !== undefined);
  const field = SHORTHAND.find((name) => isGiven(body[name]) && body[name] !== fields[name]);
  if (field !== undefined) return { code: 'materialsConflict', params: { field } };
  if (list.some(({ material, spool }) => material === null && spool === null))
    return { code: 'noMaterial', params: {} };
  return fields;
}

/** Expands the shorthand to a list. Returns null if the weight is unknown. */
function expand(body: Partial<Shorthand>, job?: MaterialFields): GivenMaterials | null {
  const old = job?.materials[0];
  const {
    weightMg = old?.weightMg,
    material = old?.material ?? null,
    colour = old?.colour ?? null,
    spool = old?.spool ?? null,
  } = body;
  if (weightMg === undefined) return null;
  const colourRequired = colour === old?.colour ? old.colourRequired : true;
  return [{ ...old, material, colour, colourRequired, weightMg, spool }];
}

/** Whether the shorthand can fully represent these materials. */
export const fitsShorthand = (materials: readonly JobMaterial[]) =>
  materials.every(({ tool, colour, colourRequired }) => tool === 0 && (colourRequired || colour === null));

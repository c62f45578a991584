/** Validates the design that a line or a product wants printed, and finds the part with the same design. */
import { z } from 'zod';
import { MaterialName } from '../filaments/schema.ts';
import { resolveFiles } from '../jobs/files.ts';
import { resolveMaterials } from '../jobs/materials.ts';
import { PlateIndex, PositiveMg } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id, sameText } from '../text.ts';
import { byFile } from '../state/keys.ts';
import { Colour, type Design, type Part } from './schema.ts';

export const DesignInput = z.object({
  fileId: Id.meta({ description: 'A file in the library.' }),
  plateIndex: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
  colour: Colour.nullish().meta({ description: "A name or #rrggbb. By default, the file's." }),
  material: MaterialName.nullish().meta({ description: "By default, the file's." }),
  weightMg: PositiveMg.nullish().meta({ description: "For one plate. By default, the file's." }),
});
type DesignInput = z.output<typeof DesignInput>;

/** The fields of `job.create` that print a design. */
export const jobInputsOf = ({ fileId, plateIndex, colour, material, weightMg }: DesignInput) => ({
  fileId,
  plateIndex: plateIndex ?? null,
  colour: colour ?? null,
  material: material ?? null,
  weightMg: weightMg ?? undefined,
});

/** Returns the design with the name of its plate, or the refusal that a job for it would get. */
export function resolveDesign(draft: Draft, given: DesignInput): (Design & Pick<Part, 'name'>) | Refusal {
  const inputs = jobInputsOf(given);
  const job = resolveFiles(draft, inputs);
  if ('code' in job) return job;
  const materials = resolveMaterials(job);
  if ('code' in materials) return materials;
  return {
    ...inputs,
    plateIndex: job.plateIndex ?? 1,
    weightMg: given.weightMg ?? null,
    name: job.file ?? '',
  };
}

/** The weight is only an estimate, so it does not tell two designs apart. */
export const isSameDesign = (a: Design, b: Design) =>
  a.fileId === b.fileId &&
  a.plateIndex === b.plateIndex &&
  sameText(a.colour ?? '', b.colour ?? '') &&
  sameText(a.material ?? '', b.material ?? '');

export const findPart = (draft: Draft, design: Design): Part | undefined =>
  draft.find('parts', byFile(design.fileId)).find((part) => isSameDesign(part, design));

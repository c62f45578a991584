/** Turns a file's plates into jobs, and finds the details that the operator has to supply. */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Plate } from '#shared/domain/files/schema.ts';
import { missingFromPlate } from '#shared/domain/jobs/files.ts';
import { filamentsOf } from '#shared/domain/parts/plates.ts';
import { isCompleteMaterial as isMaterialComplete, materialsOf } from '#shared/domain/jobs/plates.ts';
import type { LibraryFile } from '#shared/domain/model.ts';

/** One plate of a file, or all of them if `plateIndex` is omitted. */
export const selectPlates = ({ plates }: LibraryFile, plateIndex?: number): readonly Plate[] =>
  plates.filter(({ index }) => index === (plateIndex ?? index));

/** Whether jobs can be created from these plates alone. */
export const isComplete = (plates: readonly Plate[]): boolean =>
  plates.every((plate) => missingFromPlate({ filaments: filamentsOf(plate) }).length === 0);

type Detail = 'material' | 'weightMg';
/** A detail of one filament that the file does not state. `name` identifies its form field. */
export type MissingDetail = Readonly<{ name: string; detail: Detail; plate: Plate; tool: number }>;

const fieldName = ({ index }: Plate, tool: number, detail: Detail) => `plate${index}-tool${tool}-${detail}`;

export function missingDetails(plates: readonly Plate[]): readonly MissingDetail[] {
  return plates.flatMap((plate) =>
    filamentsOf(plate).flatMap((filament) =>
      missingFromPlate({ ...plate, filaments: [filament] }).map((detail) => {
        const { tool } = filament;
        return { name: fieldName(plate, tool, detail), detail, plate, tool };
      }),
    ),
  );
}

/**
 * Returns one `job.create` per plate.
 * @param answers a material name or a weight in mg for each of `missingDetails`, by its name
 * @param printer undefined for any
 * @param part whose plate it is, if several people have sent the file
 */
export function jobsFor(
  fileId: string,
  plates: readonly Plate[],
  answers: Readonly<Record<string, string | number>> = {},
  printer?: string,
  part?: string,
): readonly SingleInput[] {
  return plates.map((plate) => {
    const job = {
      type: 'job.create',
      fileId,
      plateIndex: plate.index,
      ...(printer && { printer }),
      ...(part && { part }),
    } as const;
    if (isComplete([plate])) return job;
    const filaments = filamentsOf(plate).map((filament) => {
      const material = answers[fieldName(plate, filament.tool, 'material')];
      const weightMg = answers[fieldName(plate, filament.tool, 'weightMg')];
      return {
        ...filament,
        ...(typeof material === 'string' && { material }),
        ...(typeof weightMg === 'number' && { weightMg }),
      };
    });
    const materials = materialsOf(filaments);
    if (!materials.every(isMaterialComplete)) return job;
    // The job is sent without colours, so that the file's colours apply.
    return {
      ...job,
      materials: materials.map(({ tool, material, weightMg }) => ({ tool, material, weightMg })),
    };
  });
}

/** A batch is applied and undone as a whole. A single command is sent as it is, which gives it a better message. */
export function asOneCommand(commands: readonly SingleInput[]): CommandInput {
  const [only] = commands;
  return only !== undefined && commands.length === 1 ? only : { type: 'batch', commands: [...commands] };
}

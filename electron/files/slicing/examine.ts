/** Scans what a slicer has written, and refuses what no printer should get. */
import type { LibraryFile } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { setupOf } from '#shared/domain/parts/profiles.ts';
import { isInMaterial, mainMaterial } from '#shared/domain/parts/plates.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import type { Workspace } from './claims.ts';
import { sliceError } from './program.ts';

export function blameSlicer(error: unknown): never {
  const isDamaged =
    error instanceof SlicedFileError || (error instanceof LibraryError && error.code !== 'diskFull');
  throw isDamaged ? sliceError('badOutput', error) : error;
}

/** Rejects with SliceError unless the file has a whole plate in the profile's material. */
export async function examine({ library }: Workspace, profile: LibraryFile, path: string) {
  const { plate, outlines } = (await library.examine(path).catch(blameSlicer)) ?? {};
  const isPrintable =
    plate !== undefined &&
    !plate.mayBeCut &&
    plate.filaments.some((filament) => weightOf(filament, filament.material)) &&
    isInMaterial(setupOf(profile), mainMaterial(plate.filaments));
  if (!isPrintable || !outlines?.bodies.length) throw sliceError('badOutput');
  return { plate, outlines };
}

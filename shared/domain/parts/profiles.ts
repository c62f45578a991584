/** Decides which file is the profile for a printer model, nozzle and material. */
import { isExperimental } from '../files/profiles.ts';
import type { LibraryFile } from '../files/schema.ts';
import { edit } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import type { PartPlate } from './schema.ts';
import { isSameSetup, type Setup } from './suggestions.ts';

/** A file as the source of a profile: its printer model, nozzle and material. */
export const setupOf = (file: LibraryFile): Setup => ({ file, filaments: file.plates[0]?.filaments ?? [] });

/** Whether a profile needs no test part, or any workstation has sliced one with it. */
export const hasWorked = (draft: Draft, file: LibraryFile): boolean =>
  !isExperimental(file) ||
  [...draft.all('slicers')].some(({ tests }) =>
    tests.some(({ profile, problem }) => profile === file.id && !problem),
  );

/**
 * Retires the profiles that `file` replaces, since each printer model, nozzle and material has one profile
 * for each number of colours. A working profile stays until the new one has passed its test, so a file that
 * the slicer cannot use stops nothing.
 */
export function replaceProfiles(draft: Draft, file: LibraryFile): void {
  const works = hasWorked(draft, file);
  for (const other of [...draft.all('files')].filter(({ profile }) => profile !== null).sort(inIdOrder))
    if (
      other.id !== file.id &&
      setupOf(other).filaments.length === setupOf(file).filaments.length &&
      isSameSetup(setupOf(other), setupOf(file)) &&
      (works || !hasWorked(draft, other))
    )
      edit(draft, 'files', other.id, { profile: null });
}

/** Forgets failed tests, so that the test part is sliced again: those of one profile, or else of all. */
export function retryTests(draft: Draft, profile?: Id): void {
  for (const slicers of [...draft.all('slicers')]) {
    const tests = slicers.tests.filter(
      (test) => test.problem === null || test.profile !== (profile ?? test.profile),
    );
    if (tests.length < slicers.tests.length) draft.put('slicers', { ...slicers, tests });
  }
}

/**
 * The plate without its `isUnproven` mark, which goes once a person has approved a plate from the same
 * profile.
 */
export function asProven(entry: PartPlate): PartPlate {
  if (!entry.slice?.isUnproven) return entry;
  const { isUnproven: _isUnproven, ...slice } = entry.slice;
  return { ...entry, slice };
}

/** Which workstations can slice with a profile. */
import { canUse, isExperimental, slicerOf } from '../files/profiles.ts';
import type { LibraryFile } from '../files/schema.ts';
import type { Id } from '../text.ts';
import type { SliceProblem, Slicers } from './schema.ts';

export type IsOnline = (workstation: Id) => boolean;

/** How a workstation stands with a profile. An `untested` one has a `problem` if its last try was interrupted. */
export type Standing =
  | Readonly<{ code: 'ready' | 'wrongVersion'; version: string }>
  | Readonly<{ code: 'failed'; problem: SliceProblem }>
  | Readonly<{ code: 'untested'; problem?: SliceProblem }>
  | Readonly<{ code: 'missing' }>;

/** @param profile null for the conversion of a STEP file */
export function standingOf(slicers: Slicers | undefined, profile: LibraryFile | null): Standing {
  const program = slicers?.programs.find(({ name }) => name === slicerOf(profile));
  if (program === undefined) return { code: 'missing' };
  const { name, version, build } = program;
  if (!isExperimental(profile))
    return { code: canUse(name, version, profile) ? 'ready' : 'wrongVersion', version };
  const test = slicers?.tests.find((made) => made.profile === profile?.id && made.build === build);
  if (test === undefined) return { code: 'untested' };
  const { problem } = test;
  if (problem === null) return { code: 'ready', version: test.version };
  return problem.code === 'unavailable' ? { code: 'untested', problem } : { code: 'failed', problem };
}

export const canSlice = (slicers: Slicers | undefined, profile: LibraryFile | null): boolean =>
  standingOf(slicers, profile).code === 'ready';

type Records = Readonly<{ slicers: ReadonlyMap<Id, Slicers> }>;

export const hasSlicer = ({ slicers }: Records, profile: LibraryFile | null, isOnline: IsOnline): boolean =>
  slicers.values().some((workstation) => isOnline(workstation.id) && canSlice(workstation, profile));

const BEST_FIRST: readonly Standing['code'][] = ['ready', 'untested', 'failed', 'wrongVersion'];

/** How the shop stands with a profile, which is as the best of the workstations that are on. */
export function bestStanding(
  { slicers }: Records,
  profile: LibraryFile | null,
  isOnline: IsOnline,
): Standing {
  const standings = [...slicers.values()]
    .filter(({ id }) => isOnline(id))
    .map((found) => standingOf(found, profile));
  const [best] = BEST_FIRST.flatMap((code) => standings.filter((standing) => standing.code === code));
  return best ?? { code: 'missing' };
}

/** Which workstations can slice with a profile. */
import { canUse, isExperimental, slicerOf } from '../files/profiles.ts';
import type { LibraryFile } from '../files/schema.ts';
import type { Id } from '../text.ts';
import type { SliceProblem, Slicers } from './schema.ts';

export type IsOnline = (workstation: Id) => boolean;

/**
 * Whether a workstation can slice with a profile, and if not, why. `untested` has a `problem` if the last test was
 * interrupted.
 */
export type SlicerReadiness =
  | Readonly<{ code: 'ready' | 'wrongVersion'; version: string }>
  | Readonly<{ code: 'failed'; problem: SliceProblem }>
  | Readonly<{ code: 'untested'; problem?: SliceProblem }>
  | Readonly<{ code: 'missing' }>;

/**
 * Checks one workstation's slicers against a profile.
 * @param profile null for the conversion of a STEP file
 */
export function slicerReadiness(slicers: Slicers | undefined, profile: LibraryFile | null): SlicerReadiness {
  const program = slicers?.programs.find(({ name }) => name === slicerOf(profile));
  if (program === undefined) return { code: 'missing' };
  const { name, version, build } = program;
  if (!isExperimental(profile))
    return { code: canUse(name, version, profile) ? 'ready' : 'wrongVersion', version };
  const test = slicers?.tests.find(
    (candidate) => candidate.profile === profile?.id && candidate.build === build,
  );
  if (test === undefined) return { code: 'untested' };
  const { problem } = test;
  if (problem === null) return { code: 'ready', version: test.version };
  return problem.code === 'unavailable' ? { code: 'untested', problem } : { code: 'failed', problem };
}

export const canSlice = (slicers: Slicers | undefined, profile: LibraryFile | null): boolean =>
  slicerReadiness(slicers, profile).code === 'ready';

type Records = Readonly<{ slicers: ReadonlyMap<Id, Slicers> }>;

export const hasSlicer = ({ slicers }: Records, profile: LibraryFile | null, isOnline: IsOnline): boolean =>
  slicers.values().some((workstation) => isOnline(workstation.id) && canSlice(workstation, profile));

const BEST_FIRST: readonly SlicerReadiness['code'][] = ['ready', 'untested', 'failed', 'wrongVersion'];

/** The best readiness for a profile among the workstations that are online. */
export function bestReadiness(
  { slicers }: Records,
  profile: LibraryFile | null,
  isOnline: IsOnline,
): SlicerReadiness {
  const readinesses = [...slicers.values()]
    .filter(({ id }) => isOnline(id))
    .map((workstation) => slicerReadiness(workstation, profile));
  const [best] = BEST_FIRST.flatMap((code) => readinesses.filter((readiness) => readiness.code === code));
  return best ?? { code: 'missing' };
}

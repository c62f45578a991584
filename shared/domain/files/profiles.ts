/** The slicers that PrintRaft runs, and which sliced files can serve as their profiles. */
import { compareNatural } from '../../lib/strings.ts';
import { type LibraryFile, SLICER_NAMES } from './schema.ts';

export type SlicerName = (typeof SLICER_NAMES)[number];

type SlicerFacts = Readonly<{
  label: string;
  /** The file formats that include this slicer's settings. */
  formats: readonly LibraryFile['format'][];
  /** The oldest and the newest release that PrintRaft can run. A profile may come from an older one. */
  oldest: string;
  newest?: string;
  /** If true, each profile has to slice a test part first, and a person has to approve its first plate. */
  isExperimental: boolean;
}>;

export const SLICER_FACTS: Record<SlicerName, SlicerFacts> = {
  // Version 3 keeps its settings in another form, and takes other arguments.
  PrusaSlicer: {
    label: 'PrusaSlicer',
    formats: ['gcode', 'bgcode'],
    oldest: '0',
    newest: '2.9',
    isExperimental: false,
  },
  OrcaSlicer: { label: 'OrcaSlicer', formats: ['gcode', '3mf'], oldest: '2.4.2', isExperimental: true },
  BambuStudio: { label: 'Bambu Studio', formats: ['3mf'], oldest: '2.8', isExperimental: true },
};

/**
 * The slicer that made a profile. A task without a profile converts a STEP file, which only PrusaSlicer does.
 */
export const slicerOf = (profile: Pick<LibraryFile, 'slicer'> | null): SlicerName =>
  SLICER_NAMES.find((name) => name === profile?.slicer) ?? 'PrusaSlicer';

export const isExperimental = (profile: Pick<LibraryFile, 'slicer'> | null): boolean =>
  SLICER_FACTS[slicerOf(profile)].isExperimental;

/** A version as people say it: `02.08.01.55` is 2.8.1. */
export const shortVersion = (version: string | null, parts = 3): string =>
  (/^\d+(?:\.\d+)*/.exec(version ?? '')?.[0] ?? '0').split('.', parts).map(Number).join('.');

export function isSlicerTooNew(name: SlicerName, version: string | null): boolean {
  const { newest } = SLICER_FACTS[name];
  return newest !== undefined && Number.parseInt(version ?? '') > Number.parseInt(newest);
}

/**
 * The oldest slicer version that can use a profile: the release that made it, because a slicer ignores or fails on the
 * settings of later releases. Never below the oldest that PrintRaft can run.
 */
export function neededVersion(profile: LibraryFile | null, name = slicerOf(profile)): string {
  const { oldest } = SLICER_FACTS[name];
  const release = shortVersion(profile?.slicerVersion ?? null, 2);
  return compareNatural(release, oldest) > 0 ? release : oldest;
}

export const canUse = (name: SlicerName, version: string, profile: LibraryFile | null): boolean =>
  !isSlicerTooNew(name, version) && compareNatural(shortVersion(version), neededVersion(profile, name)) >= 0;

/** The tool numbers of a profile's filaments, counted from 0. */
export const toolsOf = ({ plates: [plate] }: LibraryFile): number[] =>
  plate?.filaments.map(({ tool }) => tool) ?? [];

/** Why a file cannot be a profile. Null if its slicer can load it, and it is for one or two filaments of one known material. */
export function whyNotProfile(file: LibraryFile): 'notProfile' | 'twoNozzles' | null {
  const name = slicerOf(file);
  const { filaments = [] } = file.plates[0] ?? {};
  const isLoadable =
    file.slicer === name &&
    SLICER_FACTS[name].formats.includes(file.format) &&
    !isSlicerTooNew(name, file.slicerVersion);
  if (isLoadable && filaments.some(({ side }) => side)) return 'twoNozzles';
  const isOneMaterial = filaments.every(({ material }) => material && material === filaments[0]?.material);
  return isLoadable && [1, 2].includes(filaments.length) && isOneMaterial ? null : 'notProfile';
}

/**
 * Whether a plate from this profile and slicer version has to wait for a person, because the slicer is
 * experimental and no such plate has been approved yet.
 */
export const isUnproven = (profile: LibraryFile, version: string | null): boolean =>
  isExperimental(profile) && !profile.approvedVersions.includes(version ?? '');

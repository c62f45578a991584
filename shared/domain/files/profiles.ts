/** The slicers that PrintRaft runs, and the files whose settings they can take. */
import { compareNatural } from '../../lib/strings.ts';
import { type LibraryFile, SLICER_NAMES } from './schema.ts';

export type SlicerName = (typeof SLICER_NAMES)[number];

type SlicerFacts = Readonly<{
  label: string;
  /** The file formats that include this slicer's settings. */
  formats: readonly LibraryFile['format'][];
  /** The first and the last release that PrintRaft can run. A profile may be older. */
  oldest: string;
  newest?: string;
  /** Each profile has to pass a test part, and its first plate waits for a person. */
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

/** The slicer that made a profile. Without one, the task is to convert a STEP file, which only PrusaSlicer does. */
export const slicerOf = (profile: Pick<LibraryFile, 'slicer'> | null): SlicerName =>
  SLICER_NAMES.find((name) => name === profile?.slicer) ?? 'PrusaSlicer';

export const isExperimental = (profile: Pick<LibraryFile, 'slicer'> | null): boolean =>
  SLICER_FACTS[slicerOf(profile)].isExperimental;

/** As people say it: `02.08.01.55` is 2.8.1. */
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

/** The filaments of a profile, by the slicer's numbers from 0. */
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

/** Whether a plate that this version slices with a profile is the first of its kind, and so has to wait for a person. */
export const isUnproven = (profile: LibraryFile, version: string | null): boolean =>
  isExperimental(profile) && !profile.approvedVersions.includes(version ?? '');

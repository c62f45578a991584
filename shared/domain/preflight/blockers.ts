/** How serious each blocker is, and what would remove it. */
import { compareMaterials } from '../filaments/materials.ts';
import { isGenericModel } from '../machines/models.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import type { Blocker, BlockerCode, BlockerOf } from './schema.ts';

/**
 * How a blocker affects a start by hand. Every blocker prevents an automatic start.
 * - `hard`: nothing starts.
 * - `soft`: a person may start after seeing and accepting it (`anyway`).
 * - `manual`: a person may start, and need not accept anything.
 */
export type Severity = 'hard' | 'soft' | 'manual';

const SOFT = new Set<BlockerCode>([
  'prompt',
  'slots',
  'plateType',
  'tag',
  'ejectHeight',
  'mayBeCut',
  'colour',
  'notAllowed',
  'spoolElsewhere',
  'slotInDoubt',
  'noFilament',
  'grams',
  'shortfall',
  'runsOut',
  'neededLater',
]);
const MANUAL = new Set<BlockerCode>([
  'heaters',
  'settling',
  'unknownModel',
  'unscanned',
  'changeByHand',
  'unknownPart',
  'sharedSpool',
  'unlinked',
]);

/**
 * Whether a `model` blocker exists only because nobody has said which model the printer is. The file may well
 * suit it.
 */
export const lacksModel = ({ has }: BlockerOf<'model'>): boolean => has !== null && isGenericModel(has);

export function severityOf(blocker: Blocker): Severity {
  switch (blocker.code) {
    case 'material':
      return compareMaterials(blocker.wants, blocker.has) === 'other' ? 'hard' : 'soft';
    case 'offline':
      // Unless the problem needs a person, the start can wait a little, and is checked again once the printer
      // answers.
      return blocker.problem === undefined ? 'soft' : 'hard';
    case 'model':
      return lacksModel(blocker) ? 'soft' : 'hard';
    case 'nozzle':
      return blocker.reported ? 'hard' : 'soft';
    case 'wrongSlot':
      // A person who starts the print at the printer can choose its slots there.
      return blocker.connected ? 'hard' : 'soft';
    case 'notLoaded':
      return blocker.certain ? 'hard' : blocker.has === null ? 'manual' : 'soft';
    default:
      return SOFT.has(blocker.code) ? 'soft' : MANUAL.has(blocker.code) ? 'manual' : 'hard';
  }
}

export const isHard = (blocker: Blocker): boolean => severityOf(blocker) === 'hard';

const UNAVAILABLE = [
  'busy',
  NEEDS_CLEARING,
  'maintenance',
  'retired',
  'fault',
  'offline',
  'switchedOff',
  'inUse',
  'prompt',
  'noStorage',
  'notReady',
  'heaters',
  'settling',
  'identityInDoubt',
  'faultReported',
] as const;

/** A blocker that is about the printer's present state, and so applies to every job alike. */
export type Unavailability = BlockerOf<(typeof UNAVAILABLE)[number]>;

export const isUnavailability = (blocker: Blocker): blocker is Unavailability =>
  UNAVAILABLE.some((code) => code === blocker.code) && !('slot' in blocker);

/**
 * Whether confirming the plate again would remove the blocker: a heater that someone has turned on, or a
 * prompt.
 */
export const needsConsent = ({ code }: Readonly<{ code: string }>): boolean =>
  code === 'heaters' || code === 'prompt';

/** Whether putting the mapping's spools into their slots would remove the blocker. */
export const needsLoading = ({ code }: Blocker): boolean => code === 'notLoaded' || code === 'wrongSlot';

/** The tools whose spool only has to be linked to its slot. */
export const toolsToLink = (blockers: readonly Blocker[]): number[] =>
  blockers.flatMap((blocker) => (blocker.code === 'notLoaded' && blocker.link ? blocker.tool : []));

const FIXED_BY_SLICING: ReadonlySet<BlockerCode> = new Set([
  'model',
  'format',
  'slicedMaterial',
  'changer',
  'missingTool',
  'volume',
]);

/** Whether only another file would remove the blocker. */
export const needsSlicing = ({ code }: Blocker): boolean => FIXED_BY_SLICING.has(code);

/**
 * A key for a blocker that a person has accepted. It includes the blocker's values, so that accepting PETG
 * instead of PCTG does not also accept another material.
 */
export function acceptanceKey(blocker: Blocker): string {
  // Accepting an empty sensor covers any tool.
  if (blocker.code === 'noFilament') return blocker.code;
  // The slot is left out of the key, since a spool from the shelf has none yet.
  if (blocker.code === 'material' || blocker.code === 'colour')
    return JSON.stringify([blocker.code, blocker.wants, blocker.has]);
  const values = Object.entries<unknown>(blocker);
  return JSON.stringify(values.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value));
}

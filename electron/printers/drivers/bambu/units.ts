/** The kinds of AMS, and how each numbers its trays. The numbering follows Bambu Studio. */
import { bitsOf, type Unit } from './messages.ts';

export const TRAYS_PER_AMS = 4;
export const AMS_LITE_OF_A2L = 16;
export const FIRST_LITE_BIT = 24;
/** An AMS HT has one tray. */
export const FIRST_HT_UNIT = 128;
const MAX_AMS = 4;
const MAX_HT = 8;
/** The kinds up to this one are told apart by their unit's id. */
const LAST_KIND_BY_ID = 5;

/** `firstBit` is in `tray_exist_bits`, `unitBit` in `ams_exist_bits`, and `firstId` in `ams_mapping`. */
type Layout = Readonly<{
  labels: readonly string[];
  unitBit: number;
  firstBit: number;
  firstId: number;
  /** Tray n feeds hotend n of a rack. */
  feedsRack?: true;
  /** It recognises a spool by itself, but a person has to load the filament into the hotend. */
  isLoadedByHand?: true;
}>;

const letter = (index: number) => String.fromCharCode('A'.charCodeAt(0) + index);
const numbered = (name: string, length = TRAYS_PER_AMS) =>
  Array.from({ length }, (_, index) => `${name}${index + 1}`);

/** The AMS 3H of the H3C and the AMS 3P of the P3C. Their ids vary, so the usual one counts only without a kind. */
const RACK_UNITS = [
  { kind: 6, usualId: 32, labels: numbered('3H-', 9), unitBit: 13, firstId: 28 },
  { kind: 7, usualId: 33, labels: numbered('3P-', 7), unitBit: 14, firstId: 37, isLoadedByHand: true },
] as const;

/** Null for a unit of an unknown kind. */
export function layoutOf({ id, info = '0' }: Pick<Unit, 'id' | 'info'>): Layout | null {
  const kind = bitsOf(info, 0, 4);
  const rack = RACK_UNITS.find((unit) => (kind === 0 ? unit.usualId === id : unit.kind === kind));
  if (rack) return { ...rack, firstBit: rack.firstId, feedsRack: true };
  if (kind > LAST_KIND_BY_ID) return null;
  const first = id * TRAYS_PER_AMS;
  const ht = id - FIRST_HT_UNIT;
  if (id < MAX_AMS) return { labels: numbered(letter(id)), unitBit: id, firstBit: first, firstId: first };
  if (id === AMS_LITE_OF_A2L)
    return { labels: numbered('Lite-'), unitBit: 12, firstBit: FIRST_LITE_BIT, firstId: 0 };
  if (ht >= 0 && ht < MAX_HT)
    return { labels: [`HT-${letter(ht)}`], unitBit: 4 + ht, firstBit: 16 + ht, firstId: id };
  return null;
}

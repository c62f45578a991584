/** What each of a printer's slots holds: what the printer reports, the spool that is linked to it, and whether they agree. */
import { newRecord } from '../fields.ts';
import { difference, toOklab } from '../filaments/colour-space.ts';
import {
  colourDistance,
  colourHex,
  colourMatches,
  isHex,
  materialFamily,
  normalizeColour,
} from '../filaments/matching.ts';
import { familyOf, hasOtherProfile, refineMaterial } from '../filaments/materials.ts';
import { filamentFields } from '../filaments/schema.ts';
import { SCREEN_COLOURS } from '../filaments/vocabulary.ts';
import { memoize } from '../memoize.ts';
import type { Filament, Printer, Shop, Spool } from '../model.ts';
import { byId, type Id } from '../text.ts';
import { type Machine, type TrayFacts, UNKNOWN_MACHINE } from './schema.ts';

export type SpoolWithFilament = Readonly<{ spool: Spool; filament: Filament }>;

/** A filament as far as it is known. `material` is a family, and `colour` is a name or `#rrggbb`. */
export type Content = Readonly<{ material: string | null; colour: string | null; hex: string | null }>;

export type SlotState = Readonly<{
  /** Counts from 1. */
  slot: number;
  /** The printer's own name for the slot, or else its number. */
  label: string;
  tray: TrayFacts | undefined;
  linked: SpoolWithFilament | undefined;
  /**
   * Whether the linked spool may not be what the slot holds. If so, nothing starts on it automatically, and
   * no filament is deducted from it.
   */
  inDoubt: boolean;
  /**
   * The printer says that there is no filament, or that the slot's unit, such as an AMS, is no longer
   * connected.
   */
  empty: boolean;
  /**
   * The slot's filament, from the linked spool or from what a person has entered. If there is neither, or the
   * printer's report contradicts them, it is that report. Null if nothing is known.
   */
  content: Content | null;
  /** Whether a person has entered `content`. */
  isStated: boolean;
  /**
   * `content` as a filament, if the slot has no linked spool and its material and colour can be trusted. Its
   * weight is not known.
   */
  unrecorded: Filament | undefined;
}>;

const BLANK_FILAMENT = newRecord(filamentFields, { id: '', material: '', colour: '', createdAt: 0 });

/** A stand-in `Filament` without a record, so that the rules that compare filaments can use it. */
export const describedAs = (material: string, colour: string): Filament => ({
  ...BLANK_FILAMENT,
  material,
  colour,
  hex: isHex(colour) ? colourHex(colour) : null,
});

export const contentOf = (filament: Filament): Content => ({
  material: familyOf(filament),
  colour: filament.colour,
  hex: filament.hex,
});

/** The filament that a tray reports. Null if the tray is empty or describes nothing. */
export function reportedContent(tray: TrayFacts | undefined): Content | null {
  if (tray === undefined || tray.loaded === false) return null;
  // A bare number is a code that the driver could not look up.
  const type = tray.material === null || /^\d+$/.test(tray.material) ? null : tray.material;
  const material = type && materialFamily(refineMaterial(type, { profileId: tray.profileId }));
  const hex = tray.colourHex;
  return material === null && hex === null ? null : { material, colour: hex, hex };
}

/**
 * The colours on a printer's screen that a person might pick for this hex value: the nearest, and any that
 * are nearly as close.
 */
const choicesFor = memoize((hex) => {
  const distances = SCREEN_COLOURS.map((choice) => difference(toOklab(choice), toOklab(hex)));
  const limit = 1.25 * Math.min(...distances);
  return SCREEN_COLOURS.filter((_, index) => (distances[index] ?? Infinity) <= limit);
});

/** Whether a printer might report this colour for the filament. */
function mayLookLike(reported: string, filament: Filament): boolean {
  const { colour, moreHexes } = filament;
  const filamentHex = filament.hex ?? colourHex(colour);
  if (
    filamentHex === null ||
    colourMatches(reported, filament) ||
    colourMatches(reported, { colour, hex: null })
  )
    return true;
  const isColourless = /^(clear|natural)$/.test(normalizeColour(colour));
  return [filamentHex, ...moreHexes, ...(isColourless ? ['#ffffff', '#bcbcbc'] : [])].some(
    (hex) => colourMatches(reported, { colour: hex, hex }) || choicesFor(hex).includes(reported),
  );
}

/**
 * Whether a tray cannot be holding this filament. A tray that reports PLA may hold PLA-CF, unless its profile rules
 * that out.
 */
export function contradicts(tray: TrayFacts | undefined, filament: Filament): boolean {
  if (tray?.loaded === false) return true;
  const { material = null, hex = null } = reportedContent(tray) ?? {};
  const family = familyOf(filament);
  if (material !== null && material !== family)
    if (!family.startsWith(`${material}-`) || hasOtherProfile(family, tray?.profileId ?? '')) return true;
  return hex !== null && !mayLookLike(hex, filament);
}

/**
 * Whether a tray's report matches this filament. If the tray has a colour and the filament's is unknown, the report
 * neither contradicts nor matches it.
 */
export function resembles(tray: TrayFacts | undefined, filament: Filament): boolean {
  const content = reportedContent(tray);
  if (content === null || contradicts(tray, filament)) return false;
  return content.hex === null || (filament.hex ?? colourHex(filament.colour)) !== null;
}

/** A tray's tag, unless it is only a Spoolman id that someone has entered. */
export const rfidOf = ({ tag }: TrayFacts): string | null => (tag?.startsWith('spoolman:') ? null : tag);

/**
 * Whether the tray reads an RFID tag other than the spool's.
 * @param tag the spool's tag, which is empty if it is not known
 */
export const hasOtherTag = (tray: TrayFacts | undefined, tag: string): boolean =>
  tray !== undefined && tag !== '' && (rfidOf(tray) ?? tag) !== tag;

/** A key that is equal for reports that describe the same filament. */
export const descriptionOf = (tray: TrayFacts | undefined): string =>
  JSON.stringify([tray?.material, tray?.colourHex, tray?.profileId, tray?.tag]);

/** Whether a tray cannot be holding this spool, and no person has said that it does. */
export function disagrees(tray: TrayFacts, { spool, filament }: SpoolWithFilament): boolean {
  if (tray.loaded !== false && spool.link.accepted !== null && spool.link.accepted === descriptionOf(tray))
    return false;
  return hasOtherTag(tray, spool.tag) || contradicts(tray, filament);
}

/**
 * Whether a tray has lost its description. A printer forgets it when the spool is taken out, which may be the only sign
 * of a quick swap.
 */
export const hasGoneBlank = (before: TrayFacts | undefined, tray: TrayFacts): boolean =>
  before?.label === tray.label &&
  tray.loaded !== false &&
  reportedContent(before) !== null &&
  reportedContent(tray) === null;

/**
 * What a person has said that a slot holds. Undefined if its tray has been emptied, or refilled with
 * something else, since the report `before`.
 */
export function statedIn(
  { stated }: Printer,
  slot: number,
  before: TrayFacts | undefined,
  tray: TrayFacts | undefined,
): Filament | undefined {
  const statedFilament = stated.find((statement) => statement.slot === slot);
  if (statedFilament === undefined || (before && before.label !== tray?.label)) return undefined;
  const filament = describedAs(statedFilament.material, statedFilament.colour);
  if (tray === undefined) return filament;
  if (tray.loaded === false) return before?.loaded === false ? filament : undefined;
  if (descriptionOf(before) === descriptionOf(tray)) return filament;
  const isOther =
    contradicts(tray, filament) || hasGoneBlank(before, tray) || hasOtherTag(tray, before?.tag ?? '');
  return isOther ? undefined : filament;
}

/**
 * Whether a tray has this spool's tag. A Spoolman id counts only if the filament agrees too, since the
 * changer may use another Spoolman server, whose ids mean other spools.
 */
export const hasTagOf = (tray: TrayFacts, { spool, filament }: SpoolWithFilament): boolean =>
  tray.tag === spool.tag || (tray.tag === `spoolman:${spool.spoolman.id}` && !contradicts(tray, filament));

/** The number of slots. If the printer lists its trays, that overrides its record. */
export const slotCount = (printer: Printer, { trays }: Machine): number =>
  trays.length === 0 ? printer.slots : Math.max(...trays.map(({ slot }) => slot));

/** The printer's own name for a slot, or else its number. */
export const slotLabel = (printer: Printer | undefined, slot: number): string =>
  printer?.connection?.machine.trays.find((tray) => tray.slot === slot)?.label ?? String(slot);

/** Returns one state for each slot, starting with slot 1. */
export function slotStates(
  printer: Printer,
  machine: Machine,
  find: (spool: Id) => SpoolWithFilament | undefined,
): readonly SlotState[] {
  const { trays } = machine;
  return Array.from({ length: slotCount(printer, machine) }, (_, index) => {
    const slot = index + 1;
    const tray = trays.find((candidate) => candidate.slot === slot);
    const linked = find(printer.loaded[index] ?? '');
    const committed = printer.connection?.machine.trays.find((candidate) => candidate.slot === slot);
    const stated = linked ? undefined : statedIn(printer, slot, committed, tray);
    // A spool holder's sensor may sit behind the extruder and miss loaded filament, so a person's word
    // overrules it.
    const empty = tray === undefined ? trays.length > 0 : tray.loaded === false && !(tray.external && stated);
    const isContradicted =
      linked !== undefined &&
      (tray === undefined ? empty : disagrees(tray, linked) || hasGoneBlank(committed, tray));
    const known = isContradicted || (empty && !linked) ? undefined : (linked?.filament ?? stated);
    const content = known ? contentOf(known) : reportedContent(tray);
    // The tray's report is ignored after its spool was unloaded in the records (`vacated`), because the tray
    // keeps describing that spool.
    const isReported =
      !printer.loaded[index] &&
      !isIdleHolder(tray, trays) &&
      !printer.connection?.vacated?.includes(tray?.label ?? '');
    const reported =
      isReported && content?.material && content.hex ? describedAs(content.material, content.hex) : undefined;
    return {
      slot,
      label: tray?.label ?? String(slot),
      tray,
      linked,
      inDoubt: isContradicted || (linked?.spool.doubt ?? null) !== null,
      empty,
      content,
      isStated: stated !== undefined,
      unrecorded: empty ? undefined : (stated ?? reported),
    };
  });
}

/** A printer's slots, as the records have them, or with what it has `reported` since. */
export const recordedSlots = (
  { spools, filaments }: { [T in 'spools' | 'filaments']: Pick<Shop[T], 'get'> },
  printer: Printer,
  reported?: Machine | null,
) =>
  slotStates(printer, reported ?? printer.connection?.machine ?? UNKNOWN_MACHINE, (id) => {
    const spool = spools.get(id);
    const filament = filaments.get(spool?.filament);
    return spool && filament && { spool, filament };
  });

/** Each slot's `unrecorded` filament, as the records have it. */
export const unrecordedIn = (printer: Printer) =>
  slotStates(printer, printer.connection?.machine ?? UNKNOWN_MACHINE, () => undefined).map(
    ({ unrecorded }) => unrecorded,
  );

/**
 * What a slot holds if no spool's weight accounts for it: filament that has no spool record, or that contradicts the
 * recorded spool. Otherwise null.
 */
export function uncountedIn(slot: SlotState, slots: readonly SlotState[]): Content | null {
  const { unrecorded, linked, inDoubt, content, tray } = slot;
  if (unrecorded) return content;
  const isUnaccounted = linked ? inDoubt && contradicts(tray, linked.filament) : content?.hex === null;
  return isUnaccounted && !isIdleHolder(tray, slots) ? reportedContent(tray) : null;
}

/**
 * Whether a tray is an external spool holder that may well be empty. On a printer with other slots, a holder
 * keeps reporting the last filament that was entered.
 */
export const isIdleHolder = (tray: TrayFacts | undefined, slots: readonly unknown[]): boolean =>
  tray?.external === true && tray.loaded !== true && slots.length > 1;

/** Whether a slot may hold filament that nobody has described. */
export const isBlank = ({ linked, content, empty, tray }: SlotState, slots: readonly SlotState[]): boolean =>
  linked === undefined && content === null && !empty && !isIdleHolder(tray, slots);

/** Whether a spool that the records have on the shelf may be in the slot. If not, nobody is asked which spool it holds. */
export function mayHoldShelved(
  { tray, isStated }: SlotState,
  spools: Iterable<Spool>,
  filamentOf: (id: Id) => Filament | undefined,
): boolean {
  if (isStated) return false;
  for (const spool of spools) {
    const filament = spool.printer === null && !spool.retired ? filamentOf(spool.filament) : undefined;
    if (filament && (!tray || tray.loaded === false || !disagrees(tray, { spool, filament }))) return true;
  }
  return false;
}

/**
 * The spools that a tray may be holding, best first: the one with its tag, then those that are not in a printer, the
 * exact material, the nearest colour, and the emptiest. Empty if the tray describes nothing.
 */
export function likelySpools(
  tray: TrayFacts,
  spools: Iterable<SpoolWithFilament>,
): readonly SpoolWithFilament[] {
  const content = reportedContent(tray);
  const ranked = [...spools].flatMap((found) => {
    const { spool, filament } = found;
    const isTagged = hasTagOf(tray, found);
    if (spool.retired || spool.printingMg > 0) return [];
    if (!isTagged && (spool.remainingMg === 0 || !resembles(tray, filament) || hasOtherTag(tray, spool.tag)))
      return [];
    const isOtherVariant = familyOf(filament) !== content?.material;
    const distance = content?.hex ? colourDistance(content.hex, filament) : 0;
    const ranks = [!isTagged, spool.printer !== null, isOtherVariant, distance, spool.remainingMg];
    return { found, ranks: ranks.map(Number) };
  });
  ranked.sort(
    (a, b) =>
      a.ranks.map((rank, index) => rank - (b.ranks[index] ?? 0)).find(Boolean) ??
      byId(a.found.spool.id, b.found.spool.id),
  );
  return ranked.map(({ found }) => found);
}

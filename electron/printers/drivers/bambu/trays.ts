/** Translates between PrintRaft's slots and Bambu Lab's units and trays. */
import { isColourless } from '#shared/domain/filaments/matching.ts';
import type { Nozzle, Tray } from '#shared/contract/printer-status.ts';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import { nozzlesOf } from './machine.ts';
import { bitsOf, hasBit, type Hotend, type Print, type TrayFields, type Unit } from './messages.ts';
import { fedHotends } from './rack.ts';
import { AMS_LITE_OF_A2L, FIRST_HT_UNIT, FIRST_LITE_BIT, layoutOf, TRAYS_PER_AMS } from './units.ts';

const MAX_TRAYS = 40;
const LEFT_HOLDER = 254;
const MAIN_HOLDER = 255;
const NO_AMS_TRAY = -1;
const NONE = 255;
const UNUSED = { ams_id: NONE, slot_id: NONE };
/** The value in place of a unit's extruder if a Filament Track Switch lets the unit feed either. */
const TRACK_SWITCH = 0xe;

type Position = Readonly<{
  unit: number;
  index: number;
  /** The tray's number in `ams_mapping`. Null in an unknown unit. */
  flatId: number | null;
  label: string;
  loaded: boolean | null;
  /** The extruder that the tray feeds, or on an H3C or P3C the hotend. Undefined if the printer does not say. */
  extruder: number | undefined;
  fields: TrayFields | undefined;
}>;

/** An unplugged unit leaves a null for each tray. */
function unitPositions(status: Print, { id: unit, info, tray = [], unplugged }: Unit): (Position | null)[] {
  const layout = layoutOf({ id: unit, info });
  const bits = status.ams?.tray_exist_bits;
  const hotends = fedHotends(status);
  // An ordinary AMS may be plugged into any input of a rack.
  const extruder = info === undefined || hotends.length > 0 ? undefined : bitsOf(info, 8, 4);
  const known = layout?.labels.map((label, index): Position => {
    const isPresent = bits === undefined ? null : hasBit(bits, layout.firstBit + index);
    // The printer would start, and then stop for lack of filament (Bambuddy, issue 4051).
    const isUnfed = layout.isLoadedByHand && !isIn(hotends[index], unit, index);
    const loaded = isUnfed ? false : isPresent;
    // An emptied AMS HT goes on describing its last spool.
    const fields = loaded === false ? undefined : tray.find(({ id = 0 }) => id === index);
    const feeds = layout.feedsRack ? index : extruder;
    return { unit, index, flatId: layout.firstId + index, label, loaded, extruder: feeds, fields };
  });
  const positions =
    known ??
    tray.map((fields, order): Position => {
      const index = fields.id ?? order;
      return { unit, index, flatId: null, label: `AMS ${unit}-${index + 1}`, loaded: null, extruder, fields };
    });
  return positions.map((position) => (unplugged ? null : position));
}

const isIn = (hotend: Hotend | undefined, unit: number, index: number) =>
  hotend?.snow === ((unit << 8) | index);

/** Input 255 feeds the first extruder or hotend, 254 the second, and so on. */
function holderPositions(status: Print): Position[] {
  const { vir_slot, vt_tray } = status;
  const holders = vir_slot?.length ? vir_slot : vt_tray ? [vt_tray] : [];
  const hasRack = fedHotends(status).length > 0;
  return holders
    .toSorted((a, b) => ((a.id ?? 0) - (b.id ?? 0)) * (hasRack ? -1 : 1))
    .map((fields): Position => {
      // A single holder is addressed as 255, even where it reports itself as 254.
      const isSingle = holders.length === 1 && !hasRack;
      const hasOwnId = hasRack || (!isSingle && fields.id === LEFT_HOLDER);
      const unit = hasOwnId ? (fields.id ?? MAIN_HOLDER) : MAIN_HOLDER;
      const extruder = MAIN_HOLDER - unit;
      const name = hasRack ? extruder + 1 : unit === LEFT_HOLDER ? 'L' : 'R';
      const label = isSingle ? 'Ext' : `Ext-${name}`;
      return { unit, index: 0, flatId: NO_AMS_TRAY, label, loaded: null, extruder, fields };
    });
}

/** The printer's tray positions in slot order: each AMS, each AMS HT, the external holders, then unknown units. */
function positionsOf(status: Print): (Position | null)[] {
  const units = (status.ams?.ams ?? []).toSorted((a, b) => a.id - b.id);
  const internal = (isKnown: boolean) =>
    units
      .filter((unit) => (layoutOf(unit) !== null) === isKnown)
      .flatMap((unit) => unitPositions(status, unit));
  return [...internal(true), ...holderPositions(status), ...internal(false)].slice(0, MAX_TRAYS);
}

/** Returns the tray that feeds the active extruder, `none`, or undefined if that is not known. */
function feedingOf(status: Print, positions: readonly Position[]): Position | 'none' | undefined {
  const { ams, device } = status;
  const { info: extruders = [], state = 0 } = device?.extruder ?? {};
  const snow = extruders.find(({ id }) => id === ((state >> 4) & 0xf))?.snow;
  const named = positions.find(({ unit, index }) => ((unit << 8) | index) === snow);
  if (named) return named;
  const isNone = snow !== undefined && (snow & 0xff) === NONE;
  // With two extruders or a rack, `tray_now` does not say which unit is meant.
  const now = extruders.length > 1 || fedHotends(status).length > 0 ? undefined : ams?.tray_now;
  if (now === undefined) return isNone ? 'none' : undefined;
  if (now === NONE) return 'none';
  // A P2S counts within the unit (Bambuddy, issue 420), which only `snow` would name.
  if (isNone && now < TRAYS_PER_AMS && (ams?.ams?.length ?? 0) > 1) return undefined;
  const flatId = now === LEFT_HOLDER ? NO_AMS_TRAY : now;
  // An A2L numbers its AMS lite like its presence bits, or from 0.
  return positions.find(
    (position) =>
      position.flatId === flatId ||
      (position.unit === AMS_LITE_OF_A2L && FIRST_LITE_BIT + position.index === now),
  );
}

/** The spool's tag, from `tray_uuid`, because `tag_uid` differs between the two sides of a spool. */
const tagOf = ({ fields }: Position) =>
  fields?.tray_uuid && /[^0]/.test(fields.tray_uuid) ? fields.tray_uuid : null;

function feedableNozzles({ extruder = -1 }: Position, nozzles: readonly Nozzle[]): number[] | null {
  const all = [...nozzles.keys()];
  if (all.length === 1 || (all.length > 1 && extruder === TRACK_SWITCH)) return all;
  const side = nozzles[extruder]?.side;
  if (side === undefined) return null;
  return side === null ? [extruder] : all.filter((index) => nozzles[index]?.side === side);
}

/** The slots of an unplugged unit are left out, and the others keep their numbers. */
export function traysOf(status: Print): Tray[] {
  const positions = positionsOf(status);
  const feeding = feedingOf(
    status,
    positions.filter((position) => position !== null),
  );
  const nozzles = nozzlesOf(status);
  return positions.flatMap((position, index) => {
    if (position === null) return [];
    const { label, flatId, loaded, fields } = position;
    const described = fields?.tray_type ? fields : {};
    // Clear filament is a fully transparent black.
    const [rgb] = /^[0-9a-f]{6}(?!00)/.exec(described.tray_color?.toLowerCase() ?? '') ?? [];
    return {
      slot: index + 1,
      label,
      external: flatId === NO_AMS_TRAY,
      loaded,
      material: described.tray_type ?? null,
      colourHex: rgb === undefined || isColourless(described.tray_color ?? '') ? null : `#${rgb}`,
      profileId: described.tray_info_idx || null,
      tag: tagOf(position),
      nozzles: feedableNozzles(position, nozzles),
      feeding: feeding === undefined ? null : feeding === position,
    };
  });
}

/** The spool holder has no sensor. Without an AMS or a second extruder, the extruder's sensor watches its filament. */
export const isHolderEmpty = (status: Print): boolean =>
  status.hw_switch_state === 0 && !status.ams?.ams?.length && nozzlesOf(status).length < 2;

/** The label and the slots of an AMS. Null if it is unplugged or of an unknown kind. */
export function placeOfUnit(
  status: Print,
  unit: number,
): Readonly<{ label: string; slots: number[] }> | null {
  const slots = positionsOf(status).flatMap((position, index) => (position?.unit === unit ? index + 1 : []));
  const info = status.ams?.ams?.find(({ id }) => id === unit)?.info;
  const [first] = layoutOf({ id: unit, info })?.labels ?? [];
  return first === undefined || slots.length === 0
    ? null
    : { label: `AMS ${first.replace(/-?1$/, '')}`, slots };
}

/** Marks the units that have gone since `before`, and keeps them, so that the slots after them do not move. */
export function keepUnplugged(before: Print, status: Print): Print {
  if (status.ams === undefined || status.ams === before.ams) return status;
  const oldBits = before.ams?.ams_exist_bits;
  const bits = status.ams.ams_exist_bits;
  const listed = (status.ams.ams ?? []).map((unit) => {
    const bit = layoutOf(unit)?.unitBit;
    if (bit === undefined || oldBits === undefined || bits === undefined) return unit;
    // A delta cannot remove a unit from the list.
    return hasBit(bits, bit) === hasBit(oldBits, bit) ? unit : { ...unit, unplugged: !hasBit(bits, bit) };
  });
  const missing = (before.ams?.ams ?? []).filter(({ id }) => !listed.some((unit) => unit.id === id));
  const units = [...listed, ...missing.map((unit) => ({ ...unit, unplugged: true }))];
  return { ...status, ams: { ...status.ams, ams: units } };
}

/** How `ams_filament_setting` names a slot. Null if it has a tag, or if its unit is unknown. */
export function trayAddress(status: Print, slot: number) {
  const position = positionsOf(status)[slot - 1];
  if (typeof position?.flatId !== 'number' || tagOf(position) !== null) return null;
  const { unit, index, label } = position;
  // A P1S refuses a `tray_id` of 0 for its holder (Bambuddy, issue 1279).
  return { ams_id: unit, tray_id: label === 'Ext' ? LEFT_HOLDER : index, slot_id: index };
}

/** The slot of each tool, as `isNamed` matches them. Empty if no tool has a known slot. */
function slotsWhere<T>(
  status: Print,
  tools: readonly T[],
  isNamed: (position: Position, tool: T) => boolean,
) {
  const positions = positionsOf(status);
  const slots = tools
    .slice(0, MAX_TOOLS)
    .map(
      (tool) => positions.findIndex((position) => position !== null && isNamed(position, tool)) + 1 || null,
    );
  return slots.some((slot) => slot !== null) ? slots : [];
}

/** The slot of each tool, from numbers that hold a unit and a tray in a byte each. */
export const mappedSlots = (status: Print, mapping: readonly number[]): (number | null)[] =>
  slotsWhere(
    status,
    mapping,
    ({ unit, index, label }, both) =>
      ((unit << 8) | index) === both || (label === 'Ext' && both === LEFT_HOLDER << 8),
  );

/** The slot of each tool, from anyone's `project_file`. */
export function commandedSlots(status: Print, command: Print): (number | null)[] {
  const { use_ams, ams_mapping = [], ams_mapping2 = [] } = command;
  const detailed = mappedSlots(
    status,
    ams_mapping2.map(({ ams_id, slot_id }) => (ams_id << 8) | slot_id),
  );
  if (detailed.length > 0) return detailed;
  if (use_ams === false)
    return slotsWhere(status, ams_mapping.length > 0 ? ams_mapping : [0], ({ label }) => label === 'Ext');
  return slotsWhere(status, ams_mapping, ({ unit, flatId, label }, id) => {
    if (label === 'Ext') return id === LEFT_HOLDER;
    // A start on the printer's screen numbers an AMS HT like any other unit (Bambuddy, issue 3947).
    const isHt = unit >= FIRST_HT_UNIT && flatId === unit;
    return id !== NO_AMS_TRAY && (id === flatId || (isHt && id === unit * TRAYS_PER_AMS));
  });
}

/** Returns the mapping fields of `project_file`, indexed by tool. Throws `trayMissing` rather than let the printer guess. */
export function amsMapping(status: Print, trays: StartRequest['trays']) {
  const positions = positionsOf(status);
  const isInAms = (position?: Position | null) => (position ? position.flatId !== NO_AMS_TRAY : false);
  if (trays.length === 0 && positions.some(isInAms)) throw new DriverError('trayMissing');
  const byTool: (Position | undefined)[] = [];
  for (const { tool, slot } of trays) {
    const position = positions[slot - 1];
    if (
      typeof position?.flatId !== 'number' ||
      (isInAms(position) && !(position.loaded ?? position.fields?.tray_type))
    )
      throw new DriverError('trayMissing', position?.label);
    byTool[tool] = position;
  }
  return {
    use_ams: byTool.some(isInAms),
    ams_mapping: Array.from(byTool, (position) => position?.flatId ?? NO_AMS_TRAY),
    ams_mapping2: Array.from(byTool, (position) =>
      position ? { ams_id: position.unit, slot_id: position.index } : UNUSED,
    ),
  };
}

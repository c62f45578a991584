/** Translates between PrintRaft's slots and Bambu Lab's units and trays. */
import { type Tray, unknownTray } from '../../../../shared/contract/printer-status.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import { hasBit, type Print, type TrayFields } from './messages.ts';

const MAX_TRAYS = 40;
const TRAYS_PER_AMS = 4;
/** An AMS HT has one tray. */
const FIRST_HT_UNIT = 128;
const LEFT_HOLDER = 254;
const MAIN_HOLDER = 255;
const NO_AMS_TRAY = -1;
const UNUSED = { ams_id: 255, slot_id: 255 };

/** `flatId` is the tray's number in `ams_mapping`. */
type Position = Readonly<{
  unit: number;
  index: number;
  flatId: number;
  label: string;
  fields: TrayFields | undefined;
}>;

const letter = (index: number) => String.fromCharCode('A'.charCodeAt(0) + index);

/** In slot order: each AMS, each AMS HT, then the external holders. */
function positionsOf({ ams, vir_slot, vt_tray }: Print): Position[] {
  const bits = ams?.tray_exist_bits;
  const units = (ams?.ams ?? []).toSorted((a, b) => a.id - b.id);
  const internal = units.flatMap(({ id: unit, tray = [] }): Position[] => {
    if (unit >= FIRST_HT_UNIT)
      return [{ unit, index: 0, flatId: unit, label: `HT-${letter(unit - FIRST_HT_UNIT)}`, fields: tray[0] }];
    return Array.from({ length: TRAYS_PER_AMS }, (_, index) => {
      const flatId = unit * TRAYS_PER_AMS + index;
      const fields =
        bits === undefined || hasBit(bits, flatId) ? tray.find(({ id }) => id === index) : undefined;
      return { unit, index, flatId, label: `${letter(unit)}${index + 1}`, fields };
    });
  });
  const holders = vir_slot?.length ? vir_slot : vt_tray ? [vt_tray] : [];
  const external = holders.map((fields): Position => {
    // A single holder is addressed as 255, even where it reports itself as 254.
    const side = holders.length === 1 ? '' : fields.id === LEFT_HOLDER ? '-L' : '-R';
    const unit = side === '-L' ? LEFT_HOLDER : MAIN_HOLDER;
    return { unit, index: 0, flatId: NO_AMS_TRAY, label: `Ext${side}`, fields };
  });
  return [...internal, ...external].slice(0, MAX_TRAYS);
}

export const traysOf = (status: Print): Tray[] =>
  positionsOf(status).map(({ label, flatId, fields }, index) => {
    const loaded = fields?.tray_type ? fields : {};
    const [rgb] = /^[0-9a-f]{6}/.exec(loaded.tray_color?.toLowerCase() ?? '') ?? [];
    return {
      ...unknownTray(index + 1, label),
      external: flatId === NO_AMS_TRAY,
      material: loaded.tray_type ?? null,
      colourHex: rgb === undefined ? null : `#${rgb}`,
      profileId: loaded.tray_info_idx || null,
    };
  });

/** Returns the mapping fields of `project_file`, indexed by tool. Throws `trayMissing` rather than let the printer guess. */
export function amsMapping(status: Print, trays: StartRequest['trays']) {
  const positions = positionsOf(status);
  const isInAms = (position?: Position) => position !== undefined && position.flatId !== NO_AMS_TRAY;
  if (trays.length === 0 && positions.some(isInAms)) throw new DriverError('trayMissing');
  const byTool: (Position | undefined)[] = [];
  for (const { tool, slot } of trays) {
    const position = positions[slot - 1];
    if (position === undefined || (isInAms(position) && !position.fields?.tray_type))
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

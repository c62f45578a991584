/**
 * Racks of hotends. On an H2C, any filament of the right extruder can go to any hotend, and the start says which. On an
 * H3C or P3C, each hotend has its own tray and its own external input.
 */
import { DriverError, type StartRequest } from '../driver.ts';
import type { Hotend, Print } from './messages.ts';
import { layoutOf } from './units.ts';

/** The ids of hotends. One in the rack has 16 plus its position. */
const ON_RIGHT_EXTRUDER = 0;
const FIXED = 1;
const FIRST_IN_RACK = 16;
const H2C_POSITIONS = [16, 17, 18, 19, 20, 21];
const MAX_FED = 16;
/** Bambu Studio always sends this many entries. */
const MAPPING_LENGTH = 32;
const UNUSED = -1;

/** The slicer's names, by the second letter of a hotend's type. */
const FLOWS: Partial<Record<string, string>> = {
  S: 'Standard',
  A: 'Standard',
  X: 'Standard',
  H: 'High Flow',
  E: 'High Flow',
  U: 'TPU High Flow',
  B: 'E3D High Flow',
};

const hotendsOf = ({ device }: Print) => device?.nozzle?.info ?? [];

/** The hotends that are parked in a rack. */
export const parkedHotends = (status: Print): Hotend[] =>
  hotendsOf(status).filter(({ id, diameter }) => id >= FIRST_IN_RACK && diameter);

/** The hotend at each position of a rack whose hotends have their own inputs. Empty on any other printer. */
export function fedHotends(status: Print): (Hotend | undefined)[] {
  const layouts = status.ams?.ams?.map(layoutOf) ?? [];
  const inputs = status.vir_slot?.length ?? 0;
  const length =
    layouts.find((layout) => layout?.feedsRack)?.labels.length ??
    (inputs > 2 ? Math.min(inputs, MAX_FED) : 0);
  return Array.from({ length }, (_, position) =>
    hotendsOf(status).find(({ id, addr_id = id - FIRST_IN_RACK }) => addr_id === position),
  );
}

/** An H2C's hotends by their positions, the mounted one first. The printer leaves that one's position out. */
function rackOf(status: Print): Hotend[] {
  const parked = parkedHotends(status).toSorted((a, b) => a.id - b.id);
  const mounted = hotendsOf(status).find(({ id, diameter }) => id === ON_RIGHT_EXTRUDER && diameter);
  const empty = H2C_POSITIONS.filter((position) => !parked.some(({ id }) => id === position));
  const { tar_id, src_id } = status.device?.nozzle ?? {};
  const id =
    empty.length === 1 ? empty[0] : [tar_id, src_id].find((nozzleId) => empty.includes(nozzleId ?? UNUSED));
  return mounted && id !== undefined ? [{ ...mounted, id }, ...parked] : parked;
}

type Need = NonNullable<StartRequest['filaments']>[number];

function suits({ diameter = 0, type = '' }: Hotend, { nozzleUm, hotend }: Need): boolean {
  const sizeUm = Math.round(diameter * 1000);
  const flow = FLOWS[type.charAt(1)];
  return sizeUm === (nozzleUm ?? sizeUm) && (flow === undefined || flow === (hotend?.flow ?? flow));
}

/**
 * The hotend of each tool on an H2C. Left to itself, the printer may level with one hotend and print with another
 * (Bambuddy, issue 2800). Throws `hotendMissing` if the rack cannot supply the plate.
 */
export function nozzleMapping(status: Print, needs: readonly Need[]): { nozzle_mapping?: number[] } {
  const onRack = needs.filter(({ side }) => side === 'right');
  // Bambu Studio sends none for the fixed hotend alone. A wrong mapping is worse than none.
  const isClear =
    needs.every(({ side }) => side) && (onRack.length === 1 || onRack.every(({ hotend }) => hotend));
  if (onRack.length === 0 || !isClear) return {};
  const mapping = Array<number>(MAPPING_LENGTH).fill(UNUSED);
  for (const { tool, side } of needs) if (side === 'left') mapping[tool] = FIXED;
  const rack = rackOf(status);
  for (const group of Map.groupBy(onRack, ({ hotend }) => hotend?.group).values()) {
    const free = rack.filter(
      (nozzle) => !mapping.includes(nozzle.id) && group.every((need) => suits(nozzle, need)),
    );
    // A hotend that last held this colour has the least to purge.
    const colour = group[0]?.colourHex?.slice(1).toUpperCase();
    const chosen = free.find(({ color_m }) => colour && color_m?.startsWith(colour)) ?? free[0];
    if (chosen === undefined) throw new DriverError('hotendMissing');
    for (const { tool } of group) mapping[tool] = chosen.id;
  }
  return { nozzle_mapping: mapping };
}

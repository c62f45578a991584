/** The slots of up to four CFS boxes and the spool holder, and how a print's tools are tied to them. Pure. */
import { type FilamentUnit, type Tray, unknownTray } from '#shared/contract/printer-status.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import { type Boxes, type ListedFile, type Material, STATE, type Status } from './messages.ts';

const LETTERS = ['A', 'B', 'C', 'D'];
const MAX_CFS_TOOLS = 16;
const HOLDER_LABEL = 'Ext';

export type Equipment = Readonly<{ status: Status; boxes: Boxes | null }>;

/** One item of `colorMatch`. `id` names the file's tool, and the rest describes the slot. */
export type Match = Readonly<{ id: string; type: string; color: string; boxId: number; materialId: number }>;

const isConnected = ({ id, state }: Boxes['materialBoxs'][number]) => id > 0 && state !== 0;

/** Whether a CFS is connected. If the status does not say, the list of boxes does. */
export const hasCfs = ({ status: { cfsConnect }, boxes }: Equipment): boolean =>
  cfsConnect === null ? (boxes?.materialBoxs.some(isConnected) ?? false) : cfsConnect !== 0;

/** Slots and tools are both counted as 1A to 1D, 2A and so on. `index` is from 0. */
const labelOf = (index: number) => `${Math.floor(index / 4) + 1}${LETTERS[index % 4]}`;
const slotOf = (boxId: number, materialId: number) => (boxId - 1) * 4 + materialId + 1;

function connectedBoxes(equipment: Equipment) {
  const boxes = hasCfs(equipment) ? equipment.boxes?.materialBoxs.filter(isConnected) : [];
  return [1, 2, 3, 4].flatMap((id) => boxes?.find((box) => box.id === id) ?? []);
}

function trayOf(slot: number, label: string, material: Material | undefined): Tray {
  const tray = unknownTray(slot, label);
  if (material === undefined) return tray;
  if (material.state === 0) return { ...tray, loaded: false, feeding: false };
  const { type, color, state, selected } = material;
  // Colours have a seventh digit in front.
  const hex = /^#[\da-f]?([\da-f]{6})$/i.exec(color ?? '')?.[1];
  return {
    ...tray,
    loaded: state === null || type === null ? null : true,
    material: type,
    colourHex: type === null || hex === undefined ? null : `#${hex.toLowerCase()}`,
    feeding: selected === null ? null : selected === 1,
  };
}

/** A box keeps its slot numbers if one before it is unplugged. The holder comes last. */
export function traysOf(equipment: Equipment): Tray[] {
  const { status, boxes } = equipment;
  const trays = connectedBoxes(equipment).flatMap(({ id, materials }) =>
    LETTERS.map((_, index) => {
      const slot = slotOf(id, index);
      const material = materials.find((candidate) => candidate.id === index);
      return trayOf(slot, labelOf(slot - 1), material);
    }),
  );
  // The holder has no sensor, but without a CFS the extruder's is about its filament.
  if (!hasCfs(equipment)) {
    const loaded = status.materialStatus === 1 ? false : null;
    return [{ ...unknownTray(1, HOLDER_LABEL), external: true, loaded }];
  }
  const last = trays.at(-1);
  if (last === undefined) return [];
  const holder = boxes?.materialBoxs.find(({ id }) => id === 0)?.materials[0];
  return [...trays, { ...trayOf(last.slot + 1, HOLDER_LABEL, holder), external: true, loaded: null }];
}

export const unitsOf = (equipment: Equipment): FilamentUnit[] =>
  connectedBoxes(equipment).map(({ id, humidity }) => ({
    id,
    label: `CFS ${id}`,
    slots: LETTERS.map((_, index) => slotOf(id, index)),
    humidityPercent: humidity,
    humidityLevel: null,
    dryingSeconds: null,
    maxDryingC: null,
  }));

/** A CFS empties the extruder at each change. A print that does not use it goes on without filament, and succeeds. */
export function isPrintingAir(equipment: Equipment): boolean {
  const { status, boxes } = equipment;
  const isEmpty = status.state === STATE.printing && status.materialStatus === 1 && boxes?.enable === 0;
  return isEmpty && !traysOf(equipment).some(({ external, feeding }) => !external && feeding);
}

/** The slot of each tool of the current print. The map that the printer has at rest, tool n to slot n + 1, says nothing. */
export function toolSlotsOf(equipment: Equipment): (number | null)[] {
  const { boxes } = equipment;
  if (boxes?.enable !== 1) return [];
  const slots = Array.from({ length: MAX_CFS_TOOLS }, (_, tool) => {
    const match = boxes.colorMatch.find(({ id }) => id === `T${labelOf(tool)}`);
    const isKnown = match && connectedBoxes(equipment).some(({ id }) => id === match.boxId);
    return isKnown && match.materialId in LETTERS ? slotOf(match.boxId, match.materialId) : null;
  });
  if (slots.every((slot, tool) => slot === null || slot === tool + 1)) return [];
  return slots.slice(0, slots.findLastIndex((slot) => slot !== null) + 1);
}

/**
 * Returns the list for `colorMatch`, or null for a print from the holder. Throws `trayMissing` unless the printer has
 * filament wherever the request needs it: it would run a whole print without, and report success.
 */
export function matchesFor(equipment: Equipment, wanted: StartRequest['trays']): Match[] | null {
  const trays = traysOf(equipment);
  const holder = trays.find(({ external }) => external);
  const usesCfs = hasCfs(equipment);
  if (holder === undefined || (usesCfs && wanted.length === 0)) throw new DriverError('trayMissing');
  if (wanted.every(({ slot }) => slot === holder.slot)) {
    const isBypassed = holder.material !== null && !trays.some((tray) => !tray.external && tray.feeding);
    if (equipment.status.materialStatus !== 1 && (isBypassed || !usesCfs)) return null;
    throw new DriverError('trayMissing', holder.label);
  }
  return wanted.map(({ tool, slot }) => {
    const tray = trays.find((candidate) => candidate.slot === slot);
    if (tool >= MAX_CFS_TOOLS || !tray?.material || tray.colourHex === null || tray.external)
      throw new DriverError('trayMissing', tray?.label ?? String(slot));
    const boxId = Math.ceil(slot / 4);
    const materialId = (slot - 1) % 4;
    return { id: `T${labelOf(tool)}`, type: tray.material, color: tray.colourHex, boxId, materialId };
  });
}

/** Whether the printer shows the map, with its boxes or with the file. */
export function showsMatches(matches: readonly Match[], boxes: Boxes | null, file: ListedFile): boolean {
  const pairOf = ({ id, boxId, materialId }: Boxes['colorMatch'][number]) =>
    `${id}=T${labelOf(slotOf(boxId, materialId) - 1)}`;
  const shown = [file.match?.split(/\s+/), boxes?.colorMatch.map(pairOf)];
  return shown.some((pairs) => matches.every((match) => pairs?.includes(pairOf(match))));
}

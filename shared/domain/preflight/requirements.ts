/** What one copy of a job needs on a printer, from the job and from its file. */
import type { Plate, PlateFilament } from '../files/schema.ts';
import type { JobPlate } from '../jobs/plates.ts';
import type { JobMaterial, LibraryFile, Printer } from '../model.ts';
import type { Machine, Nozzle } from '../machines/schema.ts';
import { slotCount } from '../machines/slot-states.ts';

/** One tool of a plate. `stated` is what the file says about it. */
export type ToolNeed = Readonly<{
  entry: JobMaterial;
  stated: PlateFilament | undefined;
  /** The slots that can feed it through the right nozzle, counted from 1. Null means any. */
  slots: readonly number[] | null;
  /**
   * A person loads this filament into the only slot when the print pauses, so no slot feeds it at the start.
   */
  byHand?: true;
}>;

export const canFeed = ({ slots }: Pick<ToolNeed, 'slots'>, { slot }: Readonly<{ slot: number }>): boolean =>
  slots?.includes(slot) ?? true;

export type Requirements = Readonly<{
  jobPlate: JobPlate;
  file: LibraryFile | undefined;
  plate: Plate | undefined;
  /** Whether PrintRaft sends the file and starts it. Otherwise the print is only recorded. */
  isSent: boolean;
  /** Whether tools have fixed slots: tool n feeds from slot n + 1. */
  isFixed: boolean;
  tools: readonly ToolNeed[];
}>;

export function requirementsOf(
  jobPlate: JobPlate,
  file: LibraryFile | undefined,
  printer: Printer,
  machine: Machine,
): Requirements {
  const plate = file?.plates.find(({ index }) => index === jobPlate.plateIndex);
  const isSent = jobPlate.fileId !== null && printer.connection !== null;
  // A job without a file has no tools, and whoever sends a 3MF package from a slicer chooses its slots there.
  const hasFixedSlots = isSent
    ? machine.toolMapping === 'fixed'
    : file !== undefined && file.format !== '3mf';
  const toolsInTurn = slotCount(printer, machine) === 1 ? plate?.scan?.changedByHand : undefined;
  const isFixed = hasFixedSlots && toolsInTurn === undefined;
  const requirements = { jobPlate, file, plate, isSent, isFixed, tools: [] };
  const tools = jobPlate.materials.map((entry): ToolNeed => {
    const need = { entry, stated: plate?.filaments.find(({ tool }) => tool === entry.tool), slots: null };
    if (toolsInTurn && entry.tool !== toolsInTurn[0]) return { ...need, slots: [], byHand: true };
    if (isFixed) return { ...need, slots: [entry.tool + 1] };
    return isSent ? { ...need, slots: feedingSlots(requirements, need, machine) } : need;
  });
  return { ...requirements, tools };
}

/** The nozzle that a tool needs. The job's own value can be edited, so the file decides for a print that is sent. */
export function nozzleFor({ jobPlate, file, isSent }: Requirements, { stated }: ToolNeed): number | null {
  const isEdited = !isSent && jobPlate.nozzleUm !== file?.nozzleUm;
  return isEdited ? jobPlate.nozzleUm : (stated?.nozzleUm ?? file?.nozzleUm ?? jobPlate.nozzleUm);
}

/** The reported nozzles through which a tool could print, if it fed from a tray with these `nozzles`. */
export const reachableNozzles = (
  { nozzles }: Machine,
  { stated }: ToolNeed,
  indexes: readonly number[] | null,
): Nozzle[] =>
  nozzles.filter(
    ({ side }, index) =>
      (indexes?.includes(index) ?? true) && (side === null || side === (stated?.side ?? side)),
  );

function feedingSlots(requirements: Requirements, need: ToolNeed, machine: Machine): number[] | null {
  const { trays, nozzles } = machine;
  const wantsUm = nozzleFor(requirements, need);
  const onItsSide = trays.filter(
    (tray) => nozzles.length === 0 || reachableNozzles(machine, need, tray.nozzles).length > 0,
  );
  const fitting = onItsSide.filter((tray) =>
    reachableNozzles(machine, need, tray.nozzles).some(
      ({ diameterUm }) => (diameterUm ?? wantsUm) === wantsUm,
    ),
  );
  // If no nozzle has the right size, all slots stay usable, so that the blocker names the nozzle and not the
  // slot.
  const usable = fitting.length > 0 ? fitting : onItsSide;
  // Tools that share a nozzle cannot use the external spool holder, since a printer cannot switch to or from
  // it by itself.
  const sharesNozzle = requirements.plate?.filaments.some(
    ({ tool, side }) => tool !== need.entry.tool && side === need.stated?.side,
  );
  const internal = usable.filter(({ external }) => !external);
  const slots = sharesNozzle && internal.length > 0 ? internal : usable;
  return slots.length === trays.length ? null : slots.map(({ slot }) => slot);
}

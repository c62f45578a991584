/** Carries out one task: hands the slicer a model's geometry, checks what comes back and adds it to the library. */
import { createReadStream } from 'node:fs';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { isUnproven, slicerOf, toolsOf } from '#shared/domain/files/profiles.ts';
import type { LibraryFile, Mesh, Plate } from '#shared/domain/files/schema.ts';
import { objectNamesOf } from '#shared/domain/parts/object-names.ts';
import { mainMaterial } from '#shared/domain/parts/plates.ts';
import { setupOf } from '#shared/domain/parts/profiles.ts';
import { AS_DRAWN, isOutdated, type Part } from '#shared/domain/parts/schema.ts';
import type { Mixable } from '#shared/domain/slicing/mixing.ts';
import { printedSize } from '#shared/domain/slicing/models.ts';
import { isCircumstantial } from '#shared/domain/slicing/schema.ts';
import { keepsTo, type ModelPart, type Task } from '#shared/domain/slicing/tasks.ts';
import { sliceArranged } from './arranged.ts';
import type { Claimed } from './claims.ts';
import { around, rectangle, type Room, roomIn } from './layout.ts';
import { hasCode, SliceError, sliceError } from './program.ts';
import type { Session } from './slicer.ts';
import { openProfile, SLICERS } from './slicers.ts';

export type Work = Claimed<Task> &
  Readonly<{
    /** Null for a STEP file that has not been converted. */
    meshOf: (part: Part) => Mesh | null;
  }>;

type Finish = Extract<InternalCommand, { type: 'slice.finish' }>;
type Result = Pick<Finish, 'quantity' | 'isFull' | 'warnings' | 'problem' | 'standsAlone'> &
  Readonly<{ path: string; name: string; plates: Plate[] }>;

/** Rejects with SliceError or LibraryError, with the signal's reason, or as a command does. `cwd` must be empty. */
export async function carryOut(work: Work): Promise<void> {
  const { task, claim, library } = work;
  if (task.profile && task.members) return sliceMix(work, task.profile, task.members);
  const mesh = work.meshOf(task.part);
  const { path, name, plates, ...result } = await (task.profile && mesh
    ? slice(work, task.profile, mesh)
    : convert(work));
  await library.add(name, createReadStream(path), {
    register: (file) => ({
      type: 'slice.finish',
      ...claim,
      ...result,
      area: task.area,
      file: withPlates(file, plates),
    }),
  });
}

/** They have been scanned already. */
const withPlates = (file: Finish['file'], plates: Plate[]) => ({
  ...file,
  metadata: { ...file.metadata, plates },
});

const nameOf = (subject: string, quantity: number, profile: LibraryFile) =>
  fileName(
    [subject, `x${quantity}`, mainMaterial(setupOf(profile).filaments), profile.printerModel],
    profile.format === '3mf' ? 'gcode.3mf' : profile.format,
  );

const clearedRooms = ({ area }: Task): Room[] =>
  area === null ? [] : [roomIn(rectangle(area.minX, area.minY, area.maxX, area.maxY))];

export const fileName = (words: readonly unknown[], extension: string) =>
  `${words.filter(Boolean).join('_').replace(/[/\\]/g, ' ').slice(-200).toWellFormed()}.${extension}`;

async function convert(work: Work): Promise<Result> {
  const { task, library, signal } = work;
  const { part } = task;
  const writeStep = (path: string) => library.writeGeometry(part.model.fileId, path, AS_DRAWN, signal);
  const output = await SLICERS[slicerOf(null)].convert?.(work, writeStep);
  if (output === undefined) throw sliceError('failed');
  return { ...output, name: fileName([part.name], 'stl'), plates: [], quantity: 1, isFull: false };
}

async function prepare(work: Work, profile: LibraryFile): Promise<Session> {
  const { task, library, signal } = work;
  const { meshId, settings } = task.part.model;
  // What a project loses has to be known before its plate is handed in.
  await library.scan(meshId ?? '');
  const writeMesh = (path: string) => library.writeGeometry(meshId ?? '', path, settings, signal);
  return openProfile(work, { profile, settings, writeMesh });
}

/** Slices models of the library, with a name for each copy that is wanted. */
function sliceModels(
  { library, signal }: Work,
  profile: LibraryFile,
  session: Session,
  room: Room,
  models: readonly Readonly<{ part: ModelPart; mesh: Mesh; names: readonly string[] }>[],
) {
  const tools = toolsOf(profile);
  return sliceArranged(session, {
    room,
    colours: tools.length,
    wanted: models.map(({ part: { model }, mesh, names }) => ({
      model,
      names,
      sizeMm: printedSize(mesh, model.settings),
    })),
    write: (placed, options, path) =>
      library.writePlate(
        placed.map(({ model, copies }) => ({
          id: model.meshId ?? '',
          placement: model.settings,
          tools,
          copies,
        })),
        options,
        path,
        signal,
      ),
  });
}

async function slice(work: Work, profile: LibraryFile, mesh: Mesh): Promise<Result> {
  const { part, copies } = work.task;
  const session = await prepare(work, profile);
  const { settings, fitCopies } = session;
  const [, , heightMm = 0] = printedSize(mesh, part.model.settings);
  if (heightMm > settings.maxHeightMm) throw sliceError('tooLarge');

  const copiesOf = (count: number) => [
    { part, mesh, names: Array.from({ length: count }, (_, copy) => `copy${copy + 1}`) },
  ];
  const fitIn = (room: Room, count: number) =>
    fitCopies && !mesh.bodies
      ? fitCopies(room, count)
      : sliceModels(work, profile, session, room, copiesOf(count));
  const bed = roomIn(settings.bed);
  /** A part that is larger than the cleared area stands alone, if possible on its middle. It may then need a person. */
  async function fit(count: number) {
    const rooms = clearedRooms(work.task);
    const choices = [
      ...rooms.map((room) => [...bed, ...room]),
      ...rooms.map((room) => [...bed, ...around(room, settings.bed)]),
      bed,
      ...settings.otherBeds.map(roomIn),
    ];
    let failure: unknown;
    for (const [n, room] of choices.entries()) {
      const plate = await fitIn(room, n === 0 ? count : 1).catch((error: unknown) => {
        if (!hasCode(error, 'tooLarge', 'offBed')) throw error;
        // Another part of the bed may be too small for a model that fits the main one without its brim.
        if (n <= choices.indexOf(bed)) failure = error;
      });
      if (plate) return plate;
    }
    throw mesh.objects ? sliceError('spreadOut') : failure;
  }
  async function sliceCopies(count: number): Promise<Result> {
    const { path, warnings, plate, quantity } = await fit(count);
    const name = nameOf(part.name, quantity, profile);
    const alone = settings.standsAlone && ({ standsAlone: true } as const);
    return { path, warnings, plates: [plate], quantity, name, isFull: quantity < copies, ...alone };
  }
  const most = heightMm > settings.maxHeightOfSeveralMm ? 1 : Math.min(copies, settings.maxCopies);
  // Some profiles take only one object, as in vase mode, and a plate of many may exceed a limit.
  return sliceCopies(most).catch(async (error: unknown) => {
    const isFinal = most === 1 || hasCode(error, 'tooLarge', 'offBed', 'spreadOut', 'unavailable');
    if (!(error instanceof SliceError) || isFinal) throw error;
    if (!isCircumstantial(error.problem)) return sliceCopies(1);
    // One copy is only to get by with, and does not show that the plate is full.
    if (ownSlices(work.task).length > 0) throw error;
    return { ...(await sliceCopies(1)), isFull: false, problem: error.problem };
  });
}

const ownSlices = ({ part, profile, area }: Task) =>
  part.plates.filter(
    (entry) => entry.slice?.profile === profile?.id && !isOutdated(part, entry) && keepsTo(entry, area),
  );

/** Its file has nobody's name, and its settings are those of the first member, which the others share. */
async function sliceMix(work: Work, profile: LibraryFile, members: readonly Mixable[]): Promise<void> {
  const { task, claim, library, meshOf } = work;
  const session = await prepare(work, profile);
  const { settings } = session;
  const wanted = members.flatMap(({ part, quantity }) => {
    const mesh = meshOf(part);
    return mesh ? { part, mesh, names: objectNamesOf(part.id, part.model, quantity) } : [];
  });
  const room = [...roomIn(settings.bed), ...clearedRooms(task).flat()];
  const { path, plate, quantity, version } = await sliceModels(work, profile, session, room, wanted);
  // Nobody approves a mixed plate, so a new version's first plate has one model.
  if (isUnproven(profile, version) || plate.labelled === undefined) throw sliceError('badOutput');
  if (settings.standsAlone || quantity <= task.copies) throw sliceError('tooLarge');
  await library.add(nameOf('Mixed', quantity, profile), createReadStream(path), {
    register: (file) => ({ type: 'mix.finish', ...claim, file: withPlates(file, [plate]) }),
  });
}

/** Carries out one task: hands the slicer a model's geometry, checks what comes back and adds it to the library. */
import { createReadStream, createWriteStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { LibraryFile, Mesh, Plate } from '#shared/domain/files/schema.ts';
import { setupOf } from '#shared/domain/parts/files.ts';
import { mainMaterial } from '#shared/domain/parts/plates.ts';
import { AS_DRAWN, isOutdated } from '#shared/domain/parts/schema.ts';
import { printedSize } from '#shared/domain/slicing/models.ts';
import { isCircumstantial, type SliceProblem } from '#shared/domain/slicing/schema.ts';
import { keepsTo, type Task } from '#shared/domain/slicing/tasks.ts';
import { CONVERT_ARGUMENTS, FILES, prepareArguments, profileName } from './arguments.ts';
import { writeCopies } from './copies.ts';
import { fitPlate } from './fit.ts';
import { around, type Layout, rectangle, type Room, roomIn } from './layout.ts';
import { SliceError, sliceError } from './program.ts';
import { readSettings } from './settings.ts';
import { objectNamesOf } from '#shared/domain/parts/object-names.ts';
import type { Mixable } from '#shared/domain/slicing/mixing.ts';
import { sliceArranged } from './arranged.ts';
import { blameSlicer, produceWhole, sliceProject, type Work } from './run.ts';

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
    profile.format,
  );

const clearedRooms = ({ area }: Task): Room[] =>
  area === null ? [] : [roomIn(rectangle(area.minX, area.minY, area.maxX, area.maxY))];

export const fileName = (words: readonly unknown[], extension: string) =>
  `${words.filter(Boolean).join('_').replace(/[/\\]/g, ' ').slice(-200).toWellFormed()}.${extension}`;

async function convert(work: Work): Promise<Result> {
  const {
    task: { part },
    library,
    cwd,
    signal,
  } = work;
  await library.writeGeometry(part.model.fileId, join(cwd, FILES.step), AS_DRAWN, signal);
  const output = await produceWhole(work, CONVERT_ARGUMENTS, FILES.mesh);
  return { ...output, name: fileName([part.name], 'stl'), plates: [], quantity: 1, isFull: false };
}

/** Puts the model and the profile into the working folder. */
async function prepare(work: Work, profile: LibraryFile) {
  const { task, library, cwd, signal } = work;
  const { meshId, settings } = task.part.model;
  // What a project loses has to be known before its plate is handed in.
  await library.scan(meshId ?? '');
  const outline = await library.writeGeometry(meshId ?? '', join(cwd, FILES.mesh), settings, signal);
  const { stream } = await library.openContent(profile.id);
  await pipeline(stream, createWriteStream(join(cwd, profileName(profile))), { signal });
  await produceWhole(work, prepareArguments(profile, settings), FILES.single);
  const saved = readSettings(await readFile(join(cwd, FILES.settings), 'utf8').catch(() => ''));
  if (saved === null) throw sliceError('failed');
  return { outline, settings: saved };
}

const hasCode = (error: unknown, ...codes: SliceProblem['code'][]) =>
  error instanceof SliceError && codes.includes(error.problem.code);

async function slice(work: Work, profile: LibraryFile, mesh: Mesh): Promise<Result> {
  const { part, copies, area } = work.task;
  const { outline, settings } = await prepare(work, profile);
  const [, , heightMm = 0] = printedSize(mesh, part.model.settings);
  if (heightMm > settings.maxHeightMm) throw sliceError('tooLarge');

  const copiesOf = (count: number) => [
    { part, mesh, names: Array.from({ length: count }, (_, copy) => `copy${copy + 1}`) },
  ];
  const fitIn = (room: Room, count: number) =>
    mesh.bodies
      ? sliceArranged(work, profile, settings, room, copiesOf(count))
      : fitPlate({
          outline,
          settings,
          room,
          copies: count,
          slice: (layout) => sliceLayout(work, profile, layout),
        });
  const bed = roomIn(settings.bed);
  /** A part that is larger than the cleared area stands alone, if possible on its middle. It may then need a person. */
  async function fit(count: number) {
    const rooms = clearedRooms(work.task);
    for (const [n, room] of [
      ...rooms,
      ...rooms.map((sharedRoom) => around(sharedRoom, settings.bed)),
    ].entries()) {
      const plate = await fitIn([...bed, ...room], n === 0 ? count : 1).catch((error: unknown) => {
        if (!hasCode(error, 'tooLarge', 'offBed')) throw error;
      });
      if (plate) return plate;
    }
    return fitIn(bed, area === null ? count : 1).catch((error: unknown) => {
      throw mesh.objects && hasCode(error, 'tooLarge', 'offBed') ? sliceError('spreadOut') : error;
    });
  }
  async function sliceCopies(count: number): Promise<Result> {
    const { path, warnings, plate, quantity } = await fit(count);
    const name = nameOf(part.name, quantity, profile);
    const alone = settings.standsAlone && ({ standsAlone: true } as const);
    return { path, warnings, plates: [plate], quantity, name, isFull: quantity < copies, ...alone };
  }
  const most = heightMm > settings.maxHeightOfSeveralMm ? 1 : copies;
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

/** The slicer leaves out a copy without a word, so only what our own scan reads counts. */
async function sliceLayout(work: Work, profile: LibraryFile, layout: Layout) {
  const { cwd } = work;
  const quantity = layout.places.length;
  await writeCopies(join(cwd, FILES.single), join(cwd, FILES.copies), layout).catch(blameSlicer);
  const result = await sliceProject(work, profile, quantity);
  if ((result.plate.partCount ?? 1) !== quantity) throw sliceError('badOutput');
  return { ...result, quantity };
}

/** Its file has nobody's name, and its settings are those of the first member, which the others share. */
async function sliceMix(work: Work, profile: LibraryFile, members: readonly Mixable[]): Promise<void> {
  const { task, claim, library, meshOf } = work;
  const { settings } = await prepare(work, profile);
  const wanted = members.flatMap(({ part, quantity }) => {
    const mesh = meshOf(part);
    return mesh ? { part, mesh, names: objectNamesOf(part.id, part.model, quantity) } : [];
  });
  const room = [...roomIn(settings.bed), ...clearedRooms(task).flat()];
  const { path, plate, quantity } = await sliceArranged(work, profile, settings, room, wanted);
  if (settings.standsAlone || quantity <= task.copies) throw sliceError('tooLarge');
  await library.add(nameOf('Mixed', quantity, profile), createReadStream(path), {
    register: (file) => ({ type: 'mix.finish', ...claim, file: withPlates(file, [plate]) }),
  });
}

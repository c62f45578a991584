/** Whether a plate suits a printer, whatever it is doing and whatever is loaded. A fact that either side leaves unstated blocks nothing. */
import { distinct } from '../../lib/arrays.ts';
import { ejectionObstacle, heightOf } from '../ejection/rules.ts';
import { compareMaterials } from '../filaments/materials.ts';
import { mayStartMixedPlate, type JobPlate } from '../jobs/plates.ts';
import type { Job, Printer } from '../model.ts';
import { fitsModel, fitsNozzle, uploadFormat } from '../machines/sliced-for.ts';
import type { Machine } from '../machines/schema.ts';
import { isGenericModel, isSameModel, matchModel } from '../machines/models.ts';
import { bedSurfaceOf, isSameSurface } from '../machines/bed-surfaces.ts';
import { slotCount } from '../machines/slot-states.ts';
import { sameText } from '../text.ts';
import { isHard } from './blockers.ts';
import type { Blocker } from './schema.ts';
import { nozzleFor, reachableNozzles, type Requirements, type ToolNeed } from './requirements.ts';

/** Everything about a printer that `compatibilityBlockers` and `requirementsOf` read, apart from its id. */
export function profileKey(printer: Printer, { nozzles, trays, toolMapping, unknownPart }: Machine): string {
  const { maker, model, slicerModels, nozzlesUm, plate, widthMm, depthMm, heightMm, tags, slots } = printer;
  return JSON.stringify([
    [maker, model, slicerModels, nozzlesUm, plate, widthMm, depthMm, heightMm, tags, slots],
    [printer.connection?.traits, printer.connection?.machine.nozzles, nozzles, toolMapping, unknownPart],
    printer.selfClearing && printer.maxEjectHeightMm,
    trays.map((tray) => [tray.slot, tray.external, tray.nozzles]),
  ]);
}

/**
 * The blockers that follow from how well a plate suits a printer.
 * @param jobPlates all of the job's plates, so that a blocker can name their printer models
 */
export function compatibilityBlockers(
  requirements: Requirements,
  job: Job,
  printer: Printer,
  machine: Machine,
  jobPlates: readonly JobPlate[],
): Blocker[] {
  const blockers = [
    ...fileBlockers(requirements, jobPlates, printer),
    ...contentBlockers(requirements),
    ...materialBlockers(requirements),
    ...toolBlockers(requirements, slotCount(printer, machine)),
    ...nozzleBlockers(requirements, printer, machine),
    ...volumeBlockers(requirements, job, printer),
    ...ejectionBlockers(requirements, printer),
  ];
  const { member } = requirements.jobPlate;
  // If the plate waits because this job is on hold, the hold is reported separately.
  if (member && !mayStartMixedPlate(member, job) && member.heldBy !== job.id)
    blockers.push({ code: 'mixedPlate', job: member.heldBy });
  if (requirements.isSent && machine.unknownPart)
    blockers.push({ code: 'unknownPart', part: machine.unknownPart });
  const wants = bedSurfaceOf(job) ?? requirements.plate?.plateType;
  const has = bedSurfaceOf(printer);
  if (wants !== undefined && has !== null && !isSameSurface(wants, has))
    blockers.push({ code: 'plateType', wants, has });
  for (const tag of job.tags)
    if (!printer.tags.some((printerTag) => sameText(printerTag, tag)))
      blockers.push({ code: 'tag', wants: tag });
  return blockers;
}

function fileBlockers(
  { jobPlate, file, isSent }: Requirements,
  jobPlates: readonly JobPlate[],
  printer: Printer,
): Blocker[] {
  const { connection, model: has } = printer;
  const blockers: Blocker[] = [];
  // The job's `printerModel` can be edited, so a print that is sent is checked against the file's too.
  if (!fitsModel(jobPlate.printerModel, printer)) {
    const wants = distinct(jobPlates.flatMap(({ printerModel }) => printerModel ?? []));
    blockers.push({ code: 'model', wants, has });
  } else if (isSent && file?.printerModel && !fitsModel(file.printerModel, printer))
    blockers.push({ code: 'model', wants: [file.printerModel], has });
  if (!isSent || connection === null || blockers.some(isHard)) return blockers;
  if (file === undefined) return [{ code: 'fileDeleted' }];
  const { printerModel, format } = file;
  if (uploadFormat(connection.traits, format) === null)
    return [{ code: 'format', wants: connection.traits.formats, has: format }];
  // A file with a generic profile counts as sliced for this printer only if the printer's `slicerModels`
  // lists that profile.
  const isNamed =
    printerModel !== null &&
    (!isGenericModel(printerModel) || printer.slicerModels.some((model) => isSameModel(model, printerModel)));
  return isNamed ? blockers : [{ code: 'unknownModel' }];
}

function contentBlockers({ file, plate, isSent }: Requirements): Blocker[] {
  if (file === undefined || plate === undefined) return [];
  if (isSent && plate.hotendsUnread) return [{ code: 'hotendsUnread' }];
  if (plate.mayBeCut && !file.acceptedAsWhole) return [{ code: 'mayBeCut', fileId: file.id }];
  return isSent && plate.scan === undefined ? [{ code: 'unscanned' }] : [];
}

/**
 * Blocks a job that asks for another polymer than its file was sliced for, such as PETG with a PLA file. No spool would
 * help.
 */
const materialBlockers = ({ tools, isSent }: Requirements): Blocker[] =>
  tools.flatMap(({ entry: { material: wants }, stated }) => {
    const has = stated?.material;
    const isOther = isSent && wants && has && compareMaterials(has, wants) === 'other';
    return isOther ? { code: 'slicedMaterial' as const, wants, has } : [];
  });

/**
 * Blocks a file that ejects its part if the part may be too tall to eject. A snippet needs no such check,
 * since it is simply left out for a tall part.
 */
function ejectionBlockers(requirements: Requirements, printer: Printer): Blocker[] {
  const hasMm = printer.maxEjectHeightMm;
  if (!requirements.file?.ejects || hasMm === null) return [];
  const obstacle = ejectionObstacle(printer, requirements);
  const isUnsafe = obstacle === 'tooTall' || obstacle === 'heightUnknown';
  return isUnsafe ? [{ code: 'ejectHeight', wantsMm: heightOf(requirements), hasMm }] : [];
}

function toolBlockers({ plate, tools, isFixed, isSent }: Requirements, slots: number): Blocker[] {
  if (plate?.changer !== undefined && slots === 1) return [{ code: 'changer', wants: plate.changer }];
  const unlisted = plate?.filaments.find(({ tool }) => !tools.some(({ entry }) => entry.tool === tool));
  if (isSent && unlisted) return [{ code: 'unlistedTool', tool: unlisted.tool }];
  const missing = tools.find(({ entry }) => entry.tool >= slots);
  if (isFixed && missing) return [{ code: 'missingTool', tool: missing.entry.tool, slots }];
  if (tools.some(({ byHand }) => byHand)) return [{ code: 'changeByHand' }];
  return tools.length > slots ? [{ code: 'slots', wants: tools.length, has: slots }] : [];
}

function nozzleBlockers(requirements: Requirements, printer: Printer, machine: Machine): Blocker[] {
  const blockers = new Map<string, Blocker>();
  for (const need of requirements.tools) {
    const wantsUm = nozzleFor(requirements, need);
    const reported = reportedNozzles(requirements, need, printer, machine);
    const hasUm = distinct(reported ?? recordedNozzles(requirements, need, printer));
    const key = `${wantsUm} ${hasUm.join()}`;
    if (wantsUm === null || fitsNozzle(wantsUm, hasUm) || blockers.has(key)) continue;
    const isPerTool = machine.nozzles.length > 1 || requirements.tools.length > 1;
    blockers.set(key, {
      code: 'nozzle',
      wantsUm,
      hasUm,
      ...(reported && { reported: true }),
      ...(isPerTool && { tool: need.entry.tool }),
    });
  }
  return [...blockers.values()];
}

/** The sizes of the nozzles through which the tool could print, or null unless the printer reports them all. */
function reportedNozzles({ isFixed }: Requirements, need: ToolNeed, printer: Printer, machine: Machine) {
  const { tool } = need.entry;
  let indexes = isFixed ? (machine.trays.find(({ slot }) => slot === tool + 1)?.nozzles ?? null) : null;
  // A tool changer may report only its first nozzle. The result for its other tools is then null, so the printer's
  // record is used.
  if (isFixed && indexes === null && (machine.nozzles.length > 1 || printer.nozzlesUm.length > 1))
    indexes = [tool];
  const sizes = reachableNozzles(machine, need, indexes).map(({ diameterUm }) => diameterUm);
  return sizes.length > 0 && sizes.every((size) => size !== null) ? sizes : null;
}

/**
 * The nozzle sizes that the printer's record gives for a tool. A record with one nozzle for each slot lists
 * them in slot order.
 */
const recordedNozzles = ({ isFixed }: Requirements, { entry: { tool } }: ToolNeed, printer: Printer) =>
  isFixed && printer.nozzlesUm.length === printer.slots
    ? printer.nozzlesUm.slice(tool, tool + 1)
    : printer.nozzlesUm;

const AXES = [
  ['width', 'widthMm'],
  ['depth', 'depthMm'],
  ['height', 'heightMm'],
] as const;

/**
 * Sizes within this ratio count as the same. Makers and slicers give slightly different ones for one printer, such as
 * 220 and 235 mm for an Ender-3.
 */
const SAME_SIZE_RATIO = 1.1;

function volumeBlockers({ plate, jobPlate }: Requirements, job: Job, printer: Printer): Blocker[] {
  return AXES.flatMap(([axis, name]) => {
    const hasMm = printer[name];
    const slicedFor = plate?.buildVolume?.[name];
    const required = plate?.requiredVolume?.[name];
    if (hasMm === null) return [];
    const isSameSize = typeof slicedFor === 'number' && slicedFor <= hasMm * SAME_SIZE_RATIO;
    // A file that was sliced for this printer model fits its bed, even if the record gives a slightly smaller size.
    const isPlaced = isSameSize && axis !== 'height' && matchModel(jobPlate.printerModel, printer) === 'same';
    const stated = isPlaced ? 0 : (required ?? (isSameSize ? 0 : (slicedFor ?? 0)));
    const wantsMm = Math.max(job.figures[name] ?? 0, Math.round(stated));
    return wantsMm > hasMm ? [{ code: 'volume', axis, wantsMm, hasMm } as const] : [];
  });
}

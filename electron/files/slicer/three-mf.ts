/** 3MF projects. Bambu Studio and its forks add G-code, a picture and a summary for each sliced plate. */
import { z } from 'zod';
import { MAX_PLATES, MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Archive } from './archive.ts';
import { orcaColour } from './colours.ts';
import { toExtruders } from './dialects.ts';
import { SlicedFileError } from './errors.ts';
import { positive, unanimous } from './fields.ts';
import { withFlushing } from './flush.ts';
import { readGcode } from './gcode.ts';
import {
  type Extruder,
  isUsed,
  type RawFilament,
  type RawFile,
  type RawPlate,
  type RawPrint,
} from './raw.ts';
import { bestThumbnail, embeddedImages, MAX_IMAGE_BYTES } from './thumbnails.ts';
import { type Box, range } from './volume.ts';

export const MODEL = '3d/3dmodel.model';
export const plateEntry = (index: number) => `metadata/plate_${index}.gcode`;
const PLATE_GCODE = /^metadata\/plate_([1-9]\d{0,3})\.gcode$/;
const MAX_SETTINGS_BYTES = 1024 * 1024;

/** Cuts a list short before its items are validated, which is slow if they are invalid. */
const upToMaxTools = <T>(list: z.ZodType<T[]>) =>
  z.preprocess((value): unknown => (Array.isArray(value) ? value.slice(0, MAX_TOOLS) : []), list).catch([]);

const Text = z.string().optional().catch(undefined);
const Elements = z.array(z.record(z.string(), Text).catch({})).catch([]);
const Summary = z.object({
  metadata: Elements,
  object: Elements,
  filament: upToMaxTools(Elements),
  nozzle: Elements,
  layer_filament_lists: z.array(z.object({ layer_filament_list: Elements })).catch([]),
});
type Summary = z.output<typeof Summary>;
const SliceInfo = z.object({ config: z.object({ plate: z.array(Summary) }) });
const Texts = upToMaxTools(z.array(Text));
const Settings = z.object({
  printer_model: Text,
  nozzle_diameter: Texts,
  physical_extruder_map: Texts,
  extruder_max_nozzle_count: Texts,
  filament_settings_id: Texts,
});
type Settings = z.output<typeof Settings>;
/** The lower bounds of X and Y, then the upper ones. */
const Layout = z.object({ bbox_all: z.tuple([z.number(), z.number(), z.number(), z.number()]) });

const property = (summary: Summary | undefined, name: string) =>
  summary?.metadata.find(({ key }) => key === name)?.value;

/** Some numbers follow the locale of the computer that sliced the file. */
const decimal = (text: string | undefined, factor = 1) => positive(text?.replace(',', '.'), factor);

export async function readJson<T>(
  archive: Archive,
  name: string,
  schema: z.ZodType<T>,
): Promise<T | undefined> {
  const json = await archive.read(name, MAX_SETTINGS_BYTES);
  try {
    return schema.parse(JSON.parse(json.toString()));
  } catch {
    return undefined;
  }
}

/**
 * The extruder of a filament on a printer with two sides. Bambu Studio itself goes by `filament_maps`, which counts
 * from 1. `group_id` comes last, because with a nozzle rack it numbers the nozzles instead of the extruders.
 */
function extruderOf(
  summary: Summary,
  tool: number,
  group: string | undefined,
  extruders: Extruder[],
  stated?: Extruder,
) {
  const number =
    property(summary, 'filament_maps')?.split(/[ ,]/, MAX_TOOLS)[tool] ??
    summary.nozzle.find(({ id }) => id === group)?.extruder_id;
  return extruders[Number(number) - 1] ?? (stated?.side ? stated : extruders[Number.parseInt(group ?? '')]);
}

const hotendOf = ({ group_id, volume_type }: Summary['filament'][number]) => ({
  group: Number.parseInt(group_id ?? ''),
  flow: volume_type || undefined,
});

/**
 * Merges the summary's filaments with the G-code's. The summary is more reliable about which are used, but it rounds
 * lengths to centimetres.
 */
function mergeFilaments(summary: Summary | undefined, print: RawPrint, settings?: Settings): RawFilament[] {
  const extruders = print.extruders?.length
    ? print.extruders
    : toExtruders(
        settings?.printer_model,
        settings?.nozzle_diameter ?? [],
        settings?.physical_extruder_map ?? [],
      );
  const hasRack = settings?.extruder_max_nozzle_count.some((count) => Number(count) > 1);
  const merged = summary?.filament.map((filament): RawFilament => {
    const tool = Number(filament.id) - 1;
    const lengthMm = decimal(filament.used_m, 1000);
    const profile = print.profiles?.[tool];
    const same = print.filaments.find(
      (raw) => raw.tool === tool && Math.abs((raw.lengthMm ?? 0) - (lengthMm ?? 0)) <= 10,
    );
    const extruder = extruders[0]?.side && extruderOf(summary, tool, filament.group_id, extruders, profile);
    return {
      ...profile,
      ...same,
      tool,
      material: filament.type ?? profile?.material,
      ...orcaColour({ colour: filament.color ?? profile?.colour }),
      profileName: profile?.profileName ?? settings?.filament_settings_id[tool],
      profileId: filament.tray_info_idx,
      grams: decimal(filament.used_g) ?? same?.grams,
      lengthMm: same?.lengthMm ?? lengthMm,
      nozzleMm:
        decimal(filament.nozzle_diameter) ??
        extruder?.nozzleMm ??
        profile?.nozzleMm ??
        extruders[tool]?.nozzleMm,
      side: extruder?.side,
      ...(hasRack && extruder?.side === 'right' && { hotend: hotendOf(filament) }),
    };
  });
  return merged?.some(isUsed) ? merged : print.filaments;
}

/** Inflates the end of large G-code only if it has something to add. OrcaSlicer puts the settings there. */
async function readProgram(archive: Archive, name: string, isSummarised: boolean) {
  const start = await archive.gcode(name, { needsTail: !isSummarised });
  const needsTail = start.tail === null && !start.head.includes('; CONFIG_BLOCK_START');
  return needsTail ? archive.gcode(name, { needsTail }) : start;
}

/** The plate's layout adds the prime tower to the objects, but covers only the first layer. */
async function readExtent(archive: Archive, index: number, objects: Box = {}): Promise<Box> {
  const box = (await readJson(archive, `metadata/plate_${index}.json`, Layout))?.bbox_all;
  if (!box) return objects;
  const { x = [], y = [], height } = objects;
  return { x: range([box[0], box[2], ...x]), y: range([box[1], box[3], ...y]), height };
}

async function readPlate(
  archive: Archive,
  index: number,
  summary: Summary | undefined,
  settings: Settings | undefined,
): Promise<RawPlate> {
  const seconds = positive(property(summary, 'prediction'));
  const isSummarised = seconds !== undefined && mergeFilaments(summary, { filaments: [] }).length > 0;
  const excerpt = await readProgram(archive, plateEntry(index), isSummarised);
  const print = readGcode(excerpt);
  const picture = await archive.read(`metadata/plate_${index}.png`, MAX_IMAGE_BYTES);
  const objects = summary?.object.filter(({ skipped }) => skipped !== 'true') ?? [];
  const filaments = mergeFilaments(summary, print, settings);
  return {
    ...print,
    index,
    seconds: seconds ?? print.seconds,
    nozzleMm:
      print.nozzleMm ?? positive(unanimous(property(summary, 'nozzle_diameters')?.split(/[ ,]/) ?? [])),
    filaments: await withFlushing({ ...print, filaments }, () => archive.chunks(plateEntry(index))),
    objectCount: objects.length || print.objectCount,
    objectNames: objects.length > 0 ? objects.map(({ name = '' }) => name) : print.objectNames,
    objectIds: objects.map(({ identify_id: id }) => id),
    extent: await readExtent(archive, index, print.extent),
    thumbnail: (await bestThumbnail([picture])) ?? (await bestThumbnail(embeddedImages(excerpt.head))),
  };
}

async function readProject(archive: Archive, settings: Settings | undefined): Promise<RawFile['project']> {
  // The model can hold hundreds of megabytes of meshes, so it is not parsed.
  const model = (await archive.head(MODEL, 16 * 1024)).toString();
  const [, slicer, slicerVersion] =
    /name="Application">([A-Za-z_ ]{1,40})[- ]V?(\d[^<+ ]{0,40})/.exec(model) ?? [];
  return {
    slicer: slicer?.replace('_', ' '),
    slicerVersion,
    printerModel: settings?.printer_model,
    nozzleMm: positive(unanimous(settings?.nozzle_diameter ?? [])),
  };
}

/** Returns a function that finds a plate's summary by its index. */
async function readSummaries(archive: Archive) {
  const lists = ['plate', 'layer_filament_list', ...Object.keys(Summary.shape)];
  const info = await archive.xml('metadata/slice_info.config', lists);
  const summaries = SliceInfo.safeParse(info).data?.config.plate ?? [];
  return (index: number) => summaries.find((plate) => property(plate, 'index') === String(index));
}

/** Returns a function that finds a plate's name by its index. Nothing depends on names, so a damaged list gives none. */
async function readNames(archive: Archive) {
  const settings = await archive
    .xml('metadata/model_settings.config', ['plate', 'metadata'])
    .catch(() => undefined);
  const plates = SliceInfo.safeParse(settings).data?.config.plate ?? [];
  return (index: number) =>
    property(
      plates.find((plate) => property(plate, 'plater_id') === String(index)),
      'plater_name',
    );
}

/** The objects that a printer can skip. None if the plate's G-code has no labels. */
export async function readObjects(archive: Archive, index: number): Promise<{ id: string; name: string }[]> {
  const summary = (await readSummaries(archive))(index);
  if (summary === undefined || property(summary, 'label_object_enabled') === 'false') return [];
  return summary.object.flatMap(({ identify_id: id = '', name = '', skipped }) =>
    /^\d{1,9}$/.test(id) && skipped !== 'true' ? { id, name: name || id } : [],
  );
}

/** Layers that all use the same tools. Both count from 0, and `last` is included. */
export type LayerRange = Readonly<{ tools: readonly number[]; first: number; last: number }>;

/** Empty if the slicer does not list the filaments of each layer. */
export async function readLayerRanges(archive: Archive, index: number): Promise<LayerRange[]> {
  const lists = (await readSummaries(archive))(index)?.layer_filament_lists[0]?.layer_filament_list ?? [];
  return lists.flatMap(({ filament_list = '', layer_ranges = '' }) => {
    const tools = distinct(filament_list.match(/\d+/g)?.map(Number) ?? []).filter((tool) => tool < MAX_TOOLS);
    const ranges = layer_ranges.matchAll(/(\d{1,9}) (\d{1,9})/g);
    return Array.from(ranges, ([, first, last]) => ({ tools, first: Number(first), last: Number(last) }));
  });
}

export const is3mf = (archive: Archive) =>
  archive.names.some((name) => name === MODEL || PLATE_GCODE.test(name));

/** Only plates with G-code count: a saved project can have summaries of plates that it cannot print. */
export async function read3mf(archive: Archive): Promise<RawFile> {
  const indexes = archive.names.flatMap((name) => positive(PLATE_GCODE.exec(name)?.[1]) ?? []);
  if (indexes.length > MAX_PLATES)
    throw new SlicedFileError('unsafeArchive', { detail: 'It has too many plates.' });
  const summaryOf = await readSummaries(archive);
  const settings = await readJson(archive, 'metadata/project_settings.config', Settings);
  const nameOf = await readNames(archive);
  const plates: RawPlate[] = [];
  for (const index of indexes.sort((a, b) => a - b))
    plates.push({ ...(await readPlate(archive, index, summaryOf(index), settings)), name: nameOf(index) });
  return { format: '3mf', plates, project: await readProject(archive, settings) };
}

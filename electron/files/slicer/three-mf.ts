/** 3MF projects. Bambu Studio and its forks add G-code, a picture and a summary for each sliced plate. */
import { z } from 'zod';
import { MAX_PLATES } from '../../../shared/domain/files/metadata.ts';
import type { Archive } from './archive.ts';
import { SlicedFileError } from './errors.ts';
import { positive } from './fields.ts';
import { readGcode } from './gcode.ts';
import { isUsed, type RawFilament, type RawFile, type RawPlate } from './raw.ts';
import { bestThumbnail, embeddedImages, MAX_IMAGE_BYTES } from './thumbnails.ts';

const MODEL = '3d/3dmodel.model';
export const plateEntry = (index: number) => `metadata/plate_${index}.gcode`;
const PLATE_GCODE = /^metadata\/plate_([1-9]\d{0,3})\.gcode$/;
const MAX_SETTINGS_BYTES = 1024 * 1024;

const Text = z.string().optional().catch(undefined);
const Elements = z.array(z.record(z.string(), Text).catch({})).catch([]);
const Summary = z.object({ metadata: Elements, object: Elements, filament: Elements });
type Summary = z.output<typeof Summary>;
const SliceInfo = z.object({ config: z.object({ plate: z.array(Summary) }) });
const Settings = z.object({ printer_model: Text, nozzle_diameter: z.array(Text).catch([]) });

const property = (summary: Summary | undefined, name: string) =>
  summary?.metadata.find(({ key }) => key === name)?.value;

/** Some numbers follow the locale of the computer that sliced the file. */
const decimal = (text: string | undefined, factor = 1) => positive(text?.replace(',', '.'), factor);

/** The summary knows best which filaments are used, but it rounds lengths to centimetres. */
function mergeFilaments(summary: Summary | undefined, fromGcode: RawFilament[]): RawFilament[] {
  const merged = (summary?.filament ?? []).map((filament): RawFilament => {
    const tool = Number(filament.id) - 1;
    const lengthMm = decimal(filament.used_m, 1000);
    const same = fromGcode.find(
      (raw) => raw.tool === tool && Math.abs((raw.lengthMm ?? 0) - (lengthMm ?? 0)) <= 10,
    );
    return {
      ...same,
      tool,
      material: filament.type ?? same?.material,
      colour: filament.color ?? same?.colour,
      profileId: filament.tray_info_idx,
      grams: decimal(filament.used_g) ?? same?.grams,
      lengthMm: same?.lengthMm ?? lengthMm,
      nozzleMm: decimal(filament.nozzle_diameter) ?? same?.nozzleMm,
    };
  });
  return merged.some(isUsed) ? merged : fromGcode;
}

async function readPlate(archive: Archive, index: number, summary: Summary | undefined): Promise<RawPlate> {
  const seconds = positive(property(summary, 'prediction'));
  const needsTail = seconds === undefined || mergeFilaments(summary, []).length === 0;
  const excerpt = await archive.gcode(plateEntry(index), { needsTail });
  const print = readGcode(excerpt);
  const picture = await archive.read(`metadata/plate_${index}.png`, MAX_IMAGE_BYTES);
  const objects = summary?.object.filter(({ skipped }) => skipped !== 'true') ?? [];
  return {
    ...print,
    index,
    seconds: seconds ?? print.seconds,
    nozzleMm: print.nozzleMm ?? positive(property(summary, 'nozzle_diameters')),
    filaments: mergeFilaments(summary, print.filaments),
    objectCount: objects.length || print.objectCount,
    thumbnail: (await bestThumbnail([picture])) ?? (await bestThumbnail(embeddedImages(excerpt.head))),
  };
}

function parseSettings(json: Buffer) {
  try {
    return Settings.parse(JSON.parse(json.toString()));
  } catch {
    return undefined;
  }
}

async function readProject(archive: Archive): Promise<RawFile['project']> {
  // The model can hold hundreds of megabytes of meshes, so it is not parsed.
  const model = (await archive.head(MODEL, 16 * 1024)).toString();
  const [, slicer, slicerVersion] =
    /name="Application">([A-Za-z_ ]{1,40})[- ]V?(\d[^<+ ]{0,40})/.exec(model) ?? [];
  const settings = parseSettings(await archive.read('metadata/project_settings.config', MAX_SETTINGS_BYTES));
  return {
    slicer: slicer?.replace('_', ' '),
    slicerVersion,
    printerModel: settings?.printer_model,
    nozzleMm: positive(settings?.nozzle_diameter[0]),
  };
}

export const is3mf = (archive: Archive) =>
  archive.names.some((name) => name === MODEL || PLATE_GCODE.test(name));

/** Only plates with G-code count: a saved project can have summaries of plates that it cannot print. */
export async function read3mf(archive: Archive): Promise<RawFile> {
  const indexes = archive.names.flatMap((name) => positive(PLATE_GCODE.exec(name)?.[1]) ?? []);
  if (indexes.length > MAX_PLATES)
    throw new SlicedFileError('unsafeArchive', { detail: 'It has too many plates.' });
  const info = await archive.xml('metadata/slice_info.config', ['plate', ...Object.keys(Summary.shape)]);
  const summaries = SliceInfo.safeParse(info).data?.config.plate ?? [];
  const plates: RawPlate[] = [];
  for (const index of indexes.sort((a, b) => a - b)) {
    const summary = summaries.find((plate) => property(plate, 'index') === String(index));
    plates.push(await readPlate(archive, index, summary));
  }
  return { format: '3mf', plates, project: await readProject(archive) };
}

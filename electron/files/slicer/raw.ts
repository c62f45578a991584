/** Values as a parser found them, and their conversion to valid metadata. Implausible values become null. */
import type { z } from 'zod';
import { isColourless } from '#shared/domain/filaments/matching.ts';
import { refineMaterial } from '#shared/domain/filaments/materials.ts';
import {
  FileMetadata,
  MAX_PLATE_NAME,
  MAX_TOOLS,
  Plate,
  PlateFilament,
} from '#shared/domain/files/schema.ts';
import { crossSection, weightOf } from '#shared/domain/files/weight.ts';
import { Density, Diameter } from '#shared/domain/quantities.ts';
import { countSets, labelledIn } from './objects.ts';
import type { Thumbnail } from './thumbnails.ts';
import { type Box, volumes } from './volume.ts';

export interface Extruder {
  nozzleMm?: number;
  side?: PlateFilament['side'];
}

export interface RawFilament extends Extruder {
  tool: number;
  /** Whether the commands print with this filament, even if no amount is stated. */
  selected?: boolean;
  material?: string;
  colour?: string;
  defaultColour?: boolean;
  profileName?: string;
  profileId?: string;
  hotend?: Readonly<{ group: number; flow: string | undefined }>;
  grams?: number;
  /** The part of the amounts that the slicer did not state. See `withFlushing`. */
  flushGrams?: number;
  lengthMm?: number;
  volumeMm3?: number;
  diameterMm?: number;
  /** In g/cm³. */
  density?: number;
  /** Cura's id for the material profile. */
  guid?: string;
}

/** Where the firmware finds how much to flush: in Elegoo's command, or in mm³ by the old tool and then the new one. */
export type Flushing = 'M6211' | number[][];

/** What one G-code program says. */
export interface RawPrint {
  slicer?: string;
  slicerVersion?: string;
  printerModel?: string;
  /** Applies to the filaments that do not have their own. */
  nozzleMm?: number;
  seconds?: number;
  /** The filaments. They may include unused tools, which have no amounts. */
  filaments: RawFilament[];
  /** The settings of every tool, used or not, by its number. */
  profiles?: RawFilament[];
  extruders?: Extruder[];
  objectCount?: number;
  /** The name of each copy of each object, as far as it is known. */
  objectNames?: string[];
  /** For each of those, the number that a printer skips it by, if the summary says. */
  objectIds?: (string | undefined)[];
  plateType?: string;
  changer?: string;
  mayBeCut?: boolean;
  flushing?: Flushing;
  /** The printer profile's build volume. */
  bed?: Box;
  /** The space that the print takes up on the bed. */
  extent?: Box;
}

export interface RawPlate extends RawPrint {
  name?: string;
  index: number;
  thumbnail: Thumbnail | undefined;
}

export interface RawFile {
  format: FileMetadata['format'];
  plates: RawPlate[];
  /** Fills in for what the plates do not say. */
  project?: Pick<RawPrint, 'slicer' | 'slicerVersion' | 'printerModel' | 'nozzleMm'>;
}

const valid = <T>(schema: z.ZodType<T>, value: unknown) => schema.safeParse(value).data ?? null;
const round = (value: number | undefined, factor = 1) => value && Math.round(value * factor);
const plausible = (schema: z.ZodType, value?: number) =>
  valid(schema, round(value, 1000)) ? value : undefined;
/** The largest plausible amount. It is more than a tonne, whether in mm or in mm³. */
const MAX_AMOUNT = 1e9;
const toAmount = (value = NaN) => (value <= MAX_AMOUNT ? Math.round(value * 1000) / 1000 : undefined);

export const isUsed = (raw: RawFilament) =>
  raw.selected === true || (raw.grams ?? raw.lengthMm ?? raw.volumeMm3) !== undefined;

function usedFilaments({ filaments }: RawPrint): RawFilament[] {
  // A print with a single filament uses it, even if the amount is missing.
  const used = filaments.length === 1 && filaments[0]?.material ? filaments : filaments.filter(isUsed);
  return Array.from({ length: MAX_TOOLS }, (_, tool) => used.find((raw) => raw.tool === tool) ?? []).flat();
}

function materialOf({ material, profileName, profileId }: RawFilament): string | null {
  const schema = PlateFilament.shape.material;
  // Braces are left by placeholders that the slicer did not fill in.
  const type = material?.includes('{') ? null : valid(schema, material);
  return (
    type && (valid(schema, refineMaterial(type, { name: profileName?.slice(0, 200), profileId })) ?? type)
  );
}

const toNozzle = (mm: number | undefined) => valid(FileMetadata.shape.nozzleUm, round(mm, 1000));

/** Slicers round weights to 0.1 g at worst. Creality Print 4 may state the weight of the spool instead. */
const contradicts = (statedMg: number | null, computedMg: number | null) =>
  statedMg !== null && computedMg !== null && Math.abs(statedMg - computedMg) > 100 + computedMg / 10;

function toFilament(raw: RawFilament, print: RawPrint, fileNozzleUm: number | null): PlateFilament {
  const { shape } = PlateFilament;
  const diameter = plausible(Diameter, raw.diameterMm);
  const density = plausible(Density, raw.density);
  const area = diameter && crossSection(diameter);
  // Slicers round volumes more coarsely than lengths.
  const volume = area && raw.lengthMm ? area * raw.lengthMm : raw.volumeMm3;
  const volumeMm3 = valid(shape.volumeMm3, toAmount(volume)) ?? undefined;
  const lengthMm = valid(shape.lengthMm, toAmount(raw.lengthMm ?? (area && volume && volume / area)));
  const material = materialOf(raw);
  const statedMg = valid(shape.weightMg, round(raw.grams, 1000));
  const computedMg = valid(shape.weightMg, density && round(volume, density));
  const weightMg =
    (contradicts(statedMg, computedMg) ? computedMg : (statedMg ?? computedMg)) ??
    weightOf({ weightMg: null, lengthMm, volumeMm3 }, material);
  const flushMg = valid(shape.flushMg, round(raw.flushGrams, 1000));
  const profileId = valid(shape.profileId, raw.profileId);
  const colourHex = isColourless(raw.colour ?? '')
    ? null
    : valid(shape.colourHex, raw.colour?.slice(0, '#rrggbb'.length));
  const hotend = valid(shape.hotend, raw.hotend);
  const nozzleUm = toNozzle(raw.nozzleMm ?? print.nozzleMm);
  return {
    tool: raw.tool,
    material,
    colourHex,
    weightMg,
    lengthMm,
    ...(weightMg === null && volumeMm3 !== undefined && { volumeMm3 }),
    ...(flushMg && { flushMg }),
    ...(profileId && { profileId }),
    ...(colourHex && raw.defaultColour && { defaultColour: true }),
    ...(nozzleUm && nozzleUm !== fileNozzleUm && { nozzleUm }),
    ...(raw.side && { side: raw.side }),
    ...(hotend && { hotend }),
  };
}

function toPlate(plate: RawPlate, fileNozzleUm: number | null): Plate {
  const { shape } = Plate;
  const plateType = valid(shape.plateType, plate.plateType);
  const objectCount = valid(shape.objectCount, plate.objectCount);
  const name = valid(shape.name, plate.name?.slice(0, MAX_PLATE_NAME).toWellFormed());
  return {
    index: plate.index,
    ...(name && { name }),
    estimateSeconds: valid(shape.estimateSeconds, round(plate.seconds)),
    filaments: usedFilaments(plate).map((raw) => toFilament(raw, plate, fileNozzleUm)),
    objectCount,
    ...(objectCount && countSets(plate.objectNames ?? [], objectCount)),
    ...labelledIn(
      (plate.objectNames ?? []).map((label, position) => {
        const id = plate.objectIds?.[position];
        return { name: label, ...(id && { label: id }) };
      }),
    ),
    thumbnail: plate.thumbnail !== undefined,
    ...(plateType && { plateType }),
    ...volumes(plate.bed, plate.extent),
    ...(plate.changer && { changer: plate.changer }),
    ...(plate.mayBeCut && { mayBeCut: true }),
  };
}

export function toMetadata({ format, plates, project }: RawFile): FileMetadata {
  const { shape } = FileMetadata;
  const [first] = plates;
  const producer = first?.slicer ? first : project;
  const nozzleUm = toNozzle(
    (first && usedFilaments(first)[0]?.nozzleMm) ?? first?.nozzleMm ?? project?.nozzleMm,
  );
  return {
    format,
    slicer: valid(shape.slicer, producer?.slicer),
    slicerVersion: valid(shape.slicerVersion, producer?.slicerVersion),
    printerModel: valid(shape.printerModel, first?.printerModel ?? project?.printerModel),
    nozzleUm,
    plates: plates.map((plate) => toPlate(plate, nozzleUm)),
  };
}

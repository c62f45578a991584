/** Values as a parser found them, and their conversion to valid metadata. Implausible values become null. */
import type { z } from 'zod';
import { FileMetadata, MAX_TOOLS, Plate, PlateFilament } from '../../../shared/domain/files/metadata.ts';
import { crossSection, weightOf } from '../../../shared/domain/files/weight.ts';
import { Density, Diameter } from '../../../shared/domain/quantities.ts';
import type { Thumbnail } from './thumbnails.ts';

export interface RawFilament {
  tool: number;
  material?: string;
  colour?: string;
  profileId?: string;
  grams?: number;
  lengthMm?: number;
  volumeMm3?: number;
  diameterMm?: number;
  /** In g/cm³. */
  density?: number;
  /** Of the tool that prints this filament. */
  nozzleMm?: number;
  /** Cura's id for the material profile. */
  guid?: string;
}

/** What one G-code program says. */
export interface RawPrint {
  slicer?: string;
  slicerVersion?: string;
  printerModel?: string;
  /** Applies unless the first used filament has its own. */
  nozzleMm?: number;
  seconds?: number;
  /** May include unused tools, which have no amounts. */
  filaments: RawFilament[];
  objectCount?: number;
}

export interface RawPlate extends RawPrint {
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
const threeDecimals = (value: number | undefined) => value && Math.round(value * 1000) / 1000;

export const isUsed = (raw: RawFilament) => (raw.grams ?? raw.lengthMm ?? raw.volumeMm3) !== undefined;

function usedFilaments({ filaments }: RawPrint): RawFilament[] {
  // A print with a single filament uses it, even if the amount is missing.
  const used = filaments.length === 1 && filaments[0]?.material ? filaments : filaments.filter(isUsed);
  return Array.from({ length: MAX_TOOLS }, (_, tool) => used.find((raw) => raw.tool === tool) ?? []).flat();
}

function toFilament(raw: RawFilament): PlateFilament {
  const { shape } = PlateFilament;
  const diameter = plausible(Diameter, raw.diameterMm);
  const density = plausible(Density, raw.density);
  const area = diameter && crossSection(diameter);
  // Slicers round volumes more coarsely than lengths.
  const volume = area && raw.lengthMm ? area * raw.lengthMm : raw.volumeMm3;
  const volumeMm3 = valid(shape.volumeMm3, threeDecimals(volume)) ?? undefined;
  const lengthMm = valid(shape.lengthMm, threeDecimals(raw.lengthMm ?? (area && volume && volume / area)));
  // Braces are left by placeholders that the slicer did not fill in.
  const material = raw.material?.includes('{') ? null : valid(shape.material, raw.material);
  const weightMg =
    valid(shape.weightMg, round(raw.grams, 1000)) ??
    valid(shape.weightMg, density && round(volume, density)) ??
    weightOf({ weightMg: null, lengthMm, volumeMm3 }, material);
  const profileId = valid(shape.profileId, raw.profileId);
  return {
    tool: raw.tool,
    material,
    colourHex: valid(shape.colourHex, raw.colour?.slice(0, '#rrggbb'.length)),
    weightMg,
    lengthMm,
    ...(weightMg === null && volumeMm3 !== undefined && { volumeMm3 }),
    ...(profileId && { profileId }),
  };
}

export function toMetadata({ format, plates, project }: RawFile): FileMetadata {
  const { shape } = FileMetadata;
  const [first] = plates;
  const producer = first?.slicer ? first : project;
  const nozzleMm = (first && usedFilaments(first)[0]?.nozzleMm) ?? first?.nozzleMm ?? project?.nozzleMm;
  return {
    format,
    slicer: valid(shape.slicer, producer?.slicer),
    slicerVersion: valid(shape.slicerVersion, producer?.slicerVersion),
    printerModel: valid(shape.printerModel, first?.printerModel ?? project?.printerModel),
    nozzleUm: valid(shape.nozzleUm, round(nozzleMm, 1000)),
    plates: plates.map((plate) => ({
      index: plate.index,
      estimateSeconds: valid(Plate.shape.estimateSeconds, round(plate.seconds)),
      filaments: usedFilaments(plate).map(toFilament),
      objectCount: valid(Plate.shape.objectCount, plate.objectCount),
      thumbnail: plate.thumbnail !== undefined,
    })),
  };
}

/** Files, parts and plates, as formats 12 and 13 had them. The types have only the fields that their migrations read. */
import { distinct } from '../../lib/arrays.ts';
import { materialFamily } from '../filaments/materials.ts';
import type { Fields } from '../old-shop.ts';

type PlateFilament = Readonly<{
  tool: number;
  material: string | null;
  colourHex: string | null;
  defaultColour?: boolean;
  weightMg: number | null;
  lengthMm?: number | null;
  volumeMm3?: number;
}>;

type Plate = Readonly<{
  index: number;
  objectCount: number | null;
  estimateSeconds: number | null;
  filaments: readonly PlateFilament[];
}>;

export type LibraryFile = Readonly<{
  id: string;
  name: string;
  printerModel: string | null;
  nozzleUm: number | null;
  plates: readonly Plate[];
  senders?: readonly Readonly<{ id: string; name: string }>[];
}>;

export type PlateRef = Readonly<{ fileId: string | null; plateIndex: number | null }>;

export type PartPlate = PlateRef &
  Readonly<{
    quantity: number;
    quantityFrom: 'guess' | 'file' | 'person';
    weightMg: number | null;
    replacedBy: PlateRef | null;
    slice?: Readonly<{ source: string; needsReview: boolean }>;
  }>;

type Model = Readonly<{
  fileId: string;
  settings: Readonly<{
    supports: boolean | null;
    infillPercent: number | null;
    scalePercent: number;
    down: string;
  }>;
  reviewed: boolean;
}>;

export type Part = Readonly<{
  id: string;
  name: string;
  plates: readonly PartPlate[];
  model: Model | null;
  mergedInto: string | null;
  submittedBy?: string | null;
  createdAt: number;
}>;

/** A part in a material and colour, as an order or a product asks for it. */
export type Choice = PlateRef & Readonly<{ part: string; material: string | null; colour: string | null }>;

type Table<T> = ReadonlyMap<string | null, T>;
export type Library<P extends Part = Part> = Readonly<{ parts: Table<P>; files: Table<LibraryFile> }>;

export const byId = <T>(rows: readonly Fields[]): Table<T> =>
  new Map(rows.map((row) => [row['id'] as string, row as T]));

export const isSamePlate = (a: PlateRef, b: PlateRef) =>
  a.fileId === b.fileId && a.plateIndex === b.plateIndex;

export const entryOf = (part: Part | undefined, plate: PlateRef): PartPlate | undefined =>
  part?.plates.find((entry) => isSamePlate(entry, plate));

/** The plate with this number, or the first sliced one. */
export const findPlate = ({ files }: Library, { fileId, plateIndex }: PlateRef): Plate | undefined =>
  files.get(fileId)?.plates.find(({ index }) => index === (plateIndex ?? index));

/** The file's name, with the plate number if it has several: `box.gcode.3mf #2`. */
export const plateName = ({ name, plates }: LibraryFile, plateIndex: number): string =>
  plates.length > 1 ? `${name} #${plateIndex}` : name;

/** The part with this id, or the one that it was merged into. */
export function findPart<P extends Part>(library: Library<P>, id: string | null): P | undefined {
  const part = library.parts.get(id);
  return part?.mergedInto ? findPart(library, part.mergedInto) : part;
}

/** The plate itself, unless a revision has replaced it. */
export function latestRevision(part: Part | undefined, plate: PlateRef): PlateRef {
  const revision = entryOf(part, plate)?.replacedBy;
  return revision ? latestRevision(part, revision) : plate;
}

/** A plate that PrintRaft sliced must be from the model's present settings, and approved if it needs to be. */
function isPrintable({ model }: Part, { slice }: PartPlate): boolean {
  if (slice === undefined) return true;
  if (model === null) return false;
  const { supports, infillPercent, scalePercent, down } = model.settings;
  const source = [model.fileId, supports, infillPercent, scalePercent, down].join('/');
  return slice.source === source && (model.reviewed || !slice.needsReview);
}

/** A filament that a plate or a job uses. */
export type Filament = Readonly<{
  tool?: number;
  material: string | null;
  colour: string | null;
  weightMg: number | null;
}>;
type LibraryPlate = PlateRef & Readonly<{ filaments: readonly Filament[] }>;

/** The weight of 1 mm³ of PLA, and the cross-section of 1.75 mm filament. They only have to rank a plate's filaments. */
const MG_PER_MM3 = 1.24;
const CROSS_SECTION_MM2 = 2.405;

const UNKNOWN_FILAMENT: PlateFilament = { tool: 0, material: null, colourHex: null, weightMg: null };

function toFilament(stated: PlateFilament, entry: PartPlate): Filament {
  const volumeMm3 = stated.volumeMm3 ?? (stated.lengthMm ?? 0) * CROSS_SECTION_MM2;
  return {
    tool: stated.tool,
    material: stated.material,
    // A slicer's default counts as no colour.
    colour: stated.defaultColour ? null : stated.colourHex,
    weightMg: stated.weightMg ?? entry.weightMg ?? (Math.round(volumeMm3 * MG_PER_MM3) || null),
  };
}

/** The plates in the library that can be printed. A revision takes its plate's place. */
export function platesOf(library: Library, part: Part | undefined): LibraryPlate[] {
  if (part === undefined) return [];
  return distinct(part.plates.map((entry) => entryOf(part, latestRevision(part, entry)))).flatMap((entry) => {
    const plate = entry && isPrintable(part, entry) ? findPlate(library, entry) : undefined;
    if (entry === undefined || plate === undefined) return [];
    const stated = plate.filaments.length > 0 ? plate.filaments : [UNKNOWN_FILAMENT];
    return { ...entry, filaments: stated.map((filament) => toFilament(filament, entry)) };
  });
}

/** The filament that is used most, which is the part's own and not that of its supports or lettering. */
const mainFilament = (filaments: readonly Filament[]): Filament | undefined =>
  filaments.toSorted((a, b) => (b.weightMg ?? 0) - (a.weightMg ?? 0))[0];

/** Whether two materials are of one family, as far as they are known. */
const canBeSame = (a: string | null, b: string | null) =>
  a === null || b === null || materialFamily(a) === materialFamily(b);

/** The main filament, and then the others of its material. Supports and inlays in another are left out. */
export function visibleFilaments(filaments: readonly Filament[]): Filament[] {
  const main = mainFilament(filaments);
  if (main === undefined) return [];
  return [main, ...filaments.filter((other) => other !== main && canBeSame(other.material, main.material))];
}

/**
 * The visible filaments of the plate that stands for a choice: the named plate or else the first that states enough,
 * preferably in the chosen material. Empty if its part has no plate. A model is sliced for each material, so only a named
 * plate stands in for another material's.
 */
export function filamentsFor(library: Library, choice: Omit<Choice, 'colour'>): Filament[] {
  const part = findPart(library, choice.part);
  const named = latestRevision(part, choice);
  const plates = platesOf(library, part);
  const own = plates.filter((plate) => isSamePlate(plate, named));
  const statingEnough = (fallback: string | null) =>
    plates.filter(({ filaments }) =>
      filaments.every(({ weightMg, material }) => weightMg && (material ?? fallback)),
    );
  const candidates = [...own, ...statingEnough(null), ...statingEnough(choice.material), ...plates];
  const isInMaterial = ({ filaments }: LibraryPlate) =>
    canBeSame(mainFilament(filaments)?.material ?? null, choice.material);
  const plate = candidates.find(isInMaterial) ?? (part?.model ? own : candidates)[0];
  return visibleFilaments(plate?.filaments ?? []);
}

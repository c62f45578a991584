import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count, Nozzle, PositiveMg, Seconds } from '../quantities.ts';
import { line, requiredLine, Tags } from '../text.ts';
import { Hex, MaterialName } from '../filaments/schema.ts';

export const FILE_FORMATS = ['gcode', 'bgcode', '3mf', 'ufp'] as const;
/** A 3MF is a model too, if it has no sliced plate. */
export const MODEL_FORMATS = ['stl', 'obj', 'step'] as const;
/** The slicers differ in how a project gives an object several colours. `bambu` includes OrcaSlicer. */
export const PROJECT_SLICERS = ['prusa', 'bambu'] as const;
export type ProjectSlicer = (typeof PROJECT_SLICERS)[number];
/** The slicers that PrintRaft runs, as a file's `slicer` spells them. */
export const SLICER_NAMES = ['PrusaSlicer', 'OrcaSlicer', 'BambuStudio'] as const;
export const MAX_PLATES = 64;
export const MAX_PLATE_NAME = 60;
export const MAX_TOOLS = 32;

/** Why a file cannot be read. Only a model can have `noShape` or be `tooComplex`. */
export type SlicedFileProblem =
  'empty' | 'noShape' | 'tooComplex' | 'unknownFormat' | 'truncated' | 'damaged' | 'unsafeArchive';

export const Sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'must be a SHA-256 hash in lower-case hex');

/** A filament that a plate uses. */
export const PlateFilament = z.strictObject({
  /** The slicer's extruder or filament number, counted from 0 as in G-code's `T0`. */
  tool: Count.max(MAX_TOOLS - 1),
  material: MaterialName.nullable(),
  colourHex: Hex.nullable(),
  weightMg: PositiveMg.nullable(),
  lengthMm: z.number().nonnegative().nullable(),
  /** Present if the volume is known but the weight is not. See `weightOf`. */
  volumeMm3: z.number().positive().optional(),
  /** An estimate of what the printer flushes by itself. The weight and length include it, unlike the slicer's totals. */
  flushMg: PositiveMg.optional(),
  /**
   * If PrintRaft has sliced a model in several colours: which of the model's bodies this filament prints,
   * from 0.
   */
  position: Count.optional(),
  /** Bambu Lab's id of the filament profile (`tray_info_idx`), such as `GFA00`. */
  profileId: requiredLine(40).optional(),
  /** The colour is the slicer's factory default, so nobody chose it. */
  defaultColour: z.literal(true).optional(),
  /** The nozzle that prints this filament. If absent, the file's `nozzleUm` applies. */
  nozzleUm: Nozzle.optional(),
  /** The side of that nozzle, on a printer whose slots are shared between two nozzles. */
  side: z.enum(['left', 'right']).optional(),
  /** If that side has a rack: filaments of one `group` share a hotend, whose `flow` is, for example, `High Flow`. */
  hotend: z.strictObject({ group: Count, flow: requiredLine(40).optional() }).optional(),
});
export type PlateFilament = z.output<typeof PlateFilament>;

const Extent = z.number().positive().nullable();
const Volume = z.strictObject({ widthMm: Extent, depthMm: Extent, heightMm: Extent });

const Span = z.tuple([z.number(), z.number()]).readonly();
export const MAX_OBJECTS = 400;

/** A separate object on a plate: its lowest and highest X and Y, and its height, in mm. */
const PlateObject = z.strictObject({ x: Span, y: Span, heightMm: z.number() });
export type PlateObject = z.output<typeof PlateObject>;

/**
 * An object as its slicer has labelled it. Every field but `name` may be absent until the plate is scanned.
 */
export const LabelledObject = z.strictObject({
  name: requiredLine(80),
  /** The label by which a printer can skip the object, in upper case. */
  label: requiredLine(200).optional(),
  /** The length of filament in the object. */
  lengthMm: z.number().nonnegative().optional(),
  x: Span.optional(),
  y: Span.optional(),
});
export type LabelledObject = z.output<typeof LabelledObject>;

/** What a plate's moves say, from a scan of its whole program. */
export const PlateScan = z.strictObject({
  /** The height of the highest extruding move, or null if the moves do not tell. */
  heightMm: Extent,
  /** How many times the program prints the plate, as after a looping tool. */
  repeats: Count.min(1),
  /** The lowest and highest X, and then Y, of the moves that print parts, in mm. Absent if the moves do not tell. */
  footprint: z
    .array(z.tuple([z.number(), z.number()]))
    .length(2)
    .optional(),
  /**
   * The objects, without skirts, brims and supports. Empty if the moves do not show them, and absent in an
   * earlier release's scan.
   */
  objects: z.array(PlateObject).max(MAX_OBJECTS).optional(),
  /**
   * A hash of the plate's commands, materials and colours, without comments or pictures, so it is equal for
   * two exports of the same plate. Absent if the moves could not be read, and the plate then equals no other.
   */
  digest: Sha256.optional(),
  /** Present if the program pauses at every change of filament: its tools, in the order of first use. */
  changedByHand: z.array(PlateFilament.shape.tool).max(MAX_TOOLS).optional(),
});
export type PlateScan = z.output<typeof PlateScan>;

export const Plate = z.strictObject({
  /** The plate's number in the slicer, counted from 1. Unsliced plates are left out, so there can be gaps. */
  index: Count.min(1),
  /** What a person called it in the slicer. */
  name: requiredLine(MAX_PLATE_NAME).optional(),
  estimateSeconds: Seconds.nullable(),
  /** The filaments that the plate uses, in tool order. */
  filaments: z.array(PlateFilament).max(MAX_TOOLS),
  objectCount: Count.min(1).nullable(),
  /**
   * How many parts the labelled objects make. A box and its lid count as one. Absent if the labels do not
   * tell.
   */
  partCount: Count.min(1).optional(),
  /** The labels can be read in another way too, so `partCount` is only a guess. */
  countInDoubt: z.literal(true).optional(),
  /** All the plate's objects. Present only if PrintRaft has named one of them, for a mixed plate. */
  labelled: z.array(LabelledObject).max(MAX_OBJECTS).optional(),
  /** Whether the plate has a picture. */
  thumbnail: z.boolean(),
  /** The build plate that it was sliced for, such as `Textured PEI Plate`. */
  plateType: requiredLine(40).optional(),
  /** The build volume of the slicer's printer profile. */
  buildVolume: Volume.optional(),
  /** The smallest build volume that holds the print where it is placed. */
  requiredVolume: Volume.optional(),
  /** A filament changer that the G-code drives even if it has only one filament, such as `MMU3`. */
  changer: requiredLine(40).optional(),
  /**
   * The file may be truncated: nothing shows that the program reaches its end, but nothing proves that it was
   * cut short.
   */
  mayBeCut: z.literal(true).optional(),
  /**
   * An earlier release stored the plate without its filaments' `hotend`. It is not printed until the file has
   * been read again.
   */
  hotendsUnread: z.literal(true).optional(),
  /** Absent until the plate has been scanned. Until then, its other figures are the slicer's summary. */
  scan: PlateScan.optional(),
});
export type Plate = z.output<typeof Plate>;

/**
 * What a 3MF project can lose when only its triangles are used. `settings` is anything else that is not known
 * to be harmless. `unread` marks a file from an earlier release until the library has read it again.
 */
export const MESH_LOSSES = [
  'plates',
  'negativeVolumes',
  'modifiers',
  'painting',
  'filaments',
  'pauses',
  'settings',
  'unread',
] as const;
export type MeshLoss = (typeof MESH_LOSSES)[number];

/** A model's triangles, taken to be in millimetres unless the file names its unit. */
export const Mesh = z.strictObject({
  /** Its extent along X, Y and Z. */
  sizeMm: z.array(z.number().nonnegative()).length(3),
  triangles: Count,
  /** The surface has holes, which a slicer closes by guessing. */
  isOpen: z.boolean(),
  /** What a 3MF project has that changes the printed part, but that its triangles cannot hold. */
  loses: z.enum(MESH_LOSSES).optional(),
  alsoLoses: z.array(z.enum(MESH_LOSSES)).max(MESH_LOSSES.length).optional(),
  /** The number of objects, if a 3MF has several. They keep their places, and are sliced as one. */
  objects: Count.optional(),
  /**
   * If the model has a body for each of several colours: the number of triangles in each body, the main one
   * first.
   */
  bodies: z.array(Count).max(MAX_TOOLS).optional(),
});
export type Mesh = z.output<typeof Mesh>;

/** What a file says about itself. Null means that the file does not say. */
export const FileMetadata = z.strictObject({
  format: z
    .enum([...FILE_FORMATS, ...MODEL_FORMATS, 'zip'])
    .meta({ description: "A `zip` holds a template's fonts, pictures and libraries." }),
  slicer: requiredLine(80).nullable(),
  slicerVersion: requiredLine(80).nullable(),
  /** The printer model as the slicer names it, such as `MK4IS` or `Bambu Lab P1S`. */
  printerModel: requiredLine(80).nullable(),
  nozzleUm: Nozzle.nullable(),
  /** The sliced plates. Empty for a model. */
  plates: z.array(Plate).max(MAX_PLATES),
  /** Present for a model, except in STEP, which only a slicer can read. */
  mesh: Mesh.optional(),
});
export type FileMetadata = z.output<typeof FileMetadata>;

/** A file's name, for display and downloads only. Stored copies are named after their hash. */
export const FileName = requiredLine(255).refine((name) => !/[/\\]|^\.+$/.test(name), {
  error: 'must be a file name, not a path',
  params: { reason: 'path' },
});

/** A plate's picture, or a model's as plate 1. It is stored by its hash, like a file's contents. */
export const Thumbnail = z.strictObject({
  plateIndex: Count.min(1),
  hash: Sha256,
  type: z.enum(['image/png', 'image/jpeg']),
  sizeBytes: Count,
});
export type Thumbnail = z.output<typeof Thumbnail>;
export const Thumbnails = z.array(Thumbnail).max(MAX_PLATES);

/** A field that is read from the file's contents. It changes only when the file is scanned. */
const parsed = <S extends z.ZodType>(schema: S) => managed(schema, { derived: true });
const { format, slicer, slicerVersion, printerModel, nozzleUm, plates } = FileMetadata.shape;

export const fileFields = {
  id: managed(z.string(), { description: 'The SHA-256 hash of the contents, in lower-case hex.' }),
  name: input(FileName),
  folder: input(line(80).default(''), {
    description: 'Empty for none. Folders are not nested, and one exists as long as it holds a file.',
  }),
  tags: input(Tags.default([])),
  ejects: input(z.boolean().default(false), {
    description:
      'Every plate ends by ejecting its part or changing the build plate, so no `ejectSnippet` is added.',
  }),
  acceptedAsWhole: input(z.boolean().default(false), {
    description:
      'A person says that the file is complete, so plates with `mayBeCut` print without a warning.',
  }),
  profile: input(z.enum(['review', 'automatic']).nullable().default(null), {
    description:
      "Models are sliced with this file's settings. With `review`, a person looks at each model's first slice.",
  }),

  sizeBytes: parsed(Count),
  format: parsed(format),
  slicer: parsed(slicer),
  slicerVersion: parsed(slicerVersion),
  printerModel: parsed(printerModel),
  nozzleUm: parsed(nozzleUm),
  plates: parsed(plates),
  mesh: managed(Mesh.nullable().default(null), { derived: true }),
  thumbnails: parsed(Thumbnails.default([])),

  inheritsEjection: managed(z.boolean().default(false), {
    description:
      "PrintRaft sliced the file with a profile that ejects, so the printer's `clears` decides which area counts as cleared.",
    derived: true,
  }),
  approvedVersions: managed(z.array(z.string()).default([]), {
    description:
      'For a Bambu Studio or OrcaSlicer profile: the slicer versions whose first plate a person has approved.',
  }),
  holders: managed(z.array(z.string()).default([]), {
    description: 'The IDs of the workstations that have a verified copy on disk.',
    derived: true,
  }),
  unqueuedPlates: managed(z.array(Count).default([]), {
    description: 'Plates from a watched folder that wait for a person to create their job.',
    derived: true,
  }),
  senders: managed(z.array(z.strictObject({ id: z.string(), name: FileName, at: z.number() })).default([]), {
    description:
      'The submitters who have uploaded this file, each with their file name and the time of their last upload.',
    derived: true,
  }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** A sliced file or a model in the library. Its contents are kept outside the log, by `electron/files/library/`. */
export type LibraryFile = RecordOf<typeof fileFields>;

/** The fields that are needed to store, copy and back up a library file or an attachment. */
export type StoredFile = Pick<
  LibraryFile,
  'id' | 'name' | 'sizeBytes' | 'holders' | 'createdAt' | 'thumbnails' | 'plates' | 'mesh'
>;

export const isModel = ({ plates, format }: Pick<LibraryFile, 'plates' | 'format'>): boolean =>
  plates.length === 0 && format !== 'zip';

export const isUnread = ({ mesh }: StoredFile): boolean => mesh?.loses === 'unread';

export const mayBeCut = ({ plates }: Pick<LibraryFile, 'plates'>): boolean =>
  plates.some((plate) => plate.mayBeCut);

export const isScanned = ({ plates }: StoredFile): boolean => plates.every(({ scan }) => scan !== undefined);

export const lacksHotends = ({ plates }: StoredFile): boolean => plates.some((plate) => plate.hotendsUnread);

/** Whether the plate was scanned by an earlier release, which did not note where its objects are. */
export const lacksObjects = ({ scan }: Plate): boolean => Boolean(scan?.heightMm) && !scan?.objects;

/** Whether a plate has no picture, although its scan found moves from which to draw one. */
export const lacksPicture = ({ thumbnail, scan }: Plate): boolean => !thumbnail && Boolean(scan?.heightMm);

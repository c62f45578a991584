import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { input, managed, type RecordOf } from '../fields.ts';
import { Sha256 } from '../files/schema.ts';
import { Count } from '../quantities.ts';
import { requiredLine } from '../text.ts';
import { Bought } from './bought-schema.ts';
import { Adjustment, Lot } from './lot-schema.ts';
import { ModelDoubts, TemplateColours, TemplateSample, TemplateZip } from './template-schema.ts';

export const MAX_PART_PLATES = 100;

/** A name, long enough for a file's name with its plate number. */
export const Name = requiredLine(300);

export const FilePlate = z.strictObject({ fileId: z.string(), plateIndex: Count });
/** One plate of a library file. */
export type FilePlate = Readonly<z.output<typeof FilePlate>>;
/** Like `FilePlate`, but both fields are null for a job or a print without a library file. */
export type PlateRef = Readonly<{ fileId: string | null; plateIndex: number | null }>;

export const isSamePlate = (a: PlateRef, b: PlateRef) =>
  a.fileId === b.fileId && a.plateIndex === b.plateIndex;

export const refOf = ({ fileId, plateIndex }: FilePlate): FilePlate => ({ fileId, plateIndex });

/** The sides of a model, as it was drawn. `front` faces -Y and `left` faces -X. */
export const SIDES = ['bottom', 'top', 'front', 'back', 'left', 'right'] as const;

export const SliceSettings = z.strictObject({
  supports: z.boolean().nullable().meta({ description: "Null uses the profile's setting." }),
  infillPercent: z.int().min(0).max(100).nullable().meta({ description: "Null uses the profile's setting." }),
  scalePercent: z.number().min(0.1).max(100_000).meta({ description: '2540 for a model drawn in inches.' }),
  down: z.enum(SIDES).meta({ description: 'The side that lies on the bed.' }),
});
export type SliceSettings = Readonly<z.output<typeof SliceSettings>>;

/** The settings that change a model's geometry. */
export const Placement = SliceSettings.pick({ scalePercent: true, down: true });
export type Placement = Readonly<z.output<typeof Placement>>;

export const isAsDrawn = ({ scalePercent, down }: Placement) => scalePercent === 100 && down === 'bottom';

export const AS_DRAWN: SliceSettings = {
  supports: null,
  infillPercent: null,
  scalePercent: 100,
  down: 'bottom',
};

export const UNIT_SCALES = { inches: 2_540, metres: 100_000 } as const;

export const PartModel = z.strictObject({
  fileId: Sha256,
  meshId: Sha256.nullable().meta({
    description:
      "The file with the model's triangles: `fileId` itself, or a STEP file's conversion once there is one.",
  }),
  settings: SliceSettings,
  reviewed: z.boolean().meta({ description: 'A person has approved a slice with these settings.' }),
  doubts: ModelDoubts.optional().meta({
    description:
      'Present if the model was made from a template and looks wrong, so that a person has to approve it.',
  }),
  withdrawn: z.literal(true).optional().meta({
    description:
      'The model is outdated and is not sliced: the same design at another scale was revised with plates, which cannot be scaled.',
  }),
});
export type PartModel = Readonly<z.output<typeof PartModel>>;

/** A key for a model's file and its slicing settings. */
export const sourceOf = ({ fileId, settings: { supports, infillPercent, scalePercent, down } }: PartModel) =>
  [fileId, supports, infillPercent, scalePercent, down].join('/');

export const MAX_SLICER_WARNINGS = 5;

/** How PrintRaft sliced a plate from its part's model. */
export const Slice = z.strictObject({
  profile: Sha256,
  source: requiredLine(200).meta({ description: 'Identifies the model and the settings that were sliced.' }),
  isFull: z.boolean().meta({ description: 'No further copy fits on the plate.' }),
  area: z
    .strictObject({ minX: z.number(), maxX: z.number(), minY: z.number(), maxY: z.number() })
    .nullable()
    .optional()
    .meta({
      description:
        "The area of the bed that the profile's printers clear, in mm, or null for the whole bed. Absent if the plate was never checked against the bed.",
    }),
  standsAlone: z.literal(true).optional().meta({
    description:
      'The profile prints one object after another, or in vase mode, so the model shares no plate with others.',
  }),
  needsReview: z.boolean(),
  isUnproven: z.literal(true).optional().meta({
    description:
      'Nobody has approved a plate from this profile and slicer version yet, so the plate needs approval even if its model has it.',
  }),
  warnings: z
    .array(requiredLine(500))
    .max(MAX_SLICER_WARNINGS)
    .meta({ description: "In the slicer's words." }),
});

export const MAX_MIXED_OBJECTS = 64;
export const WHOLE_SHARE = 1_000_000;

/** A part's place on a mixed plate: its objects, its share of the filament and the plate's state. */
export const Member = z.strictObject({
  objects: z
    .array(z.string())
    .readonly()
    .meta({ description: "The names of this part's objects on the plate." }),
  share: Count.meta({ description: "This part's share of the plate's filament, in millionths." }),
  source: z.string().meta({ description: 'Identifies the model and the settings that were sliced.' }),
  isAutomatic: z.boolean().meta({ description: 'PrintRaft has sliced the plate.' }),
  state: z.enum(['open', 'started', 'withdrawn']).meta({
    description:
      'The plate is `started` until it is cleared, and `withdrawn` once too few of its parts are wanted.',
  }),
  jobs: z.array(z.string()).readonly().meta({ description: "The jobs that this part's copies are for." }),
  heldBy: z
    .string()
    .nullable()
    .meta({ description: 'A job on this plate, for any of its parts, that is held or awaits approval.' }),
});
export type Member = Readonly<z.output<typeof Member>>;

export const PartPlate = FilePlate.extend({
  quantity: Count.meta({ description: 'How many of the part one print makes.' }),
  quantityFrom: z.enum(['guess', 'file', 'person']),
  weightMg: Count.nullable().meta({
    description: 'The weight that a person entered, for a file that does not state it.',
  }),
  replacedBy: FilePlate.nullable().meta({
    description: "The plate's revision. A replaced plate is not printed.",
  }),
  slice: Slice.optional(),
  member: Member.optional().meta({
    description: 'Present if the plate is shared by several parts. Such a plate is printed only for orders.',
  }),
  mayBeNewVersion: z.literal(true).optional().meta({
    description: 'The plate has replaced another, and nobody has said yet whether it makes the same shape.',
  }),
}).readonly();
export type PartPlate = z.output<typeof PartPlate>;

/** What printed parts are made of. Supports and inlays in another material are left out. */
export const MadeOf = z.strictObject({
  material: z.string().nullable().meta({ description: 'A family such as PLA. Null if it is not known.' }),
  colours: z
    .array(z.strictObject({ colour: z.string(), hex: z.string().nullable() }).readonly())
    .readonly()
    .meta({ description: 'The main one first. Empty if they are not known.' }),
});
export type MadeOf = Readonly<z.output<typeof MadeOf>>;

export const StockEntry = MadeOf.extend({ quantity: Count }).readonly();
export type StockEntry = z.output<typeof StockEntry>;

export const Personal = z.strictObject({
  of: z
    .string()
    .nullable()
    .meta({ description: "The product's part that this personalised part stands for, if any." }),
  position: Count.meta({ description: "The position of that part in the product's `parts`." }),
  isRendered: z.boolean().meta({ description: 'The model was made from the template of the part in `of`.' }),
});

export const partFields = {
  id: managed(z.string()),
  name: input(Name, { csv: ['Name'] }),
  distinct: input(z.boolean().default(false), {
    description:
      'A person has said that this part differs from an older one with a similar name, so no merge is suggested.',
  }),
  plates: managed(z.array(PartPlate), {
    description:
      "The part's sliced plates. Unless it is mixed, a plate belongs to at most one of the shop's parts, and to one part of each submitter who uploaded it.",
  }),
  model: managed(PartModel.nullable().default(null)),
  template: managed(z.string().nullable().default(null), {
    description: 'The OpenSCAD source from which each order line gets a part of its own.',
  }),
  templateZip: managed(TemplateZip.default(null)),
  templateColours: managed(TemplateColours.nullable().default(null)),
  samples: managed(z.array(TemplateSample).default([]), {
    description: 'The models that the template has made with a short and a long text.',
    derived: true,
  }),
  personal: managed(Personal.nullable().default(null), {
    description: 'Null unless the part belongs to one order line. Such a part is never shared or stocked.',
  }),
  stock: managed(z.array(StockEntry).default([]), {
    description:
      'The available parts: those on hand that are not set aside for an order, by material and colour.',
  }),
  missing: managed(z.array(StockEntry).default([]), {
    description: 'All the parts that were set aside for orders, and that a count then did not find.',
  }),
  bought: managed(Bought.nullable().default(null), {
    description:
      'Null unless the shop buys the part. A bought part has no plates, and its stock is in this field.',
  }),
  lots: managed(z.array(Lot).default([]), {
    description: 'The prints that made the parts on hand, whether available or set aside. Oldest first.',
    derived: true,
  }),
  adjustments: managed(z.array(Adjustment).default([]), {
    description: 'The lots that were written off or found after their plate was cleared.',
    derived: true,
  }),
  scrapped: managed(z.array(StockEntry).default([]), {
    description:
      'The scrapped parts that come back if `part.revise` is undone, or the personalised line is reinstated.',
    derived: true,
  }),
  hasHistory: managed(z.boolean().default(false), {
    description: 'The part has been on hand at some time, so reports and returns need its record.',
    derived: true,
  }),
  unreviewed: managed(z.boolean().default(false), {
    description:
      "Someone who needs approval has chosen the part's plates. New jobs are pending until one is approved.",
    derived: true,
  }),
  submittedBy: managed(z.string().nullable().default(null), {
    description: "The ID of the submitter whose part it is. Null if it is the shop's.",
  }),
  mergedInto: managed(z.string().nullable().default(null), {
    description:
      "The part that has taken this one's plates and stock. This part's ID now refers to that part.",
  }),
  onHandAtMerge: managed(z.array(StockEntry).nullable().default(null), {
    description: 'The stock that this part brought into a merge, and gets back if the merge is undone.',
    derived: true,
  }),
  supersededBy: managed(z.string().nullable().default(null), {
    description:
      'The next version, which is made instead. This version keeps its files. Its stock is scrapped unless `mergedInto` is set too.',
  }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** A thing that the shop makes, with the sliced plates that make it. */
export type Part = RecordOf<typeof partFields>;

/**
 * Whether the part has a new version, and a person has said that the pieces of this old version are to be
 * scrapped.
 */
export const isScrappedVersion = ({ supersededBy, mergedInto }: Part) =>
  supersededBy !== null && mergedInto === null;

/** Whether another order could use the part's spares. */
export const canBeStocked = (part: Part) => part.personal === null && !isScrappedVersion(part);

/**
 * Whether lists show the part. They leave out an earlier version, a personalised part, and a part with
 * neither files nor stock, such as a merged one.
 */
export const isListed = ({ plates, stock, model, template, personal, supersededBy }: Part) =>
  supersededBy === null &&
  personal === null &&
  (plates.length + stock.length > 0 || model !== null || template !== null);

/** The part's scale in percent. Without a model, that is 100. */
export const scaleOf = ({ model }: Pick<Part, 'model'>) =>
  model?.settings.scalePercent ?? AS_DRAWN.scalePercent;

export const isScaled = (part: Part) => scaleOf(part) !== AS_DRAWN.scalePercent;

/** Whether a personalised part has yet to get its file, from a person or from a template. */
export const awaitsFile = (part: Part | undefined): boolean =>
  Boolean(part?.personal) && part?.model === null && part.plates.length === 0;

/** The library files of a part: its model's, and then its plates'. */
export const fileIdsIn = ({ model, plates }: Part): string[] =>
  distinct([model?.fileId ?? [], model?.meshId ?? [], ...plates.map(({ fileId }) => fileId)].flat());

/** The library files that a template needs or has made. They are not its designs, so lists leave them out. */
export const templateFilesIn = ({ templateZip, samples }: Part): string[] =>
  [templateZip ?? [], samples.map(({ fileId }) => fileId)].flat();

/** Whether a plate was sliced from the part's model with settings that have been changed since. */
export const isOutdated = ({ model }: Part, { slice, member }: PartPlate): boolean =>
  (slice ?? member) !== undefined && (slice ?? member)?.source !== (model && sourceOf(model));

export const awaitsReview = (part: Part, entry: PartPlate): boolean =>
  (entry.slice?.isUnproven ?? (entry.slice?.needsReview === true && !part.model?.reviewed)) &&
  !isOutdated(part, entry);

export const isPrintable = (part: Part, entry: PartPlate): boolean =>
  part.supersededBy === null &&
  entry.replacedBy === null &&
  entry.member?.state !== 'withdrawn' &&
  !isOutdated(part, entry) &&
  !awaitsReview(part, entry);

/** A part in a material and colour, as an order or a product asks for it. */
export const PartChoice = z.strictObject({
  part: z.string(),
  fileId: z.string().nullable().meta({
    description:
      'The plate or model that was given to select the part, if any. If that file moves to another part, `part` changes with it.',
  }),
  plateIndex: Count.nullable(),
  material: z.string().nullable().meta({ description: "Null uses the plate's material." }),
  colour: z.string().nullable().meta({ description: "The main colour. Null uses the plate's." }),
  colours: z.array(z.string().nullable()).readonly().optional().meta({
    description:
      "Present if several filaments have a colour, the main one first. A null entry uses the plate's colour.",
  }),
});
export type PartChoice = Readonly<z.output<typeof PartChoice>>;

export const choiceOf = ({
  part,
  fileId,
  plateIndex,
  material,
  colour,
  colours,
}: PartChoice): PartChoice => ({
  part,
  fileId,
  plateIndex,
  material,
  colour,
  ...(colours && { colours }),
});

/** A colour for each visible filament, the main one first. */
export type Colours = readonly (string | null)[];
type Coloured = Pick<PartChoice, 'colour' | 'colours'>;

export const coloursOf = ({ colour = null, colours }: Partial<Coloured>): Colours =>
  colours ?? (colour === null ? [] : [colour]);

export const colourFields = (colours: Colours): Coloured => ({
  colour: colours[0] ?? null,
  ...(colours.length > 1 && { colours }),
});

/** A choice's colours as a person types them: `Blue/Red`, or `/Red` for the second filament only. */
export const colourText = (choice: Partial<Coloured>): string => coloursOf(choice).join('/');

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
  supports: z.boolean().nullable().meta({ description: "Null for the profile's." }),
  infillPercent: z.int().min(0).max(100).nullable().meta({ description: "Null for the profile's." }),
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
      'The file with its triangles: the same one, or the conversion of a STEP file once there is one.',
  }),
  settings: SliceSettings,
  reviewed: z.boolean().meta({ description: 'A person has approved a slice with these settings.' }),
  doubts: ModelDoubts.optional().meta({
    description:
      'Present if it was made from a template and looks wrong, so that a person has to approve it.',
  }),
  withdrawn: z.literal(true).optional().meta({
    description:
      'It is the old design, since another scale has a new version without a model. It is not sliced.',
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
  source: requiredLine(200).meta({ description: 'The model and its settings at the time.' }),
  isFull: z.boolean().meta({ description: 'No further copy fits.' }),
  area: z
    .strictObject({ minX: z.number(), maxX: z.number(), minY: z.number(), maxY: z.number() })
    .nullable()
    .optional()
    .meta({
      description:
        'The part of the bed that its printers clear, in mm, or null for all of it. Absent if it was never checked against the bed.',
    }),
  standsAlone: z.literal(true).optional().meta({
    description:
      'Its profile prints one object after another, or a vase, so it is not mixed with other models.',
  }),
  needsReview: z.boolean(),
  isUnproven: z.literal(true).optional().meta({
    description:
      'Nobody has approved a plate of its profile and slicer version yet, so it waits even if its model is approved.',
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
  objects: z.array(z.string()).readonly().meta({ description: 'The names of its copies.' }),
  share: Count.meta({ description: "Of the plate's filament, in millionths." }),
  source: z.string().meta({ description: 'The model and its settings at the time.' }),
  isAutomatic: z.boolean().meta({ description: 'PrintRaft has sliced the plate.' }),
  state: z.enum(['open', 'started', 'withdrawn']).meta({
    description: 'It is `started` until it is cleared, and `withdrawn` once too little of it is wanted.',
  }),
  jobs: z.array(z.string()).readonly().meta({ description: 'The jobs that its copies are for.' }),
  heldBy: z.string().nullable().meta({ description: "Any member's job that is held or awaits approval." }),
});
export type Member = Readonly<z.output<typeof Member>>;

export const PartPlate = FilePlate.extend({
  quantity: Count.meta({ description: 'How many of the part one print makes.' }),
  quantityFrom: z.enum(['guess', 'file', 'person']),
  weightMg: Count.nullable().meta({ description: 'From a person, for a file that does not state it.' }),
  replacedBy: FilePlate.nullable().meta({ description: 'Its revision. A replaced plate is not printed.' }),
  slice: Slice.optional(),
  member: Member.optional().meta({
    description: 'Present if the plate is mixed. It then serves only orders.',
  }),
  mayBeNewVersion: z.literal(true).optional().meta({
    description: 'It has replaced a plate, and nobody has said yet whether it makes the same shape.',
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
  of: z.string().nullable().meta({ description: "The product's part that it stands for, if any." }),
  position: Count.meta({ description: "Of that part in the product's `parts`." }),
  isRendered: z.boolean().meta({ description: "Its model was made from that part's template." }),
});

export const partFields = {
  id: managed(z.string()),
  name: input(Name, { csv: ['Name'] }),
  distinct: input(z.boolean().default(false), {
    description: 'A person says that it is not an older part with a similar name, so no merge is suggested.',
  }),
  plates: managed(z.array(PartPlate), {
    description:
      'Unless it is mixed, a sliced plate belongs to one part of each submitter who has sent it, and to at most one of the shop.',
  }),
  model: managed(PartModel.nullable().default(null)),
  template: managed(z.string().nullable().default(null), {
    description: 'The OpenSCAD source from which each order line gets a part of its own.',
  }),
  templateZip: managed(TemplateZip.default(null)),
  templateColours: managed(TemplateColours.nullable().default(null)),
  samples: managed(z.array(TemplateSample).default([]), {
    description: 'The models that its template has made of a short and a long text.',
    derived: true,
  }),
  personal: managed(Personal.nullable().default(null), {
    description: 'Null unless it belongs to one order line. It is then never shared or stocked.',
  }),
  stock: managed(z.array(StockEntry).default([]), {
    description:
      'The available parts: those on hand that are not set aside for an order, by material and colour.',
  }),
  missing: managed(z.array(StockEntry).default([]), {
    description: 'All the parts that were set aside for orders, and that a count then did not find.',
  }),
  bought: managed(Bought.nullable().default(null), {
    description: 'Null unless the shop buys the part. It then has no plates, and its stock is in here.',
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
      'The parts that come back if its condemnation is undone, or its personalised line is reinstated.',
    derived: true,
  }),
  hasHistory: managed(z.boolean().default(false), {
    description: 'Some of it has been on hand, so reports and returns need its record.',
    derived: true,
  }),
  unreviewed: managed(z.boolean().default(false), {
    description:
      'Someone who needs approval has put its plates together. New jobs are pending until one is approved.',
    derived: true,
  }),
  submittedBy: managed(z.string().nullable().default(null), {
    description: "The ID of the submitter whose part it is. Null if it is the shop's.",
  }),
  mergedInto: managed(z.string().nullable().default(null), {
    description: 'The part that has taken its plates and stock. Its ID now means that part.',
  }),
  onHandAtMerge: managed(z.array(StockEntry).nullable().default(null), {
    description: 'What it brought into its merge, and gets back if that is undone.',
    derived: true,
  }),
  supersededBy: managed(z.string().nullable().default(null), {
    description:
      'Its next version, which is made instead. It keeps its files. Its parts are scrapped, unless it is also merged into that one.',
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
      'The plate or model by which the part was named, if any. If that moves to another part, this follows.',
  }),
  plateIndex: Count.nullable(),
  material: z.string().nullable().meta({ description: "Null for the plate's." }),
  colour: z.string().nullable().meta({ description: "The main colour. Null for the plate's." }),
  colours: z.array(z.string().nullable()).readonly().optional().meta({
    description: "Present if several filaments have a colour, the main one first. Null for the plate's.",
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

/**
 * Imports the parts, products and orders of a full export, with their counts and costs. Their files need not
 * be in the library yet, since a file gets the same id when it is added again.
 */
import { z } from 'zod';
import { distinctBy } from '../../lib/arrays.ts';
import { actorCan } from '../access/actor.ts';
import { createSchema, newRecord } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { Sha256 } from '../files/schema.ts';
import { accept, command, duplicateId, edit, forbidden, notFound, refuse } from '../handler.ts';
import { isOwned } from '../jobs/schema.ts';
import { Parts, PlateIndex, PositiveMg, Price, Timestamp } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id, Note } from '../text.ts';
import { formatPlateRef } from '../jobs/files.ts';
import { NewBought } from '../parts/bought-schema.ts';
import { mergeInto } from '../parts/handlers.ts';
import { entryOf, libraryOf, partsWith, partsWithModel } from '../parts/plates.ts';
import {
  canBeStocked,
  isScrappedVersion,
  isSamePlate,
  Name,
  type Part,
  partFields,
  PartModel,
  PartPlate,
  Personal,
  scaleOf,
  Slice,
} from '../parts/schema.ts';
import { TemplateColours, TemplateSource, TemplateZip } from '../parts/template-schema.ts';
import { countOf, withEntries } from '../parts/stock.ts';
import { BoughtParts } from '../catalogue/bought-parts.ts';
import { ChoiceInput, withCurrentPart } from '../catalogue/choices.ts';
import { withFixedColours } from '../catalogue/colours.ts';
import { resolveSkusOf } from './handlers.ts';
import { updateOtherColours } from '../inventory/add-job.ts';
import { findByExternalId } from './lookup.ts';
import { checkImportedRefunds } from './refunds.ts';
import { withLines } from './lines.ts';
import { OptionsInput, toOption } from '../catalogue/option-input.ts';
import { LineValue, MAX_OPTIONS, ValueInput } from '../catalogue/option-schema.ts';
import { toVariant, VariantsInput } from '../catalogue/variant-input.ts';
import { ImportedListings } from '../catalogue/variant-schema.ts';
import { allBoughtParts } from '../catalogue/variants.ts';
import { saveProduct } from '../catalogue/handlers.ts';
import { Colour, MAX_PRODUCT_PARTS, productFields, Sku } from '../catalogue/schema.ts';
import { Attachments } from '../files/attachment-schema.ts';
import {
  AcceptedQuote,
  WorkLines,
  Discount,
  isActive,
  MAX_ORDER_LINES,
  ORDER_STATES,
  orderFields,
  type OrderItem,
} from './schema.ts';
import { setLots } from '../inventory/adjustments.ts';
import { joinLots } from '../inventory/lots.ts';
import {
  Amount,
  ImportedStockEntry,
  ImportedLedger,
  ImportedLots,
  lotsFor,
  MAX_NESTED_LIST,
  withLedger,
} from './imported-ledger.ts';

/** The longest lists that a command can have. */
const MAX_ITEMS = MAX_ORDER_LINES;
const MAX_JOBS = 32;

const Plate = z.object({ fileId: Sha256, plateIndex: PlateIndex });
const Choice = z.object({
  part: Id,
  fileId: Sha256.nullable(),
  plateIndex: PlateIndex.nullable(),
  colour: Colour.nullable(),
  colours: ChoiceInput.shape.colours,
  material: MaterialName.nullable(),
});
const origin = { id: Id, createdAt: Timestamp };
const options = (summary: string) =>
  ({ permission: 'data.import', summary, route: { creates: true } }) as const;

/**
 * Whether the plate is the latest revision, or following `replacedBy` through `plates` leads to the latest.
 */
export function leadsToCurrent(plate: PartPlate, _position: number, plates: readonly PartPlate[]): boolean {
  let entry: PartPlate | undefined = plate;
  for (let steps = 0; entry?.replacedBy && steps < MAX_ITEMS; steps += 1)
    entry = plates.find(isSamePlate.bind(null, entry.replacedBy));
  return entry?.replacedBy === null;
}

const Plates = z
  .array(
    Plate.extend({
      quantity: Parts,
      quantityFrom: PartPlate.unwrap().shape.quantityFrom,
      weightMg: PositiveMg.nullable(),
      replacedBy: Plate.nullable(),
      slice: Slice.optional(),
      mayBeNewVersion: PartPlate.unwrap().shape.mayBeNewVersion,
    }),
  )
  .max(MAX_ITEMS)
  .refine((plates) => distinctBy(plates, formatPlateRef).length === plates.length, 'must not repeat a plate')
  .refine((plates) => plates.every(leadsToCurrent), 'must have the latest revision of each plate');

/**
 * Combines an imported plate with the shop's record of it. The quantity that a person gave in this shop comes first,
 * then one that a person gave in the exporting shop, and then this shop's reading of the file.
 */
function reconcile(owner: Part | undefined, imported: PartPlate): PartPlate {
  const shopsPlate = entryOf(owner, imported);
  if (owner === undefined || shopsPlate === undefined) return imported;
  const { quantity, quantityFrom } =
    [shopsPlate, imported].find((plate) => plate.quantityFrom === 'person') ?? shopsPlate;
  const { replacedBy } = owner.plates.length > 1 ? shopsPlate : imported;
  return {
    ...imported,
    ...shopsPlate,
    quantity,
    quantityFrom,
    weightMg: shopsPlate.weightMg ?? imported.weightMg,
    replacedBy,
  };
}

export const importPart = command(
  options(
    'Add a part from a full export, with its stock. Parts that have one of its plates are merged into it.',
  ),
  createSchema(partFields).extend({
    ...origin,
    plates: Plates,
    submittedBy: z.string().max(200).nullable().default(null),
    model: PartModel.nullable().default(null),
    supersededBy: Id.nullable().default(null),
    template: TemplateSource.nullable().default(null),
    templateZip: TemplateZip.default(null),
    templateColours: TemplateColours.nullable().default(null),
    personal: Personal.extend({ of: Id.nullable() }).nullable().default(null),
    stock: z.array(ImportedStockEntry).max(MAX_ITEMS),
    lots: ImportedLots,
    scrapped: z.array(ImportedStockEntry).max(MAX_ITEMS).default([]),
    hasHistory: z.boolean().default(false),
    bought: NewBought.extend({ stock: z.int().min(-1e9).max(1e9) })
      .nullable()
      .default(null),
  }),
  (draft, part, meta) => {
    const { id } = part;
    if (part.template !== null && !actorCan(draft, meta, 'settings.manage'))
      return forbidden('settings.manage');
    if (draft.isTaken('parts', id)) return duplicateId('parts', id);
    const isOfSameSender = ({ submittedBy, personal }: Part) =>
      submittedBy === part.submittedBy && personal === null && part.personal === null;
    const owners = [
      ...part.plates.flatMap((plate) => partsWith(draft, plate)),
      ...partsWithModel(draft, part.model?.fileId).filter(
        (candidate) =>
          scaleOf(candidate) === scaleOf(part) && candidate.model?.withdrawn === part.model?.withdrawn,
      ),
    ].filter(isOfSameSender);
    const plates = [
      ...part.plates.map((entry) => reconcile(partsWith(draft, entry).find(isOfSameSender), entry)),
      ...owners.flatMap((owner) => owner.plates),
    ];
    const record = newRecord(partFields, { ...part, plates: [], lots: [] });
    const [stock, unusable] = canBeStocked(record) ? [part.stock, []] : [[], part.stock];
    draft.put('parts', {
      ...record,
      stock: withEntries([], stock),
      lots: [...lotsFor(countOf(stock), part.lots)],
      scrapped: withEntries(part.scrapped, unusable),
      hasHistory: part.hasHistory || part.stock.length > 0,
    });
    for (const owner of new Set(owners)) mergeInto(draft, owner.id, id);
    return edit(draft, 'parts', id, { plates: distinctBy(plates, formatPlateRef) });
  },
);

const unknownPart = (draft: Draft, entries: readonly Pick<OrderItem, 'part'>[]) =>
  entries.find(({ part }) => !draft.isTaken('parts', part))?.part ?? null;

export const importProduct = command(
  options('Add a product from a full export.'),
  createSchema(productFields).extend({
    ...origin,
    parts: z.array(Choice.extend({ quantity: Parts })).max(MAX_PRODUCT_PARTS),
    boughtParts: BoughtParts.default([]),
    options: OptionsInput.default([]),
    variants: VariantsInput.default([]),
    listings: ImportedListings.default([]),
    retired: z.boolean().default(false),
  }),
  (draft, { options, variants, ...fields }) => {
    const product = newRecord(productFields, {
      ...fields,
      options: options.map(toOption),
      variants: variants.map(toVariant),
    });
    if (draft.isTaken('products', product.id)) return duplicateId('products', product.id);
    const part = unknownPart(draft, [...product.parts, ...allBoughtParts(product)]);
    return part === null ? saveProduct(draft, product) : notFound('parts', part);
  },
);

const Line = Choice.extend({
  id: Amount,
  name: Name,
  quantity: Parts,
  priceCents: Price.nullable(),
  discountCents: Discount.default(0),
  cancelled: Amount.default(0),
  sku: Sku.nullable(),
  product: Id.nullable(),
  values: z
    .array(ValueInput.extend({ isText: LineValue.shape.isText }))
    .max(MAX_OPTIONS)
    .default([]),
  contains: z.array(Sku).max(MAX_NESTED_LIST).optional(),
  byHand: z.literal(true).optional(),
  sameOnAll: z.literal(true).optional(),
  part: Id.nullable(),
  boughtParts: z
    .array(z.object({ part: Id, quantity: Amount }))
    .max(MAX_NESTED_LIST)
    .optional(),
});

const Item = Choice.extend({
  line: Amount,
  name: Name,
  perUnit: Parts,
  toSlice: Amount.optional(),
  place: z
    .object({ rank: z.number(), held: z.boolean(), heldBy: Id.nullable(), printer: Id.nullable() })
    .optional(),
  jobs: z.array(Id).max(MAX_JOBS).meta({ description: 'Imported jobs that print the rest.' }),
});

/**
 * Links an item's imported jobs to the order, and returns the ids of those that could be linked. They were
 * imported as jobs without an order. A job whose file is not in the library has no part yet, and gets the
 * item's.
 */
function adoptJobs(draft: Draft, order: Id, { jobs, part }: Pick<OrderItem, 'jobs' | 'part'>): Id[] {
  return jobs.filter((id) => {
    const job = draft.get('jobs', id);
    const isFree = job?.status === 'Queued' && !isOwned(job) && job.print === null;
    const fits = isFree && (job.part ?? part) === part;
    return fits && edit(draft, 'jobs', id, { order, part }).ok;
  });
}

export const importOrder = command(
  options('Add an order from a full export, with its parts, shipments, returns and refunds.'),
  createSchema(orderFields).extend({
    ...origin,
    lines: z.array(Line).min(1).max(MAX_ORDER_LINES),
    items: z.array(Item).max(MAX_ITEMS),
    work: WorkLines.default([]),
    attachments: Attachments.default([]).meta({
      description: "Only the attachments' names, until the files are uploaded again.",
    }),
    acceptedQuote: AcceptedQuote.extend({ lines: z.array(Line).max(MAX_ORDER_LINES) })
      .nullable()
      .default(null),
    ...ImportedLedger.shape,
    state: z.enum(ORDER_STATES),
    needsApproval: z.boolean().default(false),
    readyAt: Timestamp.nullable().default(null),
    deliveredAt: Timestamp.nullable().default(null),
    cancelledAt: Timestamp.nullable().default(null),
    declineReason: Note.nullable().default(null),
  }),
  (draft, { allocated: given, shipments, returns, shippedLines, movedParts, refunds, ...body }, meta) => {
    const { id, externalId } = body;
    if (draft.isTaken('orders', id)) return duplicateId('orders', id);
    const other = findByExternalId(draft, externalId);
    if (other !== undefined) return refuse({ code: 'duplicateExternalId', params: { order: other.id } });
    const items = body.items
      .map((item) => withCurrentPart(draft, item))
      .map((item) => ({
        ...item,
        wanted: 0,
        allocated: [],
        shipped: [],
        replacements: 0,
        jobs: adoptJobs(draft, id, item),
      }))
      .map((item) => withFixedColours(libraryOf(draft), item, draft.settings.anyColour));
    const lines = body.lines.map((line) => withCurrentPart(draft, line));
    const partOf = (item: number) => draft.get('parts', items[item]?.part);
    // The parts of a scrapped version were written off before the export, so they are not imported and written off
    // again.
    const allocated = given.filter(({ item }) => {
      const owner = partOf(item);
      return owner === undefined || !isScrappedVersion(owner);
    });
    const ledger = { allocated, shipments, returns, shippedLines, movedParts, refunds };
    const order = withLedger(newRecord(orderFields, { ...body, ...withLines(items, lines) }), ledger);
    if (order === null) return refuse({ code: 'miscounted', params: { order: id } });
    const tooHigh = checkImportedRefunds(order);
    if (tooHigh) return refuse(tooHigh);
    // Only parts that are still wanted must exist. Any other may have been deleted.
    const part = unknownPart(
      draft,
      order.items.filter(({ wanted }) => isActive(order) && wanted > 0),
    );
    if (part !== null) return notFound('parts', part);
    draft.put('orders', order);
    for (const { item, parts, lots } of allocated) {
      const owner = partOf(item);
      if (owner) setLots(draft, owner, joinLots(owner.lots, lotsFor(countOf(parts), lots)));
    }
    for (const item of items) if (item.jobs.length > 0) updateOtherColours(draft, item.part);
    if (isActive(order)) resolveSkusOf(draft, order, meta);
    return accept(id);
  },
);

/**
 * Brings back the records of a full export with their counts and costs. Their files need not be in the library yet: a
 * file has the same id when it is added again.
 */
import { z } from 'zod';
import { createSchema, newRecord } from '../fields.ts';
import { Hex, MaterialName } from '../filaments/schema.ts';
import { MAX_TOOLS, Sha256 } from '../files/schema.ts';
import { accept, command, duplicateId, edit, notFound, refuse } from '../handler.ts';
import { isOwned } from '../jobs/schema.ts';
import { Count, Parts, PlateIndex, PositiveMg, Price, Timestamp } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { putPlate } from '../parts/handlers.ts';
import { MAX_PART_PLATES, Name, partFields } from '../parts/schema.ts';
import { resolveSkusOf } from './handlers.ts';
import { byExternalId } from '../state/keys.ts';
import { withLines } from './lines.ts';
import { saveProduct } from './product-handlers.ts';
import {
  Colour,
  isActive,
  MAX_ORDER_LINES,
  MAX_PRODUCT_PARTS,
  ORDER_STATES,
  orderFields,
  type OrderItem,
  productFields,
  Sku,
} from './schema.ts';

/** The longest lists that a command can have. */
const MAX_ITEMS = 200;
const MAX_JOBS = 32;
/** Far enough below the largest exact integer for sums and products to stay exact. */
const Amount = Count.max(1e9);
const Cost = z.object({ millicents: Count.max(1e13), gaps: Amount });

const Plate = z.object({ fileId: Sha256, plateIndex: PlateIndex });
const Choice = z.object({
  part: Id,
  fileId: Sha256.nullable(),
  plateIndex: PlateIndex.nullable(),
  colour: Colour.nullable(),
  material: MaterialName.nullable(),
});
const Stock = z
  .array(
    z.object({
      material: MaterialName.nullable(),
      colours: z.array(z.object({ colour: Colour, hex: Hex.nullable() })).max(MAX_TOOLS),
      quantity: Amount.min(1),
    }),
  )
  .max(MAX_ITEMS);
const origin = { id: Id, createdAt: Timestamp };
const options = (summary: string) =>
  ({ permission: 'data.import', summary, route: { creates: true } }) as const;

export const importPart = command(
  options('Add a part from a full export, with its stock.'),
  z.object({
    ...origin,
    name: Name,
    plates: z
      .array(
        Plate.extend({
          quantity: Parts,
          quantityFrom: z.enum(['guess', 'file', 'person']),
          weightMg: PositiveMg.nullable(),
          replacedBy: Plate.nullable(),
        }),
      )
      .max(MAX_PART_PLATES),
    stock: Stock,
    printed: Amount,
    printCost: Cost,
  }),
  (draft, { plates, ...part }) => {
    if (draft.isTaken('parts', part.id)) return duplicateId('parts', part.id);
    draft.put('parts', newRecord(partFields, { ...part, plates: [] }));
    for (const plate of plates) putPlate(draft, part.id, plate);
    return accept(part.id);
  },
);

const unknownPart = (draft: Draft, entries: readonly Pick<OrderItem, 'part'>[]) =>
  entries.find(({ part }) => !draft.isTaken('parts', part))?.part ?? null;

export const importProduct = command(
  options('Add a product from a full export.'),
  createSchema(productFields).extend({
    ...origin,
    parts: z
      .array(Choice.extend({ quantity: Parts }))
      .min(1)
      .max(MAX_PRODUCT_PARTS),
    retired: z.boolean().default(false),
  }),
  (draft, product, meta) => {
    if (draft.isTaken('products', product.id)) return duplicateId('products', product.id);
    const part = unknownPart(draft, product.parts);
    return part === null
      ? saveProduct(draft, newRecord(productFields, product), meta)
      : notFound('parts', part);
  },
);

const Line = Choice.extend({
  id: Amount,
  name: Name,
  quantity: Parts,
  priceCents: Price.nullable(),
  sku: Sku.nullable(),
  product: Id.nullable(),
  part: Id.nullable(),
});

const Item = Choice.extend({
  line: Amount,
  name: Name,
  held: Stock,
  perUnit: Parts,
  fromStock: Amount,
  printed: Amount,
  spare: Amount,
  printCost: Cost,
  stockCost: Cost,
  jobs: z.array(Id).max(MAX_JOBS).meta({ description: 'Imported jobs that print the rest.' }),
});

/** Makes the item the owner of its imported jobs, which arrive as ordinary ones. */
function adoptJobs(draft: Draft, order: Id, { jobs, part }: Pick<OrderItem, 'jobs' | 'part'>): Id[] {
  return jobs.filter((id) => {
    const job = draft.get('jobs', id);
    const isFree = job?.status === 'Queued' && !isOwned(job) && job.print === null;
    return isFree && edit(draft, 'jobs', id, { order, part, followsFile: false }).ok;
  });
}

export const importOrder = command(
  options('Add an order from a full export, with its good parts and its cost so far.'),
  createSchema(orderFields).extend({
    ...origin,
    lines: z.array(Line).min(1).max(MAX_ORDER_LINES),
    items: z.array(Item).max(MAX_ITEMS),
    state: z.enum(ORDER_STATES),
    needsApproval: z.boolean().default(false),
    readyAt: Timestamp.nullable().default(null),
    deliveredAt: Timestamp.nullable().default(null),
    cancelledAt: Timestamp.nullable().default(null),
  }),
  (draft, body, meta) => {
    const { id, externalId } = body;
    if (draft.isTaken('orders', id)) return duplicateId('orders', id);
    const [other] = externalId === null ? [] : draft.find('orders', byExternalId(externalId));
    if (other !== undefined) return refuse({ code: 'duplicateExternalId', params: { order: other.id } });
    const part = unknownPart(draft, body.items);
    if (part !== null) return notFound('parts', part);
    const items = body.items.map((item) => ({
      ...item,
      wanted: 0,
      coming: 0,
      jobs: adoptJobs(draft, id, item),
    }));
    const order = newRecord(orderFields, { ...body, ...withLines(items, body.lines) });
    draft.put('orders', order);
    if (isActive(order)) resolveSkusOf(draft, order, meta);
    return accept(id);
  },
);

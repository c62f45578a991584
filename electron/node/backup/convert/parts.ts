/**
 * In format 6, a part was one plate in one colour, only products had parts, and each job listed its own files for other
 * printers. This builds today's parts from those records.
 */
import { newRecord } from '#shared/domain/fields.ts';
import { edit } from '#shared/domain/handler.ts';
import { plateName } from '#shared/domain/jobs/files.ts';
import { countParts } from '#shared/domain/jobs/parts.ts';
import type {
  ArchiveName,
  Entities,
  Job,
  Order,
  Part,
  Print,
  Product,
  TableName,
} from '#shared/domain/model.ts';
import { wantedBy } from '#shared/domain/orders/choices.ts';
import { isActive, type OrderItem, type OrderLine } from '#shared/domain/orders/schema.ts';
import { adoptPlates } from '#shared/domain/parts/files.ts';
import { mergeInto, putPlate } from '#shared/domain/parts/handlers.ts';
import { entryOf, findPlate, libraryOf, partOf } from '#shared/domain/parts/plates.ts';
import { choiceOf, partFields, type PartPlate, type PlateRef, refOf } from '#shared/domain/parts/schema.ts';
import { madeOf, stockKey, withEntries } from '#shared/domain/parts/stock.ts';
import { addCost } from '#shared/domain/prints/usage-schema.ts';
import type { Draft } from '#shared/domain/state/draft.ts';
import type { Id } from '#shared/domain/text.ts';

/** What format 6 printed: one plate, in a material and colour. */
type Design = Pick<PartPlate, 'fileId' | 'plateIndex' | 'weightMg'> &
  Pick<OrderItem, 'name' | 'colour' | 'material'>;
type OldPart = Design &
  Pick<Part, 'id' | 'printed' | 'printCost' | 'createdAt'> &
  Readonly<{ stock: number }>;
type OldItem = Design & Omit<OrderItem, 'part' | 'held'> & Readonly<{ part: Id | null }>;
type OldLine = OrderLine & Pick<Design, 'weightMg'>;
type OldOrder = Omit<Order, 'lines' | 'items'> &
  Readonly<{ lines: readonly OldLine[]; items: readonly OldItem[] }>;
type OldJob = Job & Readonly<{ alternateFiles: readonly PlateRef[] }>;
type OldTables = Omit<Entities, 'parts' | 'orders' | 'jobs'> &
  Readonly<{ parts: OldPart; orders: OldOrder; jobs: OldJob }>;
export type OldShop = Readonly<{
  rows: <T extends TableName>(table: T) => OldTables[T][];
  archived: <A extends ArchiveName>(archive: A) => Iterable<A extends 'jobs' ? OldJob : object>;
}>;

function* jobsOf(old: OldShop): Generator<OldJob> {
  yield* old.archived('jobs');
  yield* old.rows('jobs');
}

function plateIn(draft: Draft, { fileId, plateIndex }: PlateRef) {
  const file = draft.get('files', fileId);
  const plate = file && findPlate(file, plateIndex);
  return plate && { name: plateName(file, plate.index), objectCount: plate.objectCount };
}

/** A name that is only its file's gives way to the part's. */
const nameOf = (draft: Draft, design: Design | OldLine) =>
  (design.name === plateIn(draft, design)?.name ? partOf(draft, design)?.name : undefined) ?? design.name;

const choiceIn = (draft: Draft, design: Design) =>
  choiceOf({ ...design, part: partOf(draft, design)?.id ?? '' });

/** What was printed is not on record, so it is taken to be what was asked for. */
const madeIn = (draft: Draft, design: Design) =>
  madeOf(wantedBy(libraryOf(draft), choiceIn(draft, design), false));

function editPlate(draft: Draft, plate: PlateRef, fields: Partial<PartPlate>): void {
  const part = partOf(draft, plate);
  const entry = entryOf(part, plate);
  if (part && entry) putPlate(draft, part.id, { ...entry, ...fields });
}

/** Gives a design's plate a part with this id. Until the end of the conversion, a part also keeps a deleted plate. */
function addPart(draft: Draft, design: Design, id: Id, createdAt: number): void {
  const { fileId, plateIndex } = design;
  const plates = partOf(draft, design)
    ? []
    : [{ fileId, plateIndex, quantity: 1, quantityFrom: 'guess', weightMg: null, replacedBy: null } as const];
  draft.put('parts', newRecord(partFields, { id, name: nameOf(draft, design), plates, createdAt }));
}

/** Gives every plate one part. Of parts that become one, a person's name for it is kept, and then a product's id. */
function* groupPlates(draft: Draft, old: OldShop): Generator<undefined, void> {
  const ranks = new Map<Id, number>();
  const merge = (first?: Id, second?: Id) => {
    if (first === undefined || second === undefined) return;
    if ((ranks.get(second) ?? 0) > (ranks.get(first) ?? 0)) mergeInto(draft, first, second);
    else mergeInto(draft, second, first);
  };
  // An import can have left the counter behind these ids, so they are taken before any is generated.
  for (const part of old.rows('parts'))
    draft.put('parts', newRecord(partFields, { ...part, plates: [], stock: [] }));
  adoptPlates(draft);
  for (const part of old.rows('parts')) {
    addPart(draft, part, part.id, part.createdAt);
    ranks.set(part.id, part.name === plateIn(draft, part)?.name ? 1 : 2);
    merge(partOf(draft, part)?.id, part.id);
  }
  for (const { items, createdAt } of old.rows('orders'))
    for (const item of items) if (!partOf(draft, item)) addPart(draft, item, draft.newId('parts'), createdAt);
  for (const job of jobsOf(old)) {
    for (const plate of job.alternateFiles) merge(partOf(draft, job)?.id, partOf(draft, plate)?.id);
    yield;
  }
}

/**
 * Later steps overrule earlier ones. A quantity that work relies on counts as a person's, or the file's scan could
 * change it.
 */
function* setQuantities(draft: Draft, old: OldShop, designs: readonly Design[]): Generator<undefined, void> {
  const objectsOn = (plate: PlateRef) => plateIn(draft, plate)?.objectCount ?? null;
  const confirm = (plate: PlateRef, quantity: number) => {
    const isKnown = quantity > 1 || objectsOn(plate) !== null;
    editPlate(draft, plate, { quantity, quantityFrom: isKnown ? 'person' : 'guess' });
  };
  for (const { id: fileId, plates } of old.rows('files'))
    for (const { index: plateIndex, objectCount: quantity } of plates)
      if (quantity !== null) editPlate(draft, { fileId, plateIndex }, { quantity, quantityFrom: 'file' });
  const open: Readonly<{ plate: PlateRef; quantity: number }>[] = [];
  for (const job of jobsOf(old)) {
    for (const plate of [job, ...job.alternateFiles]) {
      const quantity = plate === job ? job.partsPerPlate : (objectsOn(plate) ?? job.partsPerPlate);
      const wasTyped = quantity !== (objectsOn(plate) ?? 1);
      if (wasTyped) confirm(plate, quantity);
      if (job.completedAt === null && (wasTyped || job.parts !== null)) open.push({ plate, quantity });
    }
    yield;
  }
  for (const design of designs) {
    const objects = objectsOn(design);
    if (objects !== null) confirm(design, objects);
    if (design.weightMg !== null) editPlate(draft, design, { weightMg: design.weightMg });
  }
  // If open jobs disagree, the lowest quantity leaves no order short.
  for (const { plate, quantity } of open.sort((a, b) => b.quantity - a.quantity)) confirm(plate, quantity);
}

function addCounts(
  draft: Draft,
  design: Design,
  { stock, printed, printCost }: Pick<OldPart, 'stock' | 'printed' | 'printCost'>,
): void {
  const part = partOf(draft, design);
  if (part === undefined) return;
  edit(draft, 'parts', part.id, {
    stock: withEntries(part.stock, [{ ...madeIn(draft, design), quantity: stock }]),
    printed: part.printed + printed,
    printCost: addCost(part.printCost, printCost),
  });
}

/** Puts today's parts and id counters into `draft`, and returns the converters for the records that refer to parts. */
export function* convertParts(draft: Draft, old: OldShop) {
  for (const table of ['counters', 'files', 'prints'] as const)
    for (const row of old.rows(table)) draft.put(table, row);
  const parts = new Map(old.rows('parts').map((part) => [part.id, part]));
  const items = old.rows('orders').flatMap((order) => order.items);
  yield* groupPlates(draft, old);
  yield* setQuantities(draft, old, [...items, ...parts.values()]);
  for (const part of parts.values()) addCounts(draft, part, part);
  for (const order of old.rows('orders'))
    for (const { part, spare, printed, ...item } of order.items)
      // Only products had stock. Nobody has kept track of a closed order's other spares.
      if (part === null)
        addCounts(draft, item, { ...item, stock: isActive(order) ? spare : 0, printed: printed + spare });

  /** By job, what its order or its minimum stock asked for. */
  const designs = new Map<Id | null, Design | undefined>(
    items.flatMap((item) => item.jobs.map((job) => [job, item])),
  );
  for (const { id, order, part } of jobsOf(old))
    if (order === null && part !== null) designs.set(id, parts.get(part));

  return {
    parts: (part: Part) => ({ ...part, plates: part.plates.filter((plate) => plateIn(draft, plate)) }),
    products: (product: Product) => ({
      ...product,
      parts: product.parts.flatMap(({ part, quantity }) => {
        const design = parts.get(part);
        return design ? { ...choiceIn(draft, design), quantity } : [];
      }),
    }),
    orders: (order: OldOrder) => convertOrder(draft, order),
    jobs: (job: OldJob) => convertJob(draft, job, designs.get(job.id)),
    prints: (print: Print) => {
      const design = designs.get(print.job);
      return { ...print, madeOf: design ? madeIn(draft, design) : null };
    },
  };
}

function convertOrder(draft: Draft, order: OldOrder): Order {
  const withPart = <T extends OldLine | OldItem>(given: T) => {
    const { weightMg: _, ...fields } = given;
    return { ...fields, part: partOf(draft, given)?.id ?? null, name: nameOf(draft, given) };
  };
  const items = order.items.map((item) => ({
    ...withPart(item),
    ...choiceIn(draft, item),
    held: withEntries([], [{ ...madeIn(draft, item), quantity: item.fromStock + item.printed }]),
  }));
  return { ...order, lines: order.lines.map(withPart), items };
}

/** The job keeps its figures, so that its copies and reservations stay as they are. */
function convertJob(draft: Draft, job: OldJob, design: Design | undefined): Job {
  const part = partOf(draft, design ?? job);
  const entry = entryOf(part, design ?? job);
  const prints = job.running > 0 ? [...draft.printsOf(job.id)] : [];
  return {
    ...job,
    part: part?.id ?? null,
    name: part?.name ?? job.file,
    namedPlate: entry ? refOf(entry) : null,
    stockKey: design && job.order === null ? stockKey(madeIn(draft, design)) : null,
    runningParts: countParts(job, prints, 0).runningParts,
  };
}

/**
 * In format 8, a part was one plate in one colour, only products had parts, and each job listed its own files for other
 * printers. This builds the parts of format 12 from those records.
 */
import { sumBy } from '../../lib/arrays.ts';
import { byId, entryOf, findPlate, type PlateRef } from '../library/plates.ts';
import { isActive, stockKey } from '../library/stock.ts';
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';
import { type Counts, type Design, NewParts } from './new-parts.ts';
import { partName } from './part-name.ts';

type OldPart = Design & Counts & Readonly<{ id: string; createdAt: number }>;
type OldItem = Design &
  Omit<Counts, 'stock'> &
  Readonly<{ part: string | null; fromStock: number; spare: number; jobs: readonly string[] }>;
type OldOrder = Readonly<{ state: string; createdAt: number; lines: Design[]; items: OldItem[] }>;
type OldJob = PlateRef &
  Readonly<{
    id: string;
    order: string | null;
    part: string | null;
    parts: number | null;
    partsPerPlate: number;
    completedAt: number | null;
    alternateFiles: readonly PlateRef[];
  }>;
type Old = Readonly<{ parts: readonly OldPart[]; orders: readonly OldOrder[]; jobs: readonly OldJob[] }>;

/** Keeps only what the parts depend on, since there may be years of jobs. */
function briefJob(job: Fields): OldJob {
  const { id, order, part, parts, partsPerPlate, completedAt, alternateFiles, fileId, plateIndex } =
    job as OldJob;
  return { id, order, part, parts, partsPerPlate, completedAt, alternateFiles, fileId, plateIndex };
}

export function migrateParts(shop: OldShop, { at, isExport }: Context): void {
  const old: Old = {
    parts: shop.rows('parts') as OldPart[],
    orders: shop.rows('orders') as OldOrder[],
    jobs: [...Array.from(shop.archived('jobs'), briefJob), ...shop.rows('jobs').map(briefJob)],
  };
  const counter = shop.rows('counters').find(({ id }) => id === 'parts');
  const library = new NewParts(shop.rows('files'), Number(counter?.['next'] ?? 1));
  groupPlates(library, old, at);
  setQuantities(library, old);
  countParts(library, old);
  if (counter) counter['next'] = library.next;
  else if (library.next > 1) shop.rows('counters').push({ id: 'parts', next: library.next });

  // Until here, a part also kept a deleted plate. An export has no files, and keeps all.
  const isKept = (plate: PlateRef) => isExport || findPlate(library, plate) !== undefined;
  shop.tables.set(
    'parts',
    Array.from(library.parts.values(), (part) => ({ ...part, plates: part.plates.filter(isKept) })),
  );
  convertReferences(shop, library, old);
}

/** Gives every plate one part. Of parts that become one, a person's name for it is kept, and then a product's id. */
function groupPlates(library: NewParts, old: Old, at: number): void {
  const ranks = new Map<string, number>();
  const merge = (first?: string, second?: string) => {
    if (first === undefined || second === undefined) return;
    if ((ranks.get(second) ?? 0) > (ranks.get(first) ?? 0)) library.merge(first, second);
    else library.merge(second, first);
  };
  // An import can have left the counter behind these ids, so they are taken before any is generated.
  for (const { id, name, createdAt } of old.parts) library.add(id, name, createdAt);
  for (const file of library.files.values())
    for (const plate of file.plates) {
      const number = file.plates.length > 1 ? ` #${plate.index}` : '';
      const name = partName(file.name, { ...file, plates: [plate] }) + number;
      library.add(library.newId(), name, at, { fileId: file.id, plateIndex: plate.index });
    }
  for (const part of old.parts) {
    library.add(part.id, library.nameOf(part), part.createdAt, part);
    ranks.set(part.id, library.isFileName(part) ? 1 : 2);
    merge(library.partOf(part)?.id, part.id);
  }
  for (const { items, createdAt } of old.orders)
    for (const item of items)
      if (!library.partOf(item)) library.add(library.newId(), item.name, createdAt, item);
  for (const job of old.jobs)
    for (const plate of job.alternateFiles) merge(library.partOf(job)?.id, library.partOf(plate)?.id);
}

/**
 * Later steps overrule earlier ones. A quantity that work relies on counts as a person's, or the file's scan could
 * change it.
 */
function setQuantities(library: NewParts, old: Old): void {
  const objectsOn = (plate: PlateRef) => findPlate(library, plate)?.objectCount ?? null;
  const confirm = (plate: PlateRef, quantity: number) => {
    const isKnown = quantity > 1 || objectsOn(plate) !== null;
    library.editPlate(plate, { quantity, quantityFrom: isKnown ? 'person' : 'guess' });
  };
  for (const { id: fileId, plates } of library.files.values())
    for (const { index: plateIndex, objectCount: quantity } of plates)
      if (quantity !== null) library.editPlate({ fileId, plateIndex }, { quantity, quantityFrom: 'file' });
  const open: Readonly<{ plate: PlateRef; quantity: number }>[] = [];
  for (const job of old.jobs)
    for (const plate of [job, ...job.alternateFiles]) {
      const quantity = plate === job ? job.partsPerPlate : (objectsOn(plate) ?? job.partsPerPlate);
      const wasTyped = quantity !== (objectsOn(plate) ?? 1);
      if (wasTyped) confirm(plate, quantity);
      if (job.completedAt === null && (wasTyped || job.parts !== null)) open.push({ plate, quantity });
    }
  for (const design of [...old.orders.flatMap(({ items }) => items), ...old.parts]) {
    const objects = objectsOn(design);
    if (objects !== null) confirm(design, objects);
    if (design.weightMg !== null) library.editPlate(design, { weightMg: design.weightMg });
  }
  // If open jobs disagree, the lowest quantity leaves no order short.
  for (const { plate, quantity } of open.sort((a, b) => b.quantity - a.quantity)) confirm(plate, quantity);
}

/** Only products had stock. Nobody has kept track of a closed order's other spares. */
function countParts(library: NewParts, old: Old): void {
  for (const part of old.parts) library.addCounts(part, part);
  for (const order of old.orders)
    for (const item of order.items.filter(({ part }) => part === null)) {
      const { spare, printed, printCost } = item;
      library.addCounts(item, { stock: isActive(order) ? spare : 0, printed: printed + spare, printCost });
    }
}

/** Points products, orders, jobs and prints at the new parts. */
function convertReferences(shop: OldShop, library: NewParts, old: Old): void {
  const parts = byId<OldPart>(old.parts);
  /** By job, what its order or its minimum stock asked for. */
  const designs = new Map<unknown, Design | undefined>();
  for (const item of old.orders.flatMap(({ items }) => items))
    for (const job of item.jobs) designs.set(job, item);
  for (const { id, order, part } of old.jobs)
    if (order === null && part !== null) designs.set(id, parts.get(part));
  const running = Map.groupBy(
    shop.rows('prints').filter(({ outcome }) => outcome === 'running'),
    ({ job }) => job,
  );

  shop.change('products', (product) => ({
    ...product,
    parts: (product['parts'] as Readonly<{ part: string; quantity: number }>[]).flatMap(
      ({ part, quantity }) => {
        const design = parts.get(part);
        return design ? { ...library.choiceIn(design), quantity } : [];
      },
    ),
  }));
  shop.change('orders', (order) => convertOrder(library, order as OldOrder));
  shop.change('jobs', (job) => ({
    ...convertJob(library, job as OldJob & Fields, designs.get(job['id'])),
    runningParts: sumBy(running.get(job['id']) ?? [], (print) => Number(print['parts'])),
  }));
  shop.change('prints', (print) => {
    const design = designs.get(print['job']);
    return { ...print, madeOf: design ? library.madeIn(design) : null };
  });
}

function convertOrder(library: NewParts, order: OldOrder): Fields {
  const withPart = (given: Design) => {
    const { weightMg: _, ...fields } = given;
    return { ...fields, part: library.partOf(given)?.id ?? null, name: library.nameOf(given) };
  };
  const items = order.items.map((item) => {
    const quantity = item.fromStock + item.printed;
    const held = quantity > 0 ? [{ ...library.madeIn(item), quantity }] : [];
    return { ...withPart(item), ...library.choiceIn(item), held };
  });
  return { ...order, lines: order.lines.map(withPart), items };
}

/** The job keeps its figures, so that its copies and reservations stay as they are. */
function convertJob(library: NewParts, old: OldJob & Fields, design: Design | undefined): Fields {
  const { alternateFiles: _, ...job } = old;
  const part = library.partOf(design ?? old);
  const entry = entryOf(part, design ?? old);
  return {
    ...job,
    part: part?.id ?? null,
    name: part?.name ?? old['file'],
    namedPlate: entry ? { fileId: entry.fileId, plateIndex: entry.plateIndex } : null,
    stockKey: design && old.order === null ? stockKey(library.madeIn(design)) : null,
  };
}

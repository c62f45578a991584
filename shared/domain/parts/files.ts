/** Keeps parts in step with the library: every sliced plate belongs to one, from its upload until its file is deleted. */
import { newRecord } from '../fields.ts';
import type { LibraryFile, Plate, PlateFilament } from '../files/schema.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { fitsFile } from '../machines/sliced-for.ts';
import type { Entities } from '../model.ts';
import { isActive } from '../orders/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byFile, byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { putPlate } from './handlers.ts';
import { partName } from './name.ts';
import {
  defaultPlate,
  entryOf,
  latestRevision,
  type Library,
  libraryOf,
  mainMaterial,
  partOf,
  platesFor,
} from './plates.ts';
import { type Part, type PartChoice, partFields, type PartPlate } from './schema.ts';
import { inMainMaterial } from './stock.ts';

/** A plate without labels is taken to make one each time that its program runs. */
const statedQuantity = ({ partCount, scan }: Plate): Pick<PartPlate, 'quantity' | 'quantityFrom'> =>
  partCount === undefined
    ? { quantity: scan?.repeats ?? 1, quantityFrom: 'guess' }
    : { quantity: partCount, quantityFrom: 'file' };

function addPart(draft: Draft, file: LibraryFile, plate: Plate): void {
  const name =
    partName(file.name, { ...file, plates: [plate] }) + (file.plates.length > 1 ? ` #${plate.index}` : '');
  const entry = { fileId: file.id, plateIndex: plate.index, weightMg: null, replacedBy: null };
  const plates = [{ ...entry, ...statedQuantity(plate) }];
  draft.put('parts', newRecord(partFields, { id: draft.newId('parts'), name, plates, createdAt: draft.at }));
}

/** Call after each command. It gives each new plate a part, and each scanned one the quantity that the scan found. */
export function adoptPlates(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const file = table === 'files' ? draft.get(table, id) : undefined;
    if (table !== 'files' || file === undefined || file.plates === before?.plates) continue;
    for (const plate of file.plates) {
      const ref = { fileId: id, plateIndex: plate.index };
      const part = partOf(draft, ref);
      const entry = entryOf(part, ref);
      if (part === undefined || entry === undefined) addPart(draft, file, plate);
      else if (entry.quantityFrom !== 'person')
        putPlate(draft, part.id, { ...entry, ...statedQuantity(plate) });
    }
  }
}

/** Removes the record, after which each workstation deletes its copy. Finished jobs and prints keep the id. */
export const deleteFile = command(
  {
    permission: 'files.manage',
    summary: 'Permanently delete a library file, unless open work needs it and no other plate can do that.',
  },
  ById,
  (draft, { id }) => {
    const file = draft.get('files', id);
    if (file === undefined) return notFound('files', id);
    const parts = draft.find('parts', byFile(id));
    const keys = parts.map((part) => byPart(part.id));
    const jobs = keys.flatMap((key) => draft.find('jobs', key));
    const refusal = checkDeletable(libraryOf(draft), file, {
      jobs,
      prints: jobs.flatMap((job) => [...draft.printsOf(job.id)]),
      orders: keys.flatMap((key) => draft.find('orders', key)),
      products: keys.flatMap((key) => draft.find('products', key)),
      printers: [...draft.all('printers')],
    });
    if (refusal !== null) return refuse(refusal);
    draft.remove('files', id);
    for (const part of parts) removePlates(draft, part, id);
    return accept(id);
  },
);

function removePlates(draft: Draft, part: Part, fileId: Id): void {
  const plates = part.plates
    .filter((entry) => entry.fileId !== fileId)
    .map((entry) => ({ ...entry, replacedBy: entry.replacedBy && latestRevision(part, entry.replacedBy) }));
  const last = plates.at(-1);
  const isSold = [...draft.all('products')].some(({ parts }) => parts.some((one) => one.part === part.id));
  if (last || part.stock.length > 0 || part.printed > 0 || isSold) edit(draft, 'parts', part.id, { plates });
  else draft.remove('parts', part.id);
  // Otherwise the part would have files, but none that can be printed.
  if (last && plates.every(({ replacedBy }) => replacedBy))
    putPlate(draft, part.id, { ...last, replacedBy: null });
}

/** Supports in another material do not count. */
const colourCount = (filaments: readonly PlateFilament[] = []) => inMainMaterial(filaments).length;

/** The records that may need a file. A `Shop` qualifies. */
type Work = {
  readonly [T in 'jobs' | 'prints' | 'orders' | 'products' | 'printers']: {
    values: () => Iterable<Entities[T]>;
  };
};

/**
 * Returns a refusal if open work needs a plate of the file and no other plate can do it, otherwise null.
 * @param others the files that are to be deleted along with it
 */
export function checkDeletable(
  library: Library,
  { id, name }: LibraryFile,
  { jobs, prints, orders, products, printers }: Work,
  others: readonly Id[] = [],
): Refusal | null {
  const active = [...printers.values()].filter(({ retired }) => !retired);
  const needsFile = (choice: Partial<PartChoice>, printer: Id | null = null) => {
    const wantedCount = colourCount(defaultPlate(library, choice)?.filaments);
    const plates = platesFor(library, choice).filter(
      ({ filaments }) => colourCount(filaments) === wantedCount,
    );
    const fitting = plates.filter(({ file }) =>
      active.some((one) => one.id === (printer ?? one.id) && fitsFile(file, one)),
    );
    const files = (fitting.length > 0 ? fitting : plates).map(({ fileId }) => fileId);
    return files.includes(id) && files.every((one) => one === id || others.includes(one));
  };
  const sent = [...prints.values()].filter((print) => hasLiveAttempt(print) && print.fileId === id);
  for (const job of jobs.values()) {
    const choice = { ...job, part: job.part ?? '', material: mainMaterial(job.materials) };
    if (
      job.completedAt === null &&
      (sent.some((print) => print.job === job.id) || needsFile(choice, job.printer))
    )
      return { code: 'fileInUse', params: { name, job: job.id } };
  }
  for (const order of orders.values())
    if (isActive(order) && order.items.some((item) => item.wanted > 0 && needsFile(item)))
      return { code: 'fileNeeded', params: { name, by: 'order', user: order.customer } };
  for (const product of products.values())
    if (!product.retired && product.parts.some((choice) => needsFile(choice)))
      return { code: 'fileNeeded', params: { name, by: 'product', user: product.name } };
  return null;
}

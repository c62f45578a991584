/** Keeps parts in step with the library: every sliced plate belongs to one, from its upload until its file is deleted. */
import { newRecord } from '../fields.ts';
import type { LibraryFile, Plate } from '../files/schema.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { fitsModel } from '../machines/sliced-for.ts';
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
  isInMaterial,
  type LibraryPlate,
  libraryOf,
  mainMaterial,
  partOf,
  platesOf,
} from './plates.ts';
import { type Part, type PartChoice, partFields, type PartPlate } from './schema.ts';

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
    const [refusal] = parts.flatMap((part) => needsOf(draft, file, part));
    if (refusal !== undefined) return refuse(refusal);
    draft.remove('files', id);
    for (const part of parts) removePlates(draft, part, id);
    return accept(id);
  },
);

function removePlates(draft: Draft, part: Part, fileId: Id): void {
  const successor = ({ replacedBy }: PartPlate) =>
    (replacedBy?.fileId === fileId && entryOf(part, replacedBy)?.replacedBy) || replacedBy;
  const plates = part.plates
    .filter((entry) => entry.fileId !== fileId)
    .map((entry) => ({ ...entry, replacedBy: successor(entry) }));
  const isSold = [...draft.all('products')].some(({ parts }) => parts.some((one) => one.part === part.id));
  if (plates.length > 0 || part.stock.length > 0 || part.printed > 0 || isSold)
    edit(draft, 'parts', part.id, { plates });
  else draft.remove('parts', part.id);
}

/** The work that cannot be done without the part's plates in this file. */
function needsOf(draft: Draft, { id: fileId, name }: LibraryFile, part: Part): Refusal[] {
  const library = libraryOf(draft);
  const printers = [...draft.all('printers')].filter(({ retired }) => !retired);
  const needsFile = (choice: PartChoice, printer: Id | null = null) => {
    const material = mainMaterial(defaultPlate(library, choice)?.filaments ?? []);
    const plates = platesOf(library, part).filter((plate) => isInMaterial(plate, material));
    const fits = ({ file }: LibraryPlate) =>
      printers.some((one) => one.id === (printer ?? one.id) && fitsModel(file.printerModel, one));
    const usable = plates.some(fits) ? plates.filter(fits) : plates;
    return usable.length > 0 && usable.every((plate) => plate.fileId === fileId);
  };
  const isNeededBy = (choices: readonly PartChoice[]) =>
    choices.some((choice) => choice.part === part.id && needsFile(choice));
  const isSent = (job: Id) =>
    [...draft.printsOf(job)].some((print) => hasLiveAttempt(print) && print.fileId === fileId);
  const key = byPart(part.id);
  return [
    ...draft
      .find('jobs', key)
      .filter((job) => job.completedAt === null)
      .filter((job) => isSent(job.id) || needsFile({ ...job, part: part.id }, job.printer))
      .map((job): Refusal => ({ code: 'fileInUse', params: { name, job: job.id } })),
    ...draft
      .find('orders', key)
      .filter(({ items }) => isNeededBy(items.filter(({ wanted }) => wanted > 0)))
      .map(({ customer }): Refusal => ({
        code: 'fileNeeded',
        params: { name, by: 'order', user: customer },
      })),
    ...draft
      .find('products', key)
      .filter(({ parts }) => isNeededBy(parts))
      .map((product): Refusal => ({
        code: 'fileNeeded',
        params: { name, by: 'product', user: product.name },
      })),
  ];
}

/** Deletes a library file and takes it out of its parts, unless open work needs it. */
import { z } from 'zod';
import type { LibraryFile } from '../files/schema.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { fitsFile } from '../machines/sliced-for.ts';
import type { Entities } from '../model.ts';
import { isClosed } from '../orders/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { plateOf } from '../jobs/schema.ts';
import { byFile, byPart, byQuotedPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { putPlate, withoutSlice } from './handlers.ts';
import {
  awaitsSlicing,
  colourCount,
  defaultPlate,
  findPart,
  latestRevision,
  type Library,
  libraryOf,
  mainMaterial,
  platesFor,
} from './plates.ts';
import { isPrintable, type Part, type PartChoice } from './schema.ts';

const MAX_DELETED_PARTS = 200;

/**
 * If several people have sent the same file, deleting it from the `chosen` parts removes it only for their
 * senders. This returns the other senders' parts, which keep the file.
 */
export function partsKeeping(parts: readonly Part[], chosen?: readonly Id[]): Part[] {
  const losingSenders = parts
    .filter(({ id }) => chosen?.includes(id) ?? true)
    .map(({ submittedBy }) => submittedBy);
  return parts.filter(({ submittedBy }) => !losingSenders.includes(submittedBy));
}

/** Removes the record, after which each workstation deletes its copy. Finished jobs and prints keep the id. */
export const deleteFile = command(
  {
    permission: 'files.manage',
    summary: 'Permanently delete a library file, unless open work needs it and has no other plate to use.',
  },
  ById.extend({
    parts: z.array(Id).max(MAX_DELETED_PARTS, `must be at most ${MAX_DELETED_PARTS}`).optional().meta({
      description:
        'If several people have uploaded this file, deletes it only for the owners of these parts.',
    }),
  }),
  (draft, { id, parts: chosen }) => {
    const file = draft.get('files', id);
    if (file === undefined) return notFound('files', id);
    const all = draft.find('parts', byFile(id));
    const keeping = partsKeeping(all, chosen);
    const parts = all.filter((part) => !keeping.includes(part));
    const keys = parts.map((part) => byPart(part.id));
    const jobs = keys.flatMap((key) => draft.find('jobs', key));
    const refusal = checkDeletable(
      libraryOf(draft),
      file,
      {
        jobs,
        prints: jobs.flatMap((job) => [...draft.printsOf(job.id)]),
        orders: [...keys, ...parts.map((part) => byQuotedPart(part.id))].flatMap((key) =>
          draft.find('orders', key),
        ),
        products: keys.flatMap((key) => draft.find('products', key)),
        printers: [...draft.all('printers')],
      },
      [],
      keeping,
    );
    if (refusal !== null) return refuse(refusal);
    if (keeping.length === 0) draft.remove('files', id);
    // An earlier version of a part keeps listing the file, so that the file is recognised as the old design
    // if it is added again.
    for (const part of parts.filter(({ supersededBy }) => supersededBy === null || keeping.length > 0))
      removePlates(draft, withoutModel(draft, part, id), id);
    return accept(id);
  },
);

/**
 * Removes a deleted model from its part, along with its converted mesh. The plates that were sliced from it become
 * ordinary ones.
 */
function withoutModel(draft: Draft, part: Part, fileId: Id): Part {
  const { model } = part;
  if (model?.fileId !== fileId)
    return model?.meshId === fileId ? { ...part, model: { ...model, meshId: null } } : part;
  const mesh = draft.get('files', model.meshId);
  if (mesh && draft.find('parts', byFile(mesh.id)).length === 1) draft.remove('files', mesh.id);
  if (draft.get('slicings', part.id)) draft.remove('slicings', part.id);
  const plates = part.plates.map((entry) => (isPrintable(part, entry) ? withoutSlice(entry) : entry));
  return { ...part, plates, model: null };
}

/** Removes a file's plates from a part. A part that is left with nothing, and that nothing refers to, is deleted. */
export function removePlates(draft: Draft, part: Part, fileId: Id): void {
  const plates = part.plates
    .filter((entry) => entry.fileId !== fileId)
    .map((entry) => ({ ...entry, replacedBy: entry.replacedBy && latestRevision(part, entry.replacedBy) }));
  const last = plates.at(-1);
  const isSold = [...draft.all('products')].some(({ parts }) =>
    parts.some((entry) => entry.part === part.id),
  );
  const { model, stock, hasHistory } = part;
  const isVersion = [...draft.all('parts')].some(
    ({ id, supersededBy }) => supersededBy && [id, supersededBy].includes(part.id),
  );
  if (
    last ||
    model ||
    part.personal ||
    part.template ||
    stock.length > 0 ||
    hasHistory ||
    isSold ||
    isVersion
  )
    edit(draft, 'parts', part.id, { plates, model });
  else draft.remove('parts', part.id);
  // If only replaced plates are left, the last becomes current again. Otherwise the part would have none that can be
  // printed.
  if (last && plates.every(({ replacedBy }) => replacedBy))
    putPlate(draft, part.id, { ...last, replacedBy: null });
}

/** The records that may need a file. A `Shop` qualifies. */
type Work = {
  readonly [T in 'jobs' | 'prints' | 'orders' | 'products' | 'printers']: {
    values: () => Iterable<Entities[T]>;
  };
};

/**
 * Returns a refusal if open work needs a plate of the file and no other plate can replace it, and otherwise
 * null.
 *
 * Another plate will do if it has the same material and number of colours, and fits the model and nozzle of
 * one of the shop's printers, or of the job's assigned printer.
 * @param others the files that are to be deleted along with this one
 * @param keeping the parts that keep the file
 */
export function checkDeletable(
  library: Library,
  { id, name, profile }: LibraryFile,
  { jobs, prints, orders, products, printers }: Work,
  others: readonly Id[] = [],
  keeping: readonly Part[] = [],
): Refusal | null {
  if (profile !== null && keeping.length === 0) return { code: 'fileIsProfile', params: { name } };
  const active = [...printers.values()].filter(({ retired }) => !retired);
  const needsFile = (choice: Partial<PartChoice>, printer: Id | null = null) => {
    if (keeping.some((part) => part.id === choice.part)) return false;
    if (awaitsSlicing(library, choice)) return findPart(library, choice.part)?.model?.fileId === id;
    const wantedCount = colourCount(defaultPlate(library, choice)?.filaments);
    const plates = platesFor(library, choice).filter(
      ({ filaments }) => colourCount(filaments) === wantedCount,
    );
    const fitting = plates.filter(({ file }) =>
      active.some((candidate) => candidate.id === (printer ?? candidate.id) && fitsFile(file, candidate)),
    );
    const files = (fitting.length > 0 ? fitting : plates).map(({ fileId }) => fileId);
    return files.includes(id) && files.every((fileId) => fileId === id || others.includes(fileId));
  };
  const sent = [...prints.values()].filter((print) => hasLiveAttempt(print) && print.fileId === id);
  for (const job of jobs.values()) {
    const choice = { ...plateOf(job), part: job.part ?? '', material: mainMaterial(job.materials) };
    if (
      job.completedAt === null &&
      !keeping.some((part) => part.id === job.part) &&
      (sent.some((print) => print.job === job.id) || needsFile(choice, job.printer))
    )
      return { code: 'fileInUse', params: { name, job: job.id } };
  }
  for (const order of orders.values())
    if (!isClosed(order) && order.items.some((item) => item.wanted > 0 && needsFile(item)))
      return { code: 'fileNeeded', params: { name, by: 'order', user: order.customer } };
  for (const product of products.values())
    if (!product.retired && product.parts.some((choice) => needsFile(choice)))
      return { code: 'fileNeeded', params: { name, by: 'product', user: product.name } };
  return null;
}

/** Keeps parts in step with the library: every sliced plate and model belongs to one, from its upload until its file is deleted. */
import { z } from 'zod';
import { editSchema, newRecord } from '../fields.ts';
import { canBeProfile, fileFields, isModel, type LibraryFile, type Plate } from '../files/schema.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { fitsFile } from '../machines/sliced-for.ts';
import type { Entities } from '../model.ts';
import { isClosed } from '../orders/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { plateOf } from '../jobs/schema.ts';
import { byFile, byPart, byQuotedPart } from '../state/keys.ts';
import { Id, inIdOrder } from '../text.ts';
import { putPlate, withoutSlice } from './handlers.ts';
import { partName, platePartName } from './name.ts';
import {
  awaitsSlicing,
  colourCount,
  defaultPlate,
  entryOf,
  findPart,
  latestRevision,
  type Library,
  libraryOf,
  mainMaterial,
  partsWith,
  platesFor,
} from './plates.ts';
import {
  AS_DRAWN,
  isPrintable,
  isScaled,
  type Part,
  type PartChoice,
  partFields,
  type PartPlate,
} from './schema.ts';
import { isSameSetup, type Setup } from './suggestions.ts';
import { followScan, membersOf } from './members.ts';

/** A plate without labels is taken to make one each time that its program runs. */
const statedQuantity = ({
  partCount,
  countInDoubt,
  scan,
}: Plate): Pick<PartPlate, 'quantity' | 'quantityFrom'> =>
  partCount === undefined
    ? { quantity: scan?.repeats ?? 1, quantityFrom: 'guess' }
    : { quantity: partCount, quantityFrom: countInDoubt ? 'guess' : 'file' };

function addPart(draft: Draft, fields: Pick<Part, 'name' | 'plates' | 'model'>): void {
  const { submitter: submittedBy, at: createdAt } = draft;
  draft.put('parts', newRecord(partFields, { ...fields, id: draft.newId('parts'), submittedBy, createdAt }));
}

function adoptPlate(draft: Draft, file: LibraryFile, plate: Plate): void {
  const name = platePartName(file, plate);
  const entry = { fileId: file.id, plateIndex: plate.index, weightMg: null, replacedBy: null };
  addPart(draft, { name, plates: [{ ...entry, ...statedQuantity(plate) }], model: null });
}

function adoptModel(draft: Draft, { id, name, mesh }: LibraryFile): void {
  const model = { fileId: id, meshId: mesh && id, settings: AS_DRAWN, reviewed: false };
  addPart(draft, { name: partName(name), plates: [], model });
}

/** Call after `file.add`. The sender gets parts of their own, under their own name, whoever else has these contents. */
export function adoptUpload(draft: Draft, { id, name }: Pick<LibraryFile, 'id' | 'name'>): void {
  const stored = draft.get('files', id);
  if (stored === undefined) return;
  const file = { ...stored, name };
  const own = draft
    .find('parts', byFile(id))
    .filter(({ submittedBy, personal }) => submittedBy === draft.submitter && personal === null);
  if (own.length === 0 && draft.submitter === null) edit(draft, 'files', id, { name });
  if (isModel(file) && own.every((part) => part.model?.fileId === id && isScaled(part)))
    adoptModel(draft, file);
  for (const plate of file.plates) {
    const ref = { fileId: id, plateIndex: plate.index };
    const isMixed = draft.submitter === null && membersOf(draft, ref).length > 0;
    if (!isMixed && !own.some((part) => entryOf(part, ref))) adoptPlate(draft, file, plate);
  }
}

/** Call after each command. It gives each plate or model without a part one, and each scanned plate the quantity that the scan found. */
export function adoptPlates(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const file = table === 'files' ? draft.get(table, id) : undefined;
    if (table !== 'files' || file === undefined || file.plates === before?.plates) continue;
    if (isModel(file) && draft.find('parts', byFile(id)).length === 0) adoptModel(draft, file);
    for (const plate of file.plates) {
      const ref = { fileId: id, plateIndex: plate.index };
      const parts = partsWith(draft, ref);
      if (parts.length === 0) adoptPlate(draft, file, plate);
      if (before) followScan(draft, ref, plate);
      for (const part of parts) {
        const entry = entryOf(part, ref);
        // The copies on a plate that PrintRaft sliced were counted before it was added.
        if (entry && entry.quantityFrom !== 'person' && entry.slice === undefined && !entry.member)
          putPlate(draft, part.id, { ...entry, ...statedQuantity(plate) });
      }
    }
  }
}

/** A file as the source of a profile: its printer model, nozzle and material. */
export const setupOf = (file: LibraryFile): Setup => ({ file, filaments: file.plates[0]?.filaments ?? [] });

export const editFile = command(
  {
    permission: 'files.manage',
    summary:
      'Rename a library file, change its folder or tags, or mark it as complete, as ejecting its part or as a profile.',
  },
  editSchema(fileFields),
  (draft, { id, ...fields }) => {
    const file = draft.get('files', id);
    if (file === undefined || !fields.profile) return edit(draft, 'files', id, fields);
    if (!canBeProfile(file)) return refuse({ code: 'notProfile', params: { name: file.name } });
    const result = edit(draft, 'files', id, fields);
    // Each printer model, nozzle and material has one profile for each number of colours.
    for (const other of [...draft.all('files')].filter(({ profile }) => profile !== null).sort(inIdOrder))
      if (
        other.id !== id &&
        setupOf(other).filaments.length === setupOf(file).filaments.length &&
        isSameSetup(setupOf(other), setupOf(file))
      )
        edit(draft, 'files', other.id, { profile: null });
    return result;
  },
);

const MAX_DELETED_PARTS = 200;

/** Of a file's parts, those that keep it when it is deleted from `chosen`: everyone else's. */
export function partsKeeping(parts: readonly Part[], chosen?: readonly Id[]): Part[] {
  const losers = parts.filter(({ id }) => chosen?.includes(id) ?? true).map(({ submittedBy }) => submittedBy);
  return parts.filter(({ submittedBy }) => !losers.includes(submittedBy));
}

/** Removes the record, after which each workstation deletes its copy. Finished jobs and prints keep the id. */
export const deleteFile = command(
  {
    permission: 'files.manage',
    summary: 'Permanently delete a library file, unless open work needs it and no other plate can do that.',
  },
  ById.extend({
    parts: z.array(Id).max(MAX_DELETED_PARTS, `must be at most ${MAX_DELETED_PARTS}`).optional().meta({
      description:
        'If several people have sent these contents, only those who have one of these parts lose them.',
    }),
  }),
  (draft, { id, parts: chosen }) => {
    const file = draft.get('files', id);
    if (file === undefined) return notFound('files', id);
    const all = draft.find('parts', byFile(id));
    const kept = partsKeeping(all, chosen);
    const parts = all.filter((part) => !kept.includes(part));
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
      kept,
    );
    if (refusal !== null) return refuse(refusal);
    if (kept.length === 0) draft.remove('files', id);
    // An earlier version goes on listing the file, so that it is known for the old design if it is added again.
    for (const part of parts.filter(({ supersededBy }) => supersededBy === null || kept.length > 0))
      removePlates(draft, withoutModel(draft, part, id), id);
    return accept(id);
  },
);

/** If the file is the part's model, the plates that were sliced from it stay as they are, and its conversion goes. */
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
  // Otherwise the part would have files, but none that can be printed.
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
 * Returns a refusal if open work needs a plate of the file and no other plate can do it, otherwise null.
 *
 * Another plate will do if it has the same material and number of colours, and fits the model and nozzle of a printer
 * of the shop, or of the job's assigned one.
 * @param others the files that are to be deleted along with it
 * @param kept the parts that keep it
 */
export function checkDeletable(
  library: Library,
  { id, name, profile }: LibraryFile,
  { jobs, prints, orders, products, printers }: Work,
  others: readonly Id[] = [],
  kept: readonly Part[] = [],
): Refusal | null {
  if (profile !== null && kept.length === 0) return { code: 'fileIsProfile', params: { name } };
  const active = [...printers.values()].filter(({ retired }) => !retired);
  const needsFile = (choice: Partial<PartChoice>, printer: Id | null = null) => {
    if (kept.some((part) => part.id === choice.part)) return false;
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
      !kept.some((part) => part.id === job.part) &&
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

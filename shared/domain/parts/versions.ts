/**
 * Revises a part. The new version is a new part. The old part keeps its files, but they are no longer
 * printed.
 */
import { z } from 'zod';
import { isSameValue } from '../canonical.ts';
import { newRecord } from '../fields.ts';
import { accept, ById, command, edit, isResult, refuse } from '../handler.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id, inIdOrder } from '../text.ts';
import {
  DescribedPlate,
  withInheritedFigures,
  isOldVersionOfOther,
  mergeInto,
  checkApproved,
  checkShareable,
  putPlate,
  requirePart,
  takePlate,
  unmerge,
  withoutDoubt,
  withoutSlice,
} from './handlers.ts';
import { entryOf, isVersionOf, libraryOf, lookUpFile, platesOf } from './plates.ts';
import { atScale, nameAtScale, scalesOf } from './scales.ts';
import {
  AS_DRAWN,
  isSamePlate,
  MAX_PART_PLATES,
  type Part,
  partFields,
  type PartPlate,
  scaleOf,
} from './schema.ts';
import { isSameSetup } from './suggestions.ts';

const Revision = ById.extend({
  model: Id.optional().meta({ description: 'A model in the library.' }),
  plates: z
    .array(DescribedPlate)
    .max(MAX_PART_PLATES, `must be at most ${MAX_PART_PLATES} plates`)
    .default([]),
  oldPartsGood: z.boolean().meta({
    description:
      'True moves the stock and the running prints to the new version. False scraps the parts on hand, including those set aside for orders.',
  }),
});

export const revisePart = command(
  {
    permission: 'jobs.submit',
    summary:
      'Replace a part with a new version, from a model or plates. Products, undelivered orders and waiting jobs move to it.',
    sets: ['parts.supersededBy'],
  },
  Revision,
  (draft, { id, model, plates, oldPartsGood }) => {
    const old = requirePart(draft, id);
    if (isResult(old)) return old;
    const notShareable = checkShareable(old);
    if (notShareable !== null) return notShareable;
    const holders: Part[] = [];
    for (const { fileId, plate } of [
      ...(model === undefined ? [] : [{ fileId: model, plate: null }]),
      ...plates,
    ]) {
      const found = lookUpFile(draft, { fileId, plateIndex: plate }, old.id);
      if ('code' in found) return refuse(found);
      const { part, entry } = found;
      if (part.personal) return refuse({ code: 'notShared', params: { name: part.name } });
      if (part.submittedBy !== null && part.submittedBy !== old.submittedBy)
        return refuse({ code: 'otherPart', params: { name: old.name } });
      if (isOldVersionOfOther(draft, part, old.id))
        return refuse({ code: 'oldVersion', params: { name: part.name } });
      if (fileId === model && entry) return refuse({ code: 'noModel', params: { name: part.name } });
      if (fileId === old.model?.fileId) return refuse({ code: 'sameVersion', params: { name: old.name } });
      const unapproved = checkApproved(part, entry);
      if (unapproved !== null) return unapproved;
      holders.push(part);
    }
    const [first] = holders;
    if (first === undefined) return refuse({ code: 'noFile', params: {} });
    // The other scales of its model are the old design too.
    const oldWithModel = model === undefined ? old : withLastModel(draft, old);
    const otherScales = scalesOf(draft, oldWithModel).filter(
      (sibling) =>
        !sibling.supersededBy &&
        sibling.id !== old.id &&
        (sibling.model?.withdrawn ?? sibling.model?.fileId !== model),
    );
    const next = newVersionPart(draft, old, first);
    // From here on, the old part is not merged away if it loses its last plate.
    edit(draft, 'parts', old.id, { supersededBy: next });
    for (const plate of plates) {
      const refusal = addPlate(draft, old, next, plate);
      if (refusal !== null) return refusal;
    }
    for (const other of otherScales) {
      if (model !== undefined) supersede(draft, other, inScaleOf(draft, other, next), oldPartsGood);
      else if (other.id !== next) withdraw(draft, other, oldPartsGood);
    }
    const newVersion = model === undefined ? next : inScaleOf(draft, oldWithModel, next);
    supersede(draft, oldWithModel, newVersion, oldPartsGood);
    return accept(newVersion);
  },
);

/**
 * Gives a version that has only plates the model of the last version that had one, since that still says what
 * its scale is.
 */
function withLastModel(draft: Draft, part: Part): Part {
  if (part.model !== null) return part;
  const library = libraryOf(draft);
  const earlier = [...draft.all('parts')]
    .filter(({ id, model, supersededBy }) => model && supersededBy && isVersionOf(library, id, part.id))
    .sort(inIdOrder);
  return { ...part, model: earlier.at(-1)?.model ?? null };
}

/**
 * A new version that comes as plates cannot be scaled. So if `gear` is revised that way, `gear 200%` gets a new version
 * with nothing to print, which waits for a model or plates of its own.
 */
function withdraw(draft: Draft, old: Part, oldPartsGood: boolean): void {
  const { name, submittedBy } = old;
  if (old.model === null || old.model.withdrawn) return;
  const id = draft.newId('parts');
  const model = { ...old.model, withdrawn: true as const };
  draft.put(
    'parts',
    newRecord(partFields, { id, name, plates: [], model, submittedBy, createdAt: draft.at }),
  );
  supersede(draft, old, id, oldPartsGood);
}

/**
 * Returns the part that becomes the new version. That is `holder`, the part that has the first new file,
 * unless it is the old part or another sender's. In that case a new part is created.
 */
function newVersionPart(draft: Draft, old: Part, holder: Part): Id {
  const { name, submittedBy } = old;
  if (holder.id !== old.id && holder.submittedBy === submittedBy) return revive(draft, holder).id;
  const id = draft.newId('parts');
  const model = holder.id === old.id || holder.model === null ? null : { ...holder.model, reviewed: false };
  draft.put(
    'parts',
    newRecord(partFields, { id, name, plates: [], model, submittedBy, createdAt: draft.at }),
  );
  return id;
}

/** Makes a part a current version again, if it had been superseded or merged. */
function revive(draft: Draft, part: Part): Part {
  if (part.mergedInto !== null) unmerge(draft, part.id);
  edit(draft, 'parts', part.id, { supersededBy: null });
  return draft.get('parts', part.id) ?? part;
}

/** The new version `id` at the scale of `old`. */
function inScaleOf(draft: Draft, old: Part, id: Id): Id {
  const next = draft.get('parts', id);
  return next?.model ? revive(draft, atScale(draft, next, next.model, scaleOf(old))).id : id;
}

/**
 * Gives the new version a plate. If that plate had replaced one of the old part's, the old part gets its earlier plate
 * back.
 */
function addPlate(
  draft: Draft,
  old: Part,
  id: Id,
  given: z.output<typeof DescribedPlate>,
): CommandResult | null {
  const found = lookUpFile(draft, { fileId: given.fileId, plateIndex: given.plate }, id);
  const inOldPart = 'code' in found || found.part.id !== old.id ? undefined : found;
  if (inOldPart?.entry) {
    const { part, entry } = inOldPart;
    const restore = (older: PartPlate) =>
      older.replacedBy && isSamePlate(older.replacedBy, entry)
        ? { ...older, replacedBy: entry.replacedBy }
        : older;
    edit(draft, 'parts', old.id, { plates: part.plates.filter((sibling) => sibling !== entry).map(restore) });
    putPlate(draft, id, { ...withoutDoubt(withoutSlice(entry)), replacedBy: null });
  }
  const taken = takePlate(draft, id, given);
  if (isResult(taken)) return taken;
  const library = libraryOf(draft);
  const plate = platesOf(library, draft.get('parts', id)).find((candidate) => isSamePlate(candidate, taken));
  const sameSetup = plate && platesOf(library, old).find((candidate) => isSameSetup(candidate, plate));
  const replaced = sameSetup && entryOf(old, sameSetup);
  if (replaced) putPlate(draft, id, withInheritedFigures(library, replaced, taken));
  return null;
}

/**
 * Makes `id` the next version of `old`. The new version takes the old name, unless a product already sells
 * it. It also takes the old slicing settings, unless it has plates or settings of its own.
 */
function supersede(draft: Draft, old: Part, id: Id, oldPartsGood: boolean): void {
  const next = draft.get('parts', id) as Part;
  const isSold = draft.find('products', byPart(id)).length > 0;
  const { model, plates } = next;
  const isUntouched =
    model && plates.length === 0 && isSameValue(model.settings, { ...AS_DRAWN, scalePercent: scaleOf(next) });
  edit(draft, 'parts', old.id, { supersededBy: id });
  edit(draft, 'parts', id, {
    distinct: true,
    ...(!isSold && { name: model ? nameAtScale(old, scaleOf(next)) : old.name }),
    ...(isUntouched &&
      old.model && { model: { ...model, settings: { ...old.model.settings, scalePercent: scaleOf(next) } } }),
  });
  if (oldPartsGood) mergeInto(draft, old.id, id);
}

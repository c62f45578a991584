/**
 * Command handlers that say which plates make which part. Hooks then update the jobs, orders and products.
 */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { actorCan } from '../access/actor.ts';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import { weightOf } from '../files/weight.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  forbidden,
  isResult,
  notFound,
  refuse,
} from '../handler.ts';
import type { Order, Print } from '../model.ts';
import { Parts, PlateIndex, PositiveMg } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart, ON_PRINTERS } from '../state/keys.ts';
import { Id } from '../text.ts';
import { EditedBought, NewBought } from './bought-schema.ts';
import {
  canBeSameMaterial,
  entryOf,
  getPart,
  holderOf,
  isVersionOf,
  latestRevision,
  latestVersion,
  type Library,
  libraryOf,
  lookUpFile,
  lookUpPart,
  materialOf,
  withFile,
} from './plates.ts';
import {
  awaitsReview,
  isPrintable,
  isSamePlate,
  MAX_PART_PLATES,
  Name,
  type Part,
  partFields,
  type PartPlate,
  type PlateRef,
  refOf,
} from './schema.ts';
import { withEntries } from './stock.ts';

const PlateInput = z.object({
  fileId: Id.meta({ description: 'A file in the library.' }),
  plate: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
});
export const DescribedPlate = PlateInput.extend({
  quantity: Parts.optional().meta({ description: 'How many of the part one print makes.' }),
  weightMg: PositiveMg.nullish().meta({ description: 'For one print, if the file does not state it.' }),
});

/** Returns the part's latest version, or a refusal if the part does not exist or is bought. */
export function requirePart(draft: Draft, id: Id): Part | CommandResult {
  const part = latestVersion(libraryOf(draft), id);
  if (part === undefined) return notFound('parts', id);
  return part.bought ? refuse({ code: 'boughtPart', params: { name: part.name } }) : part;
}

/**
 * Returns a refusal for a template or a personalised part, which cannot be merged, revised, counted or share plates.
 * Otherwise null.
 */
export const checkShareable = (part: Part | undefined): CommandResult | null =>
  part && (part.personal || part.template)
    ? refuse({ code: 'notShared', params: { name: part.name } })
    : null;

/**
 * Merges the source part into the target. The target takes its stock, and the source's id then refers to the
 * target. The target also takes its plates and model, unless the source is an earlier version.
 */
export function mergeInto(draft: Draft, sourceId: Id, targetId: Id): void {
  const source = getPart(draft, sourceId);
  const target = getPart(draft, targetId);
  if (source === undefined || target === undefined || source === target) return;
  if (source.supersededBy === null) {
    edit(draft, 'parts', target.id, {
      // Two people's parts can have the same plate.
      plates: [...target.plates, ...source.plates.filter((plate) => !entryOf(target, plate))],
      model: target.model ?? source.model,
    });
    edit(draft, 'parts', source.id, { plates: [], model: null });
  }
  edit(draft, 'parts', target.id, {
    stock: withEntries(target.stock, source.stock),
    hasHistory: target.hasHistory || source.hasHistory,
  });
  edit(draft, 'parts', source.id, { stock: [], mergedInto: target.id });
}

/** Makes a merged part separate again. The caller must give it back its plates and stock. */
export const unmerge = (draft: Draft, id: Id) => edit(draft, 'parts', id, { mergedInto: null });

/**
 * Adds a plate to a part, or updates it there. A plate from another part brings its earlier revisions along.
 * If that leaves the other part without plates or a model, it is merged into this one.
 */
export function putPlate(draft: Draft, id: Id, plate: PartPlate): void {
  const source = holderOf(draft, plate, id);
  const leadsToPlate = (entry?: PartPlate | null): boolean =>
    entry
      ? isSamePlate(entry, plate) || leadsToPlate(entry.replacedBy && entryOf(source, entry.replacedBy))
      : false;
  const moved = source?.id === id ? [] : (source?.plates.filter(leadsToPlate) ?? []);
  const target = draft.get('parts', id);
  const plates = [...(target?.plates ?? []), ...moved.filter((entry) => !entryOf(target, entry))];
  const position = plates.findIndex((entry) => isSamePlate(entry, plate));
  edit(draft, 'parts', id, { plates: position < 0 ? [...plates, plate] : plates.with(position, plate) });
  if (source === undefined || source.id === id) return;
  const remaining = source.plates.filter((entry) => !moved.includes(entry));
  edit(draft, 'parts', source.id, { plates: remaining });
  if (
    source.model === null &&
    source.supersededBy === null &&
    remaining.every(({ replacedBy }) => replacedBy !== null)
  )
    mergeInto(draft, source.id, id);
}

/** Makes a plate that PrintRaft sliced an ordinary one, which no longer depends on a model. */
export const withoutSlice = ({ slice: _slice, ...entry }: PartPlate): PartPlate => entry;

/** Returns a refusal for a slice that nobody has approved, since it would be printable in any other part. Otherwise null. */
export const checkApproved = (holder: Part, entry: PartPlate | undefined): CommandResult | null =>
  entry && (entry.slice?.isUnproven ?? awaitsReview(holder, entry))
    ? refuse({ code: 'uncheckedSlice', params: { name: holder.name } })
    : null;

export const withoutDoubt = ({ mayBeNewVersion: _doubt, ...entry }: PartPlate): PartPlate => entry;

/**
 * Whether `holder` is an earlier version of some part other than `id`. Its plates cannot be taken: orders still name
 * them, and would follow them to the wrong part.
 */
export const isOldVersionOfOther = (draft: Draft, holder: Part, id: Id): boolean =>
  holder.supersededBy !== null && !isVersionOf(libraryOf(draft), holder.id, id);

/**
 * Adds a plate to a part's current plates, and returns it. If the call only corrects the figures of a
 * replaced plate, that plate stays replaced.
 */
export function takePlate(
  draft: Draft,
  id: Id,
  { fileId, plate, quantity, weightMg }: z.output<typeof DescribedPlate>,
): PartPlate | CommandResult {
  const found = lookUpFile(draft, { fileId, plateIndex: plate }, id);
  if ('code' in found) return refuse(found);
  if (found.entry === undefined) return notFound('files', fileId);
  if (isOldVersionOfOther(draft, found.part, id))
    return refuse({ code: 'oldVersion', params: { name: found.part.name } });
  const refusal =
    found.part.id === id
      ? null
      : (checkShareable(found.part) ??
        checkShareable(draft.get('parts', id)) ??
        checkApproved(found.part, found.entry));
  if (refusal !== null) return refusal;
  const isCorrection = found.part.id === id && (quantity ?? weightMg) !== undefined;
  const keepsSource = isCorrection || (found.part.id === id && found.entry.slice !== undefined);
  const entry: PartPlate = {
    ...(keepsSource ? found.entry : withoutSlice(found.entry)),
    ...omitUndefined({ weightMg }),
    ...(quantity !== undefined && { quantity, quantityFrom: 'person' }),
    replacedBy: isCorrection ? found.entry.replacedBy : null,
  };
  putPlate(draft, id, entry);
  return entry;
}

export const createPart = command(
  {
    permission: 'jobs.submit',
    summary:
      'Add a part. Its plates move to it from other parts, and a part that loses all its plates is merged into the new one.',
  },
  createSchema(partFields)
    .omit({ distinct: true })
    .extend({
      plates: z
        .array(DescribedPlate)
        .min(1, 'must not be empty')
        .max(MAX_PART_PLATES, `must be at most ${MAX_PART_PLATES} plates`)
        .optional(),
      bought: NewBought.optional().meta({
        description: 'Instead of `plates`, for a part that the shop buys.',
      }),
    }),
  (draft, { id: requestedId, name, plates = [], bought = null }, meta) => {
    if (bought && !actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
    if (bought && plates.length > 0) return refuse({ code: 'boughtPart', params: { name } });
    if (!bought && plates.length === 0) return refuse({ code: 'noFile', params: {} });
    if (requestedId !== undefined && draft.isTaken('parts', requestedId))
      return duplicateId('parts', requestedId);
    const id = requestedId ?? draft.newId('parts');
    const origin = { submittedBy: draft.submitter, createdAt: meta.at };
    draft.put('parts', newRecord(partFields, { id, name, distinct: true, plates: [], bought, ...origin }));
    for (const plate of plates) {
      const taken = takePlate(draft, id, plate);
      if (isResult(taken)) return taken;
    }
    return accept(id);
  },
);

export const editPart = command(
  {
    permission: 'jobs.submit',
    summary: 'Rename a part, mark it as distinct from one with a similar name, or update a bought part.',
  },
  editSchema(partFields).extend({ bought: EditedBought.nullish() }),
  (draft, { id, bought, ...fields }) => {
    const part = getPart(draft, id);
    if (part === undefined) return notFound('parts', id);
    if (!bought) return edit(draft, 'parts', part.id, fields);
    if (part.bought === null) return refuse({ code: 'printedPart', params: { name: part.name } });
    return edit(draft, 'parts', part.id, { ...fields, bought: { ...part.bought, ...omitUndefined(bought) } });
  },
);

export const receivePart = command(
  { permission: 'jobs.manage', summary: 'Add a delivery of a bought part to its stock.' },
  ById.extend({ quantity: Parts.optional().meta({ description: 'By default, all that are on order.' }) }),
  (draft, { id, quantity }) => {
    const { name, bought } = draft.get('parts', id) ?? {};
    if (name === undefined) return notFound('parts', id);
    if (!bought) return refuse({ code: 'printedPart', params: { name } });
    const received = quantity ?? bought.onOrder;
    return edit(draft, 'parts', id, {
      bought: { ...bought, stock: bought.stock + received, onOrder: Math.max(0, bought.onOrder - received) },
    });
  },
);

export const setPlate = command(
  {
    permission: 'jobs.submit',
    summary:
      'Add a plate to a part, set how many parts the plate makes, or make it the revision of another plate.',
    sets: ['parts.plates'],
  },
  DescribedPlate.extend({
    id: Id,
    replaces: PlateInput.optional().meta({
      description:
        'The plate of this part to replace. Waiting copies use the new plate. For another shape, use `revise`.',
    }),
    sameShape: z.boolean().default(false).meta({
      description: 'The new plate makes the same shape as the one that it replaces, so Today does not ask.',
    }),
  }),
  (draft, { id, replaces, sameShape, ...given }) => {
    const part = requirePart(draft, id);
    if (isResult(part)) return part;
    const old =
      replaces && lookUpPart(draft, { part: id, fileId: replaces.fileId, plateIndex: replaces.plate });
    if (old && 'code' in old) return refuse(old);
    const taken = takePlate(draft, part.id, given);
    if (isResult(taken)) return taken;
    if (
      old?.entry &&
      !canBeSameMaterial(materialOf(libraryOf(draft), old.entry), materialOf(libraryOf(draft), taken))
    )
      return refuse({ code: 'otherMaterial', params: { name: part.name } });
    if (old?.entry) replacePlate(draft, part.id, old.entry, taken);
    if (sameShape)
      putPlate(draft, part.id, withoutDoubt(entryOf(draft.get('parts', part.id), taken) ?? taken));
    return accept(part.id);
  },
);

/**
 * Replaces a plate, or that plate's latest revision. If the part has other plates, a model or printed parts, a new
 * shape would not match them, so Today asks whether the shape has changed.
 */
export function replacePlate(draft: Draft, id: Id, old: PlateRef, revision: PartPlate): void {
  const part = draft.get('parts', id);
  const replaced = entryOf(part, latestRevision(part, old));
  if (part === undefined || replaced === undefined || isSamePlate(replaced, revision)) return;
  const hasOthers = part.plates.some(
    (plate) => isPrintable(part, plate) && plate !== replaced && !isSamePlate(plate, revision),
  );
  const question =
    (hasOthers || part.model !== null || hasPrintedParts(draft, part)) &&
    ({ mayBeNewVersion: true } as const);
  putPlate(draft, id, {
    ...withInheritedFigures(libraryOf(draft), replaced, revision),
    ...question,
    replacedBy: null,
  });
  putPlate(draft, id, { ...withoutDoubt(replaced), replacedBy: refOf(revision) });
}

/** Whether any pieces of a part are in stock, set aside for an order, or on a printer. */
export function hasPrintedParts(draft: Draft, { id, stock }: Part): boolean {
  const hasAllocated = ({ items }: Order) =>
    items.some(({ part, allocated }) => part === id && allocated.length > 0);
  const makesPart = ({ job, members }: Print) =>
    draft.getLiveOrArchived('jobs', job)?.part === id || members.some(({ part }) => part === id);
  return (
    stock.length > 0 ||
    draft.find('orders', byPart(id)).some(hasAllocated) ||
    draft.find('prints', ON_PRINTERS).some(makesPart)
  );
}

/**
 * A revised plate usually has the same layout. So where its file states no quantity or weight, it inherits
 * the one that a person gave for the old plate. If the old plate made 12 parts from 100 g and the new one
 * takes 150 g, the 12 is marked as a guess.
 */
export function withInheritedFigures(library: Library, replaced: PartPlate, revision: PartPlate): PartPlate {
  const inherits = revision.quantityFrom === 'guess' && replaced.quantityFrom === 'person';
  const { quantity, quantityFrom } = inherits ? replaced : revision;
  const isInDoubt = inherits && !weighAlike(library, replaced, revision);
  const weightMg = revision.weightMg ?? replaced.weightMg;
  return { ...revision, quantity, quantityFrom: isInDoubt ? 'guess' : quantityFrom, weightMg };
}

/** A plate that is this many times as heavy as another probably holds more parts. */
const OTHER_LAYOUT_RATIO = 1.25;

/** Whether plates weigh about the same. True if a weight is unknown. */
function weighAlike(library: Library, ...plates: readonly PartPlate[]): boolean {
  const weights = plates.map((plate) =>
    sumBy(withFile(library, plate)?.filaments ?? [], (filament) => weightOf(filament, 'PLA') ?? 0),
  );
  return weights.includes(0) || Math.max(...weights) < OTHER_LAYOUT_RATIO * Math.min(...weights);
}

export const mergeParts = command(
  {
    permission: 'jobs.submit',
    summary: 'Merge other parts into this one, with their plates, stock, jobs, orders and products.',
  },
  ById.extend({
    parts: z
      .array(Id)
      .min(1, 'must not be empty')
      .max(MAX_PART_PLATES, `must be at most ${MAX_PART_PLATES} parts`),
    name: Name.optional(),
  }),
  (draft, { id, parts, name }) => {
    const target = requirePart(draft, id);
    if (isResult(target)) return target;
    for (const other of parts) {
      const source = requirePart(draft, other);
      if (isResult(source)) return source;
      const refusal = checkShareable(source) ?? checkShareable(target);
      if (refusal !== null) return refusal;
      if (source.id !== target.id && source.model && draft.get('parts', target.id)?.model)
        return refuse({ code: 'twoModels', params: { name: source.name } });
      mergeInto(draft, source.id, target.id);
    }
    return edit(draft, 'parts', target.id, { name });
  },
);

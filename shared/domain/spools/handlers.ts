/** Command handlers for spools. */
import { z } from 'zod';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { createSchema, editSchema, newRecord } from '../fields.ts';
import { findOrCreate } from '../filaments/handlers.ts';
import { Product } from '../filaments/schema.ts';
import type { Filament } from '../model.ts';
import { AnyWeight, Mg, Spools } from '../quantities.ts';
import { editableSpoolFields, isAsLabelled, spoolFields } from './schema.ts';
import { Id, Note } from '../text.ts';
import { currentActivity, shiftOpening } from '../journal/rows.ts';
import { recordWeighing } from '../prints/weighing.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  inUse,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import { newSpoolmanId } from '../filaments/spoolman-ids.ts';
import { NEW_SPOOL } from '../spoolman/schema.ts';
import { load, setTag, slotsIn, unload, vouchFor } from '../slots/slots.ts';
import { adoptSpools, continueOn } from '../prints/adoption.ts';
import { WeightDoubt } from '../journal/schema.ts';

const NewSpools = createSchema(spoolFields).extend({
  /** An existing filament, or a product that is created unless an equal one exists. */
  filament: z.union([ById, z.object({ product: Product })]),
  /** Number of identical spools. With more than one, ids must be generated. */
  count: Spools.default(1),
  weightDoubts: z.array(WeightDoubt).max(WeightDoubt.options.length).optional().meta({
    description: 'Why `remainingMg` is only approximate, as in an export.',
  }),
  anyway: AnyWeight,
});

export const createSpool = command(
  {
    permission: 'filament.manage',
    summary: 'Add one or more spools, and their filament product if that is new.',
  },
  NewSpools,
  (draft, body, { at }) => {
    const { count } = body;
    if (body.id !== undefined && draft.get('spools', body.id)) return duplicateId('spools', body.id);
    if (body.id !== undefined && count > 1) return refuse({ code: 'oneId', params: { count } });
    if ('id' in body.filament) {
      const existing = draft.get('filaments', body.filament.id);
      if (existing === undefined) return notFound('filaments', body.filament.id);
      if (existing.retired) return retired('filaments', existing.id);
    }
    const filament =
      'product' in body.filament
        ? findOrCreate(draft, body.filament.product, at)
        : draft.get('filaments', body.filament.id);
    if (filament === undefined) throw new TypeError('the product was looked up above');
    const ids = Array.from({ length: count }, () => createOne(draft, filament, body, at));
    draft.put('filaments', { ...filament, spools: filament.spools + count });
    const [first = ''] = ids;
    return count === 1 ? accept(first) : { ok: true, id: first, ids };
  },
);

function createOne(draft: Draft, filament: Filament, body: z.output<typeof NewSpools>, at: number): Id {
  const id = body.id ?? draft.newId('spools');
  const spoolman = { ...NEW_SPOOL, id: newSpoolmanId(draft, 'spools', id) };
  draft.put(
    'spools',
    newRecord(spoolFields, { ...body, id, filament: filament.id, tag: '', spoolman, createdAt: at }),
  );
  setTag(draft, id, body.tag);
  return id;
}

export const editSpool = command(
  {
    permission: 'filament.manage',
    summary: 'Update a spool. A full spool that has never been weighed stays full if `totalMg` changes.',
  },
  editSchema(editableSpoolFields).extend({ anyway: AnyWeight }),
  (draft, { id, tag, anyway: _, ...fields }) => {
    const spool = draft.get('spools', id);
    const result = edit(draft, 'spools', id, fields);
    if (spool && isAsLabelled(spool))
      shiftOpening(draft, id, (fields.totalMg ?? spool.totalMg) - spool.totalMg);
    if (result.ok && tag !== undefined) setTag(draft, id, tag);
    return result;
  },
);

/**
 * The body of a weighing. It must have exactly one of the two weights. `grossMg` includes the reel, whose
 * weight must be known.
 */
const Weighing = ById.extend({
  remainingMg: Mg.optional(),
  grossMg: Mg.optional(),
  note: Note.default(''),
  anyway: AnyWeight,
});

/**
 * The measured weight wins, even if it is more than the label says or less than is reserved. Jobs that are then short
 * of filament wait.
 */
export const weighSpool = command(
  {
    permission: 'filament.manage',
    summary: 'Record the gross weight (grossMg) or the remaining filament (remainingMg) of a spool.',
    sets: ['spools.remainingMg'],
  },
  Weighing,
  (draft, { id, remainingMg, grossMg }) => {
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    if (spool.retired) return retired('spools', id);
    if ((remainingMg === undefined) === (grossMg === undefined))
      return refuse({ code: 'oneWeight', params: { spool: id } });
    let netMg = remainingMg;
    if (grossMg !== undefined) {
      const emptyReelMg = spool.emptyReelMg ?? draft.get('filaments', spool.filament)?.emptyReelMg ?? null;
      if (emptyReelMg === null) return refuse({ code: 'reelUnknown', params: { spool: id } });
      if (grossMg < emptyReelMg)
        return refuse({ code: 'belowEmptyWeight', params: { spool: id, emptyReelMg } });
      netMg = grossMg - emptyReelMg;
    }
    recordWeighing(draft, id, netMg ?? 0, currentActivity(draft));
    return accept(id);
  },
);

const Move = ById.extend({
  /** Null unloads the spool and puts it at `location`. */
  printer: Id.nullable().default(null),
  slot: z
    .int('must be a whole number')
    .min(1, 'must be at least 1')
    .max(64, 'must be at most 64')
    .nullable()
    .default(null),
  location: spoolFields.location.schema,
  replace: z.boolean().optional().meta({
    description:
      'Unloads the spool that is in the slot. If both spools are in this printer, they change places.',
  }),
});

export const moveSpool = command(
  {
    permission: 'filament.manage',
    summary: 'Load a spool into a printer slot, or move it to a storage location.',
    sets: ['spools.printer', 'spools.slot', 'spools.location', 'printers.loaded'],
  },
  Move,
  (draft, move) => {
    const { linked, inDoubt } = slotsIn(draft, move.printer)[(move.slot ?? 1) - 1] ?? {};
    return inDoubt && linked?.spool.id === move.id ? confirmSpool(draft, move.id) : placeSpool(draft, move);
  },
);

/**
 * Moves a spool into a slot or to a location.
 * @param isStated whether a person says that the spool is there. False for an undo, which says nothing about
 * what a slot holds.
 */
export function placeSpool(draft: Draft, move: z.output<typeof Move>, isStated = true): CommandResult {
  const { id, printer, location } = move;
  const spool = draft.get('spools', id);
  if (spool === undefined) return notFound('spools', id);
  if (spool.retired) return retired('spools', id);
  const isSamePrinter = spool.printer !== null && spool.printer === printer;
  if (spool.printingMg > 0 && spool.printer !== null && !isSamePrinter)
    return refuse({ code: 'printing', params: { kind: 'spool', id } });
  if (printer === null) {
    unload(draft, id, location);
    return accept(id);
  }
  const target = draft.get('printers', printer);
  if (target === undefined) return notFound('printers', printer);
  if (target.retired) return retired('printers', printer);
  const slot = move.slot ?? 1;
  if (slot > target.slots) return refuse({ code: 'noSuchSlot', params: { printer, slots: target.slots } });
  const occupant = draft.get('spools', target.loaded[slot - 1]);
  if (occupant?.id === id) return accept(id);
  // The spool is touched first, because the activity is about the first spool that it lists.
  draft.put('spools', spool);
  const isTargetInDoubt = slotsIn(draft, printer)[slot - 1]?.inDoubt === true;
  // The two spools cannot be changing places if the printer already shows something else in this spool's old slot.
  const isOldSlotInDoubt = slotsIn(draft, printer)[(spool.slot ?? 0) - 1]?.inDoubt === true;
  const vacatedSlot = isSamePrinter && !isTargetInDoubt && !isOldSlotInDoubt ? spool.slot : null;
  if (occupant !== undefined) {
    if (!move.replace) return refuse({ code: 'slotTaken', params: { printer, slot, spool: occupant.id } });
    if (occupant.printingMg > 0 && !isTargetInDoubt && vacatedSlot === null)
      return refuse({ code: 'printing', params: { kind: 'spool', id: occupant.id } });
    if (isTargetInDoubt) continueOn(draft, occupant, id);
    unload(draft, occupant.id, '');
  }
  load(draft, id, printer, slot, isStated);
  if (occupant !== undefined && vacatedSlot !== null)
    load(draft, occupant.id, printer, vacatedSlot, isStated);
  if (isStated) adoptSpools(draft, printer);
  return accept(id);
}

/** Records a person's word that a loaded spool really is in its slot, which ends any doubt about it. */
export function confirmSpool(draft: Draft, id: Id): CommandResult {
  const { printer = null, slot } = draft.get('spools', id) ?? {};
  if (printer === null) return accept(id);
  vouchFor(draft, id);
  adoptSpools(draft, printer);
  const before = draft.original('spools', id);
  if (before?.printer === printer && before.slot === slot)
    draft.event = { action: 'printer.confirmSpool', printer, note: id };
  return accept(id);
}

export const retireSpool = command(
  {
    permission: 'filament.manage',
    summary: 'Retire a spool that has no reservations.',
    sets: ['spools.retired'],
  },
  ById,
  (draft, { id }) => {
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    if (spool.retired) return retired('spools', id);
    if (spool.reservedMg > 0) return inUse('spools', id, 'jobs');
    unload(draft, id, spool.location);
    draft.put('spools', { ...(draft.get('spools', id) ?? spool), retired: true });
    const filament = draft.get('filaments', spool.filament);
    if (filament) draft.put('filaments', { ...filament, spools: filament.spools - 1 });
    return accept(id);
  },
);

export const restoreSpool = command(
  { permission: 'filament.manage', summary: 'Restore a retired spool.', sets: ['spools.retired'] },
  ById,
  (draft, { id }) => {
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    if (!spool.retired) return notRetired('spools', id);
    const filament = draft.get('filaments', spool.filament);
    if (filament === undefined || filament.retired) return retired('filaments', spool.filament);
    draft.put('spools', { ...spool, retired: false, spoolman: { ...spool.spoolman, deleted: false } });
    draft.put('filaments', { ...filament, spools: filament.spools + 1 });
    return accept(id);
  },
);

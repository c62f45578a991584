/** Command handlers that say what a slot holds. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { colourName } from '../filaments/matching.ts';
import { familyOf } from '../filaments/materials.ts';
import { filamentFields, MaterialName } from '../filaments/schema.ts';
import { accept, ById, command, edit, NO_PARAMS, notFound, refuse, retired } from '../handler.ts';
import { AnyWeight, PositiveMg, Price, Slots } from '../quantities.ts';
import { confirmSpool, createSpool, placeSpool } from '../spools/handlers.ts';
import { NO_LINK } from '../spools/schema.ts';
import { USUAL_SPOOL_MG } from '../spools/usual-spool.ts';
import { Id, inIdOrder } from '../text.ts';
import type { Draft } from '../state/draft.ts';
import { AnyMaterial, chooseFilament, slotFilamentsOf } from './print-filament.ts';
import { describedAs, mayHoldShelved, reportedContent, statedIn } from '../machines/slot-states.ts';
import { slotOf, slotsIn, spoolIn, unload, withFilament } from '../slots/slots.ts';

export const linkSpool = command(
  {
    permission: 'filament.manage',
    summary:
      'Confirm that a slot holds this spool, whatever the printer reports. It replaces the slot’s spool.',
    sets: ['spools.doubt'],
  },
  ById.extend({ printer: Id, slot: Slots.default(1) }),
  (draft, { id, printer, slot }) => {
    const replaced = spoolIn(draft, printer, slot)?.id ?? id;
    const placed = placeSpool(draft, { id, printer, slot, location: '', replace: true });
    if (!placed.ok) return placed;
    // It is only a guess that the two spools have changed places, until a tag or a person confirms the other slot too.
    if (replaced !== id && slotOf(draft, replaced, printer) !== null)
      edit(draft, 'spools', replaced, { doubt: 'changed', link: NO_LINK });
    return confirmSpool(draft, id);
  },
);

export const addSpoolFromTray = command(
  {
    permission: 'filament.manage',
    summary: 'Add a spool of the filament that the printer reports in a slot, and link it to that slot.',
  },
  ById.extend({
    slot: Slots.default(1),
    totalMg: PositiveMg.optional(),
    priceCents: Price.nullish().meta({
      description: 'What the spool cost, unless its filament has a price.',
    }),
    anyway: AnyWeight,
    from: Id.nullish().meta({
      description: "The slot's spool, or null. Refused if another has replaced it.",
    }),
  }),
  (draft, { id: printer, slot, totalMg, priceCents = null, from }, meta) => {
    const record = draft.get('printers', printer);
    if (record === undefined) return notFound('printers', printer);
    if (from !== undefined && from !== (record.loaded[slot - 1] ?? null))
      return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    const tray = record.connection?.machine.trays.find((candidate) => candidate.slot === slot);
    const { material = null, hex = null } = reportedContent(tray) ?? {};
    const [known] = [...draft.all('filaments')]
      .filter((filament) => !filament.retired && filament.hex === hex && familyOf(filament) === material)
      .sort(inIdOrder);
    const weightMg = totalMg ?? known?.netMg ?? USUAL_SPOOL_MG;
    const product = { material, colour: hex && colourName(hex), hex, priceCents };
    const body = createSpool.schema.safeParse({
      filament: known ? { id: known.id } : { product },
      totalMg: weightMg,
      remainingMg: weightMg,
    }).data;
    if (body === undefined || hex === null)
      return refuse({ code: 'trayUndescribed', params: { printer, slot } });
    const created = createSpool.handle(draft, body, meta);
    if (!created.ok) return created;
    if (priceCents !== null && withFilament(draft, created.id)?.filament.priceCents === null)
      edit(draft, 'spools', created.id, { priceCents });
    return linkSpool.handle(draft, { id: created.id, printer, slot }, meta);
  },
);

export const setFilament = command(
  {
    permission: 'filament.manage',
    summary: 'Say what a slot holds, without a spool record. It unloads the slot’s spool.',
    sets: ['printers.stated'],
  },
  ById.extend({
    slot: Slots.default(1),
    filament: z
      .object({ material: MaterialName, colour: filamentFields.colour.schema })
      .nullable()
      .meta({ description: 'The colour is a name or `#rrggbb`. Null takes back what was said.' }),
    anyway: AnyMaterial,
  }),
  (draft, { id, slot, filament, anyway }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (printer.retired) return retired('printers', id);
    if (slot > printer.slots)
      return refuse({ code: 'noSuchSlot', params: { printer: id, slots: printer.slots } });
    const spool = filament && spoolIn(draft, id, slot);
    if (spool?.printingMg) return refuse({ code: 'printing', params: { kind: 'spool', id: spool.id } });
    if (spool) unload(draft, spool.id, '');
    const others = printer.stated.filter((statement) => statement.slot !== slot);
    draft.event = filament
      ? { action: 'printer.setFilament', printer: id, note: `${filament.material} ${filament.colour}` }
      : { action: 'printer.clearFilament', printer: id, note: '' };
    const print = draft.get('prints', printer.print ?? printer.connection?.external?.print);
    if (print && filament) {
      edit(draft, 'prints', print.id, { withoutSpool: distinct([...print.withoutSpool, slot]) });
      if (anyway) chooseFilament(draft, print.id, slot, describedAs(filament.material, filament.colour));
    }
    return edit(draft, 'printers', id, { stated: filament ? [...others, { slot, ...filament }] : others });
  },
);

/**
 * Forgets what a person said that a slot holds, once that slot has changed. For a new print, it notes what
 * the slots hold, and which deliberately have no spool. Call this after each command.
 */
export function reviewSlots(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    if (table === 'prints' && before === undefined) noteSlots(draft, id);
    if (table === 'prints' && before?.outcome === 'running') doubtAfterChanges(draft, id);
    const printer = table === 'printers' ? draft.get(table, id) : undefined;
    if (table !== 'printers' || !printer?.stated.length) continue;
    const stated = printer.stated.filter(({ slot }) => {
      const [old, tray] = [before, printer].map((record) =>
        record?.connection?.machine.trays.find((reported) => reported.slot === slot),
      );
      return slot <= printer.slots && !printer.loaded[slot - 1] && statedIn(printer, slot, old, tray);
    });
    if (stated.length < printer.stated.length) edit(draft, table, id, { stated });
  }
}

/**
 * Puts the slot in doubt when a print ends whose filament a person changed without recording it, since nobody
 * knows what the slot holds now.
 */
function doubtAfterChanges(draft: Draft, id: Id): void {
  const print = draft.get('prints', id);
  if (print === undefined || print.outcome === 'running') return;
  const isRecorded = (spool: Id) => print.spoolChanges.some(({ to }) => to === spool);
  if (!print.materials.some(({ byHand, usedMg, spool }) => byHand && usedMg > 0 && !isRecorded(spool)))
    return;
  const linked = spoolIn(draft, print.printer, 1);
  if (linked) edit(draft, 'spools', linked.id, { doubt: 'changed' });
  else edit(draft, 'printers', print.printer, { stated: [] });
}

function noteSlots(draft: Draft, id: Id): void {
  const print = draft.get('prints', id);
  const slots = slotsIn(draft, print?.printer);
  if (print?.outcome === 'running') edit(draft, 'prints', id, { slotFilaments: slotFilamentsOf(slots) });
  const filamentOf = (filament: Id) => draft.get('filaments', filament);
  const unlinkedOnPurpose = slots.filter(
    (slot) => !slot.linked && !mayHoldShelved(slot, draft.all('spools'), filamentOf),
  );
  if (unlinkedOnPurpose.every(({ empty }) => empty) && unlinkedOnPurpose.length < slots.length) return;
  const isEverySlot = slots.every((slot) => unlinkedOnPurpose.includes(slot) || (slot.empty && !slot.linked));
  edit(draft, 'prints', id, {
    withoutSpool: [...unlinkedOnPurpose.map(({ slot }) => slot), ...(isEverySlot ? [null] : [])],
  });
}

/** Records that the owner has told the printer what a slot holds, or has given up. */
export const recordTraySet = command(
  { permission: null },
  z.object({ spool: Id, printer: Id, slot: Slots }),
  (draft, body) => {
    const spool = draft.get('spools', body.spool);
    if (spool?.printer !== body.printer || spool.slot !== body.slot) return accept(body.spool);
    return edit(draft, 'spools', spool.id, { link: { ...spool.link, setsTray: false } });
  },
);

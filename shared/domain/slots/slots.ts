/** Slot assignments are stored on both the spool and the printer. These functions keep the two in sync. */
import { distinct } from '../../lib/arrays.ts';
import { colourMatches } from '../filaments/matching.ts';
import { familyOf } from '../filaments/materials.ts';
import { edit } from '../handler.ts';
import { journalOf, newRow, putRow } from '../journal/rows.ts';
import type { Draft } from '../state/draft.ts';
import { isPrintingElsewhere } from '../preflight/filament.ts';
import type { Filament, Printer, Spool } from '../model.ts';
import { NO_LINK } from '../spools/schema.ts';
import { byId, type Id, inIdOrder, type OptionalId } from '../text.ts';
import { editConnection } from '../machines/connected.ts';
import { type TrayFacts, UNKNOWN_MACHINE } from '../machines/schema.ts';
import {
  contradicts,
  descriptionOf,
  disagrees,
  hasTagOf,
  reportedContent,
  rfidOf,
  type SlotState,
  slotStates,
  type SpoolWithFilament,
} from '../machines/slot-states.ts';

export function withFilament(draft: Draft, id: Id): SpoolWithFilament | undefined {
  const spool = draft.get('spools', id);
  const filament = draft.get('filaments', spool?.filament);
  return spool && filament && { spool, filament };
}

export const spoolIn = (draft: Draft, printer: Id, slot: number): Spool | undefined =>
  draft.get('spools', draft.get('printers', printer)?.loaded[slot - 1]);

/** What the printer last reported about a spool's slot. */
export const trayOf = (
  draft: Draft,
  { printer, slot }: Pick<Spool, 'printer' | 'slot'>,
): TrayFacts | undefined =>
  draft.get('printers', printer)?.connection?.machine.trays.find((tray) => tray.slot === slot);

export function slotsIn(draft: Draft, id: OptionalId): readonly SlotState[] {
  const printer = draft.get('printers', id);
  const machine = printer?.connection?.machine ?? UNKNOWN_MACHINE;
  return printer ? slotStates(printer, machine, (spool) => withFilament(draft, spool)) : [];
}

/** The active spool that a tray's tag names. */
export function spoolWithTag(draft: Draft, tray: TrayFacts): Spool | undefined {
  if (tray.tag === null || tray.loaded === false) return undefined;
  const spoolmanId = rfidOf(tray) === null ? Number(tray.tag.split(':')[1]) : null;
  const matches = [...draft.all('spools')].filter(({ id, retired, tag, spoolman }) => {
    const found = !retired && (tag === tray.tag || spoolman.id === spoolmanId) && withFilament(draft, id);
    return found && hasTagOf(tray, found);
  });
  return matches.sort(inIdOrder)[0];
}

/** Gives a spool the tray's RFID tag, if it has one. */
export function teachTag(draft: Draft, id: Id, tray: TrayFacts): void {
  const tag = rfidOf(tray);
  if (tag !== null && tray.loaded !== false) setTag(draft, id, tag);
}

/** Sets a spool's tag, and removes it from any other spool. An empty string means no tag. */
export function setTag(draft: Draft, id: Id, tag: string): void {
  if (draft.get('spools', id)?.tag === tag) return;
  const others = [...draft.all('spools')].flatMap((spool) =>
    tag !== '' && spool.tag === tag ? spool.id : [],
  );
  edit(draft, 'spools', id, { tag });
  for (const other of others.sort(byId)) edit(draft, 'spools', other, { tag: '' });
}

/**
 * Whether the printer should be told what a tray holds. A tray with a tag describes itself, and one that is already
 * right may have a profile that someone has calibrated.
 */
function needsSetting(tray: TrayFacts, filament: Filament): boolean {
  const { material = null, hex = null } = reportedContent(tray) ?? {};
  return (
    tray.tag === null && (material !== familyOf(filament) || hex === null || !colourMatches(hex, filament))
  );
}

/**
 * Records that a spool is in a slot (counted from 1) that had none. The spool may be there already, or a
 * person may be about to put it there.
 * @param isStated whether a person has named the slot. If so, the printer may be told the filament, and the
 * spool may get the slot's tag.
 */
export function load(draft: Draft, id: Id, printer: Id, slot: number, isStated = true): void {
  unload(draft, id, '');
  const found = withFilament(draft, id);
  const target = draft.get('printers', printer);
  if (found === undefined || target === undefined) return;
  const { spool, filament } = found;
  draft.put('spools', { ...spool, printer, slot, location: '', loadedAt: target.connection && draft.at });
  draft.put('printers', { ...target, loaded: withSlot(target, slot, id) });
  addAsCandidateForLastPrint(draft, spool, printer, slot);
  putRow(draft, { ...newRow(draft, printer, id), kind: 'load', slot, isTimed: true });
  const tray = trayOf(draft, { printer, slot });
  if (tray === undefined) return;
  const wasVacated = forgetVacated(draft, printer, tray);
  const tagged = spoolWithTag(draft, tray);
  if (tagged?.id === id) return;
  const expected = tagged !== undefined || wasVacated || disagrees(tray, found);
  const link = { ...spool.link, expected, setsTray: isStated && needsSetting(tray, filament) };
  edit(draft, 'spools', id, { link, doubt: tagged === undefined ? null : 'changed' });
  if (isStated && !expected) teachTag(draft, id, tray);
}

/**
 * If a slot's last print was charged to no spool, the next spool to be recorded in that slot may have fed it.
 * This adds the spool to those that the print may have used.
 */
function addAsCandidateForLastPrint(draft: Draft, { id, createdAt }: Spool, printer: Id, slot: number): void {
  const last = journalOf(draft, printer).rows.findLast((row) =>
    row.kind === 'run' ? !row.isRunning : row.kind === 'load' && row.slot === slot,
  );
  const print = last?.kind === 'run' ? draft.get('prints', last.id) : undefined;
  // A spool that was added after the print was entered with the weight that it had by then, so the print
  // cannot affect it.
  if (!print?.span || createdAt > (print.endedAt ?? 0)) return;
  if (
    print.usage.some((figure) => figure.spool === null && figure.usedMg > 0 && (figure.slot ?? slot) === slot)
  )
    edit(draft, 'prints', print.id, {
      span: { ...print.span, spools: distinct([...print.span.spools, id]) },
    });
}

/** Clears the note that a tray still reports a spool which the records have unloaded. Returns whether there was one. */
export function forgetVacated(draft: Draft, printer: Id, { label }: TrayFacts): boolean {
  const vacated = draft.get('printers', printer)?.connection?.vacated ?? [];
  if (!vacated.includes(label)) return false;
  editConnection(draft, printer, { vacated: vacated.filter((other) => other !== label) });
  return true;
}

/** Takes a person's word that a spool is in its slot, until the printer reports something else. */
export function vouchFor(draft: Draft, id: Id): void {
  const found = withFilament(draft, id);
  const tray = found && trayOf(draft, found.spool);
  edit(draft, 'spools', id, { doubt: null });
  if (found === undefined || tray === undefined) return;
  const expected = tray.loaded === false;
  // Only a report that contradicts the spool is stored as overruled, so that a later edit of the filament is still
  // compared with the tray.
  const overruled = contradicts(tray, found.filament) ? descriptionOf(tray) : null;
  const accepted = expected ? found.spool.link.accepted : overruled;
  edit(draft, 'spools', id, { link: { expected, accepted, setsTray: needsSetting(tray, found.filament) } });
  teachTag(draft, id, tray);
}

/** Moves a spool to `location`, freeing its slot if it has one. */
export function unload(draft: Draft, id: OptionalId, location: string): void {
  const spool = draft.get('spools', id);
  if (spool === undefined) return;
  const printer = draft.get('printers', spool.printer);
  if (printer !== undefined && spool.slot !== null) {
    const { tray, inDoubt, empty } = slotsIn(draft, printer.id)[spool.slot - 1] ?? {};
    const isTimed = !inDoubt && !empty;
    putRow(draft, { ...newRow(draft, printer.id, spool.id), kind: 'unload', slot: spool.slot, isTimed });
    draft.put('printers', { ...printer, loaded: withSlot(printer, spool.slot, null) });
    const vacated = printer.connection?.vacated ?? [];
    if (tray !== undefined && !inDoubt)
      editConnection(draft, printer.id, { vacated: distinct([...vacated, tray.label]) });
  }
  // A spool with a tag is reported the same way in every tray, so if a person has overruled that report, it
  // stays overruled.
  const link = { ...NO_LINK, accepted: spool.tag === '' ? null : spool.link.accepted };
  if (spool.printer !== null || spool.location !== location)
    draft.put('spools', { ...spool, printer: null, slot: null, location, doubt: null, link, loadedAt: null });
}

/**
 * Gives slots new numbers, and leaves their links as they are.
 * @param numbers maps old numbers to new ones. Each new number must be that of an empty slot, or of one that
 * is renumbered too.
 */
export function relocate(draft: Draft, id: Id, numbers: ReadonlyMap<number, number>): void {
  const before = draft.get('printers', id);
  if (before === undefined) return;
  let printer: Printer = { ...before, loaded: [] };
  before.loaded.forEach((spool, index) => {
    if (spool === null) return;
    const slot = numbers.get(index + 1) ?? index + 1;
    printer = { ...printer, loaded: withSlot(printer, slot, spool) };
    edit(draft, 'spools', spool, { slot });
  });
  draft.put('printers', printer);
}

/**
 * Records that a print has used a spool. That proves that the spool has arrived in its slot, so it is no
 * longer just `expected`.
 */
export function markUsed(draft: Draft, id: Id): void {
  const link = draft.get('spools', id)?.link;
  if (link?.expected) edit(draft, 'spools', id, { link: { ...link, expected: false } });
}

function withSlot({ loaded }: Printer, slot: number, spool: Id | null): readonly (Id | null)[] {
  const slots = Array.from({ length: Math.max(loaded.length, slot) }, (_, i) => loaded[i] ?? null);
  slots[slot - 1] = spool;
  while (slots.length > 0 && slots.at(-1) === null) slots.pop();
  return slots;
}

/** The spool's slot, or null if it is not in this printer. */
export function slotOf(draft: Draft, id: Id, printer: Id): number | null {
  const spool = draft.get('spools', id);
  return spool?.printer === printer ? spool.slot : null;
}

/**
 * Loads a spool for a print into a free slot, or else replaces the last spool that is not in `keep`. Does
 * nothing if there is no such slot or the spool is printing elsewhere.
 */
export function mount(draft: Draft, id: Id, printerId: Id, keep: readonly Id[]): void {
  const spool = draft.get('spools', id);
  const printer = draft.get('printers', printerId);
  if (!spool || !printer || spool.printer === printerId || isPrintingElsewhere(spool, printerId)) return;
  const slots = Array.from({ length: printer.slots }, (_, i) => printer.loaded[i] ?? null);
  const occupant = slots.includes(null)
    ? null
    : slots.findLast((other) => other !== null && !keep.includes(other));
  if (occupant === undefined) return;
  if (occupant !== null) unload(draft, occupant, '');
  load(draft, id, printerId, slots.indexOf(occupant) + 1, false);
}

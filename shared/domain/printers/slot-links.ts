/**
 * Keeps the links between spools and slots in step with what a printer reports. See
 * docs/development/printing.md#preflight.
 *
 * If a tray gets another slot number, its spool moves with it. A tray that reads a spool's tag is linked to
 * that spool. A tray that is emptied, or reports another tag or filament, puts its spool in doubt, unless a
 * person has recorded a load and this change is that spool arriving.
 */
import { familyOf } from '../filaments/materials.ts';
import { edit } from '../handler.ts';
import type { Spool } from '../model.ts';
import { adoptSpools, continueOn, renumberPrint } from '../prints/adoption.ts';
import { NO_LINK } from '../spools/schema.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { editConnection } from '../machines/connected.ts';
import type { TrayFacts } from '../machines/schema.ts';
import { descriptionOf, disagrees, hasGoneBlank, reportedContent, rfidOf } from '../machines/slot-states.ts';
import {
  forgetVacated,
  load,
  relocate,
  spoolIn,
  spoolWithTag,
  teachTag,
  trayOf,
  unload,
  withFilament,
} from '../slots/slots.ts';

/** `before` is the same tray in the previous report, where it may have had another slot number. */
type TrayChange = Readonly<{ before: TrayFacts | undefined; tray: TrayFacts }>;

/**
 * Updates the links once a printer's new trays are stored. Only changes count, so a printer that was off and
 * still reports an old tag cannot take a spool back from another printer.
 */
export function followTrays(draft: Draft, printer: Id, previous: readonly TrayFacts[]): void {
  const { trays = [] } = draft.get('printers', printer)?.connection?.machine ?? {};
  followLabels(draft, printer, previous, trays);
  const changes = trays
    .map((tray): TrayChange => ({ before: previous.find(({ label }) => label === tray.label), tray }))
    .filter(
      ({ before, tray }) => before?.loaded !== tray.loaded || descriptionOf(before) !== descriptionOf(tray),
    );
  const found = new Set<Id>();
  for (const { tray } of changes) followTag(draft, printer, tray, found);
  for (const change of changes) {
    forgetVacated(draft, printer, change.tray);
    const spool = spoolIn(draft, printer, change.tray.slot);
    if (spool !== undefined && !found.has(spool.id)) reviewLink(draft, spool, change);
    const tag = change.before?.tag ?? null;
    if (tag !== null && !trays.some((tray) => tray.tag === tag)) forgetStaleTag(draft, tag);
  }
  adoptSpools(draft, printer);
}

/** Keeps each spool with its tray's label when slots are renumbered, as when an AMS unit is added or removed. */
function followLabels(
  draft: Draft,
  printer: Id,
  previous: readonly TrayFacts[],
  trays: readonly TrayFacts[],
) {
  const numbers = new Map<number, number>();
  for (const { label, slot } of previous) {
    const now = trays.find((tray) => tray.label === label)?.slot;
    if (now !== undefined && now !== slot) numbers.set(slot, now);
  }
  if (numbers.size === 0) return;
  for (const slot of numbers.values())
    if (!numbers.has(slot)) unload(draft, spoolIn(draft, printer, slot)?.id, '');
  relocate(draft, printer, numbers);
  renumberPrint(draft, printer, numbers);
}

/** Links the spool that a tray's tag names, and adds it to `found`. */
function followTag(draft: Draft, printer: Id, tray: TrayFacts, found: Set<Id>): void {
  const spool = spoolWithTag(draft, tray);
  if (spool === undefined || found.has(spool.id)) return;
  const isLinked = spool.printer === printer && spool.slot === tray.slot;
  if (!isLinked) {
    // A spool cannot have left a printer that is printing from it and still reads its tag.
    if (spool.printingMg > 0 && trayOf(draft, spool)?.tag === tray.tag) return;
    const occupant = spoolIn(draft, printer, tray.slot);
    if (occupant !== undefined) continueOn(draft, occupant, spool.id);
    unload(draft, occupant?.id, '');
    load(draft, spool.id, printer, tray.slot);
  }
  const link = { ...NO_LINK, accepted: spool.link.accepted };
  // A changer without RFID copies its description from the spool's record, so its report cannot confirm an
  // edit of that record.
  const isEdited = isLinked && spool.doubt === 'edited' && rfidOf(tray) === null;
  edit(draft, 'spools', spool.id, { link, doubt: isEdited ? 'edited' : null });
  found.add(spool.id);
}

/** Decides whether a tray that has changed still holds its linked spool. The tray does not have that spool's tag. */
function reviewLink(draft: Draft, spool: Spool, { before, tray }: TrayChange): void {
  const { id, link, doubt } = spool;
  const putInDoubt = () =>
    edit(draft, 'spools', id, {
      doubt: doubt ?? 'changed',
      link: { ...NO_LINK, accepted: spool.tag === '' ? null : link.accepted },
    });
  if (tray.loaded === false) {
    // An external holder may read empty with a spool on it, because its sensor may sit behind the extruder.
    if (link.expected || tray.external || before?.loaded !== true) return;
    // A spool with a tag can be unloaded, because the tag will link it again when it is put back.
    if (spool.printingMg === 0 && spoolWithTag(draft, before)?.id === id) unload(draft, id, '');
    else putInDoubt();
    return;
  }
  const linked = withFilament(draft, id);
  if (linked === undefined) return;
  const isNewTag = before !== undefined && before.tag !== tray.tag;
  const hasArrived = link.expected && (before?.loaded === false || isNewTag);
  const isDescribed = reportedContent(tray) !== null;
  const agrees = !disagrees(tray, linked);
  // An AMS notices filament some seconds before it has read the tag, so a tag on an undescribed tray is not a
  // replacement.
  const isReplaced =
    isNewTag && (before.tag !== null || (rfidOf(tray) !== null && reportedContent(before) !== null));
  const [oldMaterial, newMaterial] = [before, tray].map(
    (report) => reportedContent(report)?.material ?? null,
  );
  const hasLostVariant =
    oldMaterial === familyOf(linked.filament) && newMaterial !== null && newMaterial !== oldMaterial;
  const nowDisagrees =
    before !== undefined &&
    !disagrees(before, linked) &&
    (!agrees || hasLostVariant || hasGoneBlank(before, tray));
  if (spoolWithTag(draft, tray) !== undefined || (!hasArrived && (isReplaced || nowDisagrees))) {
    putInDoubt();
    return;
  }
  const settled = hasArrived && doubt === 'changed' ? null : doubt;
  edit(draft, 'spools', id, {
    doubt: settled,
    link: {
      expected: link.expected && !(hasArrived && agrees),
      // If someone has described the tray at the printer since the load, PrintRaft does not overwrite that.
      setsTray: !isDescribed && tray.tag === null && (link.setsTray || hasArrived),
      accepted:
        isDescribed && spool.tag === '' && link.accepted !== descriptionOf(tray) ? null : link.accepted,
    },
  });
  if (agrees && settled === null) teachTag(draft, id, tray);
}

/**
 * Call this when a tag has left one printer. Another printer's records may still have an old report of that
 * tag. It is removed there, so that it counts as a change if the spool comes back to that printer.
 */
function forgetStaleTag(draft: Draft, tag: string): void {
  for (const { id, connection, loaded } of [...draft.all('printers')].sort(inIdOrder)) {
    const isUnlinked = (tray: TrayFacts) => tray.tag === tag && (loaded[tray.slot - 1] ?? null) === null;
    if (connection?.machine.trays.some(isUnlinked) !== true) continue;
    const trays = connection.machine.trays.map((tray) => (isUnlinked(tray) ? { ...tray, tag: null } : tray));
    editConnection(draft, id, { machine: { ...connection.machine, trays } });
  }
}

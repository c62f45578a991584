/** Replaces the spool in a slot in one step, with or without a print. */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { accept, ById, command, edit, NO_PARAMS, notFound, refuse, retired } from '../handler.ts';
import { unassignSpools } from '../jobs/handlers.ts';
import { releaseWaiting, reserveWaiting, waitingReservations } from '../jobs/reservations.ts';
import { currentActivity } from '../journal/rows.ts';
import type { Print, Printer, PrintMaterial } from '../model.ts';
import { continueMaterial, MAX_SPOOL_CHANGES } from './continue-print.ts';
import { AnyMaterial, checkMaterial, chooseFilament } from './print-filament.ts';
import { spoolsInTurn } from '../prints/schema.ts';
import { splitMg } from '../prints/usage.ts';
import { recordWeighing } from '../prints/weighing.ts';
import { Mg, Slots } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import { confirmSpool, placeSpool, retireSpool } from '../spools/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { Id, inIdOrder } from '../text.ts';
import { slotOf, unload, withFilament } from '../slots/slots.ts';

const Change = ById.extend({
  slot: Slots.nullable()
    .default(1)
    .meta({ description: 'Null for a spool of the running print that is not recorded in any slot.' }),
  from: Id.nullable().meta({
    description: 'The spool that is taken out, or null if none is known. Refused if another has replaced it.',
  }),
  spool: Id.meta({
    description: 'The spool that is put in. The same as `from` if that spool was only fed in again.',
  }),
  retire: z.boolean().default(false).meta({
    description: 'Records `from` as empty and retires it. Jobs that are assigned to it get another spool.',
  }),
  print: Id.optional().meta({ description: 'Refused unless this print is still running.' }),
  usedMg: Mg.optional().meta({
    description:
      "What the job's print has used from `from`. By default, a connected printer's count decides.",
  }),
  anyway: AnyMaterial,
});
type Change = z.output<typeof Change>;

const ALREADY_DONE = refuse({ code: 'alreadyDone', params: NO_PARAMS });

/** The id of a printer's running print, whoever started it. */
export const currentPrintId = ({ print, connection }: Printer): Id | null =>
  print ?? connection?.external?.print ?? null;

export const replaceSpool = command(
  {
    permission: 'prints.control',
    summary:
      'Replace the spool in a slot, and retire the old one if it is empty. A print continues on the new one.',
    sets: ['printers.loaded'],
  },
  Change,
  (draft, change, meta) => {
    const { id, slot, from, spool, retire } = change;
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    const print = draft.get('prints', currentPrintId(printer));
    // A print that was started outside PrintRaft has no planned materials to continue. Its printer's owner
    // meters it by slot instead.
    const fed =
      print?.outside === null ? print.materials.filter((material) => isFedBy(material, change)) : [];
    // Loading the print's next colour is not a continuation of the old one.
    const materials = isLoadedInTurn(print, spool) ? [] : fed;
    const refusal = checkChange(draft, printer, print, materials, change);
    if (refusal !== null) return refusal;
    const filament = withFilament(draft, spool)?.filament;
    if (print && filament) {
      const mismatch =
        change.anyway || isLoadedInTurn(print, spool) ? null : checkMaterial(draft, print, change, filament);
      if (mismatch !== null) return mismatch;
      if (slot !== null) chooseFilament(draft, print.id, slot, filament);
    }
    if (spool === from) {
      confirmSpool(draft, spool);
      return accept(id);
    }

    const isStandingBy =
      slotOf(draft, spool, id) !== null &&
      materials.some(({ next }) => next.some((planned) => planned.spool === spool));
    if (print !== undefined) {
      continuePrint(draft, print, materials, change);
      edit(draft, 'prints', print.id, { spoolChanges: [...print.spoolChanges, { slot, from, to: spool }] });
    }
    if (slot !== null && !isStandingBy) {
      const occupant = printer.loaded[slot - 1] ?? null;
      if (occupant !== null && occupant !== spool) unload(draft, occupant, '');
      const placed = putInSlot(draft, spool, id, slot);
      if (!placed.ok) return placed;
    }
    if (retire && from !== null) {
      releaseFromJobs(draft, from);
      const result = retireSpool.handle(draft, { id: from }, meta);
      if (!result.ok) return result;
      recordWeighing(draft, from, 0, currentActivity(draft));
    }
    return accept(id);
  },
);

const isFedBy = (material: PrintMaterial, { slot, from }: Change) =>
  material.spool === from || (material.spool === '' && material.slot === slot);

/** Whether the spool is one of the colours that a person loads in turn during the print. */
export const isLoadedInTurn = (print: Print | undefined, spool: Id) =>
  print !== undefined && spoolsInTurn(print).includes(spool);

function checkChange(
  draft: Draft,
  printer: Printer,
  print: Print | undefined,
  materials: readonly PrintMaterial[],
  { slot, from, spool, retire, ...change }: Change,
): CommandResult | null {
  const old = draft.get('spools', from);
  const next = draft.get('spools', spool);
  if (from !== null && old === undefined) return notFound('spools', from);
  if (next === undefined) return notFound('spools', spool);
  if (old?.retired) return ALREADY_DONE;
  if (next.retired || (retire && spool === from)) return retired('spools', spool);
  if (change.print !== undefined && change.print !== print?.id)
    return refuse({ code: 'printFinished', params: NO_PARAMS });
  if (slot === null) {
    if (materials.length === 0) return ALREADY_DONE;
  } else {
    const occupant = printer.loaded[slot - 1] ?? null;
    // The printer may have reported part of the change already: a tag may have linked the new spool, or a
    // sensor may have unloaded the old one.
    const isRecorded = print?.spoolChanges.some((earlier) => earlier.from === from) ?? true;
    const isUnloaded = old?.printer === null && !isRecorded && (occupant ?? spool) === spool;
    if (occupant !== from && !isUnloaded) return ALREADY_DONE;
  }
  if (spool === from) return null;
  const isPlanned =
    isLoadedInTurn(print, spool) ||
    materials.some((material) => material.next.some((planned) => planned.spool === spool));
  if (next.printingMg > 0 && !isPlanned)
    return refuse({ code: 'printing', params: { kind: 'spool', id: spool } });
  const changes = print?.spoolChanges.length ?? 0;
  return changes < MAX_SPOOL_CHANGES
    ? null
    : refuse({ code: 'tooManySpoolChanges', params: { job: print?.job ?? '', changes } });
}

function continuePrint(
  draft: Draft,
  print: Print,
  materials: readonly PrintMaterial[],
  { spool, slot, usedMg }: Change,
): void {
  const isMetered = usedMg === undefined && (print.attempt !== null || print.run !== null);
  const shares = splitMg(
    usedMg ?? 0,
    materials.map(({ weightMg }) => weightMg),
  );
  materials.forEach((material, position) => {
    const metered = print.reading?.usage.filter(({ tool }) => tool === material.tool) ?? [];
    const soFarMg = Math.max(0, sumBy(metered, 'usedMg') - sumBy(material.earlier, 'usedMg'));
    const stated = usedMg === undefined ? undefined : shares[position];
    continueMaterial(draft, draft.get('prints', print.id) ?? print, material, {
      spool,
      usedMg: isMetered ? soFarMg : stated,
      isMetered,
      slot: () =>
        (material.next.some((planned) => planned.spool === spool)
          ? slotOf(draft, spool, print.printer)
          : null) ?? slot,
    });
  });
}

/**
 * Like `placeSpool`, but unloads the spool first. The print has reserved it by now, so `placeSpool` would
 * refuse it as printing elsewhere.
 */
function putInSlot(draft: Draft, id: Id, printer: Id, slot: number): CommandResult {
  if (slotOf(draft, id, printer) !== slot) unload(draft, id, '');
  return placeSpool(draft, { id, printer, slot, location: '' });
}

/** Unassigns a spool from waiting copies, which then ask for its material and colour instead. */
function releaseFromJobs(draft: Draft, spool: Id): void {
  const jobs = [...draft.openJobs()].filter((job) => (waitingReservations(job).get(spool) ?? 0) > 0);
  for (const job of jobs.sort(inIdOrder)) {
    const next = { ...job, ...unassignSpools(draft, job, ({ id }) => id === spool) };
    releaseWaiting(draft, job);
    reserveWaiting(draft, next);
    draft.put('jobs', next);
  }
}

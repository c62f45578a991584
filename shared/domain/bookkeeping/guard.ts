/**
 * Keeps the clients that only keep records from affecting the machines. Those clients are `/api/v1` and the
 * Spoolman API, whatever their credential. `apply` checks what such a command has changed, so a new command
 * needs no check of its own.
 */
import type { InternalCommand, SingleCommand } from '../commands.ts';
import { edit, NO_PARAMS, refuse } from '../handler.ts';
import type { Filament, Job, Printer, Spool, TableName } from '../model.ts';
import { isConnected } from '../machines/connected.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft, Touched } from '../state/draft.ts';
import { byId, type Id, inIdOrder } from '../text.ts';
import { isFromV1, printerOfToken } from '../access/actor.ts';
import { releaseWaiting, waitingReservations } from '../jobs/reservations.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { asIfOn, isOnStandby } from '../machines/power.ts';
import { factsIn, type ShopFacts } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import { jobBlock, printerBlock } from '../preflight/automatic.ts';

type AnyCommand = SingleCommand | InternalCommand;

export const isBookkeeping = ({ type }: AnyCommand, meta: Meta): boolean =>
  isFromV1(meta) || type.startsWith('spoolman.');

/**
 * The commands and fields that a printer's Spoolman token may send. They are few, because anyone who can open
 * the printer's Mainsail page can read the token.
 */
const OPEN_TO_PRINTERS: Readonly<Partial<Record<AnyCommand['type'], readonly string[]>>> = {
  'spoolman.use': ['id', 'mg', 'ng', 'isLength'],
  'spoolman.saveField': ['field'],
  'spoolman.updateSpool': ['id', 'extra', 'location'],
  'spoolman.updateFilament': ['id', 'extra'],
  'spoolman.updateVendor': ['vendor', 'extra'],
};

/** Returns a refusal if the command comes from a printer's token and is not open to it, otherwise null. */
export function checkPrinterToken(draft: Draft, command: AnyCommand, meta: Meta): CommandResult | null {
  if (printerOfToken(draft, meta) === null) return null;
  const allowedFields = OPEN_TO_PRINTERS[command.type];
  const isAllowed =
    allowedFields !== undefined &&
    Object.entries<unknown>(command).every(
      ([name, value]) => name === 'type' || value === undefined || allowedFields.includes(name),
    );
  return isAllowed ? null : refuse({ code: 'printerToken', params: NO_PARAMS });
}

/**
 * Call after a bookkeeping command was accepted. If the command has changed the filament of a spool in a connected
 * printer, or raised its weight, that spool is put in doubt. Returns a refusal if the command would load or unload such
 * a printer, or lead to a start, and otherwise null.
 */
export function guardPrinters(draft: Draft, command: AnyCommand, meta: Meta): CommandResult | null {
  // A report of used filament is always accepted. The filament is gone anyway, and Moonraker would repeat a
  // refused report for ever.
  if (command.type === 'spoolman.use' && command.mg >= 0) return null;
  const touched = draft.touched();
  const edited: Id[] = [];
  for (const change of touched) {
    if (change.table === 'filaments') edited.push(...spoolsMadeDifferent(draft, change));
    if (change.table !== 'spools') continue;
    const { id, before } = change;
    const after = draft.get('spools', id);
    const printer = [before, after].map((spool) => draft.get('printers', spool?.printer)).find(isConnected);
    if (printer === undefined || after === undefined) continue;
    const inPrinter = refuse({ code: 'inConnectedPrinter', params: { spool: id, printer: printer.id } });
    if (before?.printer !== after.printer || before.slot !== after.slot) return inPrinter;
    if (isFromV1(meta) && after.printingMg > before.printingMg) return inPrinter;
    if (!isMadeDifferent(before, after)) continue;
    if (printerOfToken(draft, meta) !== null) return inPrinter;
    edited.push(id);
  }
  for (const id of edited) edit(draft, 'spools', id, { doubt: 'edited' });
  // The command gets its usual activity, so that the log says who caused the doubt.
  if (edited.length > 0) draft.event = null;

  if (!touched.some(({ table }) => STOCK_TABLES.includes(table))) return null;
  const start = newStart(draft, meta.at);
  return start && refuse({ code: 'wouldStart', params: start });
}

/**
 * Call after each command. A job from `/api/v1` gives up its reservation once its spool is in a connected printer,
 * where it would keep other jobs from starting.
 */
export function releaseLoadedSpools(draft: Draft): void {
  if (!draft.touched().some((change) => mayReachPrinter(draft, change))) return;
  const isLoaded = (spool: Id) => isConnected(draft.get('printers', draft.get('spools', spool)?.printer));
  const jobs = [...draft.openJobs()].filter(
    (job) => job.recordOnly && !job.unreserved && [...waitingReservations(job).keys()].some(isLoaded),
  );
  for (const job of jobs.sort(inIdOrder)) {
    releaseWaiting(draft, job);
    edit(draft, 'jobs', job.id, { unreserved: true });
  }
}

/** Whether a change may bring a reservation of `/api/v1` into a connected printer. */
function mayReachPrinter(draft: Draft, { table, id, before }: Touched): boolean {
  if (table === 'jobs') return draft.get(table, id)?.recordOnly ?? false;
  if (table === 'spools') return draft.get(table, id)?.printer !== before?.printer;
  return table === 'printers' && !isConnected(before) && isConnected(draft.get(table, id));
}

/** The tables that decide how much filament each job can use. */
const STOCK_TABLES: readonly TableName[] = ['filaments', 'spools', 'jobs'];

/**
 * Whether an edit gives a spool another filament or more weight, which nobody has checked. Less weight is harmless,
 * since printing does that anyway.
 */
const isMadeDifferent = (before: Spool, after: Spool) =>
  after.filament !== before.filament || after.remainingMg > before.remainingMg;

const PHYSICAL_FIELDS = [
  'material',
  'colour',
  'hex',
  'moreHexes',
  'diameterUm',
] as const satisfies (keyof Filament)[];

/**
 * The filament's spools in connected printers, if the command has changed its material, colour or diameter.
 */
function spoolsMadeDifferent(draft: Draft, { id, before }: Extract<Touched, { table: 'filaments' }>): Id[] {
  const after = draft.get('filaments', id);
  if (before === undefined || PHYSICAL_FIELDS.every((name) => isSameValue(before[name], after?.[name])))
    return [];
  return [...draft.all('printers')]
    .filter(isConnected)
    .flatMap(({ loaded }) => loaded.filter((spool) => spool !== null))
    .filter((spool) => draft.get('spools', spool)?.filament === id)
    .sort(byId);
}

/**
 * Returns a start that `job.dispatch` accepts with the draft's changes but not without them, or null. It
 * assumes that the draft has changed only filament stock, and jobs without a file.
 * @param now epoch ms
 */
function newStart(draft: Draft, now: number): Readonly<{ job: Id; printer: Id }> | null {
  const { settings } = draft;
  const printers = [...draft.all('printers')]
    .map((printer) => (isOnStandby(printer, undefined) ? asIfOn(printer) : printer))
    .filter((printer) => printerBlock(printer, settings, now) === null);
  if (printers.length === 0) return null;
  const jobs = [...draft.openJobs()].filter((job) => jobBlock(job) === null && waitingCopies(job) > 0);
  const before = factsIn(draft.unchanged());
  const after = factsIn(draft);
  // The lists are sorted so that every workstation returns the same start.
  for (const list of [printers, jobs]) list.sort(inIdOrder);
  for (const job of jobs)
    for (const printer of printers)
      if (fits(after, job, printer) && !fits(before, job, printer))
        return { job: job.id, printer: printer.id };
  return null;
}

function fits(facts: ShopFacts, job: Job, printer: Printer): boolean {
  // These cached answers rule out nearly every pair, since an idle printer usually has nothing to print.
  const { requirements, blockers } = facts.compatibility(job, printer);
  if (blockers.length > 0) return false;
  const hasUnrecorded = facts.about(printer).slots.some(({ unrecorded }) => unrecorded);
  const isLoaded = requirements.tools.every(({ entry }) =>
    entry.spool === null
      ? hasUnrecorded || facts.finder.loadedIn(printer, entry).length > 0
      : printer.loaded.includes(entry.spool),
  );
  return isLoaded && allBlockers(preflight(facts, job, printer)).length === 0;
}

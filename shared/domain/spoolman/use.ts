/** Filament that a Spoolman client reports as used. See docs/development/filament.md. */
import { z } from 'zod';
import { printerOfToken } from '../access/actor.ts';
import { accept, ById, command, edit, notFound } from '../handler.ts';
import { addUse, journalOf, lastRow, ledgerOf, PAUSE_MS, spoolsBetween } from '../journal/rows.ts';
import { isConnected } from '../machines/connected.ts';
import type { Printer, Spool } from '../model.ts';
import { printUnderWay } from '../prints/lookup.ts';
import { mgOn, usageBySpool } from '../prints/usage.ts';
import { countFed } from '../prints/weighing.ts';
import type { Draft } from '../state/draft.ts';
import { MAX_MG } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import { Id, inIdOrder } from '../text.ts';
import { NG_PER_MG } from './schema.ts';

/** How far a report may exceed a spool's total, since makers wind on a little more than the label says. */
const MAX_OVERDRAW = 1.1;

/**
 * Deducts reported usage, unless it comes from a printer whose prints are metered in another way. A negative
 * `mg` gives some back.
 */
const use = command(
  { permission: 'filament.manage' },
  ById.extend({
    mg: z.int().min(-MAX_MG).max(MAX_MG),
    /** Whether the amount was given as a length, as printers do. */
    isLength: z.boolean().optional(),
    /** The printer whose address the report came from, if the token names none. */
    sender: Id.optional(),
  }),
  (draft, { id, mg, isLength = false, sender }, meta) => {
    const { at } = meta;
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    const named = printerOfToken(draft, meta) ?? sender ?? null;
    const printer = draft.get('printers', named ?? printerOfSpool(draft, spool));
    const isPrintersCount = named !== null || isLength;
    const fullMg = Math.max(spool.totalMg, spool.remainingMg);
    // No printer uses more than a whole spool, or winds filament back. Such a report is accepted and ignored,
    // since a refusal would only make the printer send it again.
    const isTooMuch = printer !== undefined && isPrintersCount && fullMg > 0 && mg > MAX_OVERDRAW * fullMg;
    if (isTooMuch || (mg < 0 && named !== null && isConnected(printer))) return accept(id);

    // Moonraker reports every five seconds, so Activity lists only a report that follows a pause.
    const { lastUsedAt } = spool.spoolman;
    if (lastUsedAt !== null && Math.abs(at - lastUsedAt) < PAUSE_MS) draft.event = 'unlogged';
    edit(draft, 'spools', id, { spoolman: { ...spool.spoolman, lastUsedAt: at } });
    const usedMg = Math.max(mg, balanceOf(spool) - (spool.spoolman.weightUnknown ? 0 : fullMg));
    if (printer === undefined)
      addUse(draft, id, usedMg, isLength && isAnyMetered(draft) ? 'reported' : undefined);
    else if (isPrintersCount && isChargedByReports(draft, printer)) chargeReport(draft, printer, id, usedMg);
    else if (isPrintersCount) nameSpool(draft, printer, spool);
    // Any other client may be repeating what a print was charged for, so the weight may be in doubt.
    else addUse(draft, id, usedMg, usedMg > 0 && mayRepeatPrint(draft, printer, id) ? 'reported' : undefined);
    return edit(draft, 'spools', id, { openedAt: spool.openedAt ?? at });
  },
);

/**
 * The printer that a report is probably from, if its token names none: where the spool is printing, is loaded
 * or was last.
 */
function printerOfSpool(draft: Draft, { id, printer }: Spool): Id | undefined {
  // An attempt with an unknown outcome may stay open long after its spool has gone to another printer.
  const [running] = draft
    .runningPrintsOf(id)
    .filter(({ attempt }) => attempt === null || attempt.state === 'printing' || printer === null)
    .toSorted(inIdOrder);
  const last = ledgerOf(draft, id)?.rows.findLast(({ kind }) => kind === 'run' || kind === 'unload');
  const former = last?.kind === 'run' ? draft.get('prints', last.id)?.printer : last?.printer;
  return running?.printer ?? printer ?? former ?? undefined;
}

/**
 * Whether any connected printer is printing. A report from an unknown printer may then count the same
 * filament twice.
 */
const isAnyMetered = (draft: Draft): boolean =>
  [...draft.all('printers')].some(
    (printer) => isConnected(printer) && printUnderWay(printer, (id) => draft.get('prints', id)),
  );

/**
 * Whether the printer's usage comes from its Spoolman reports. A print that began that way stays so, even if the
 * setting changes.
 */
const isChargedByReports = (draft: Draft, { connection, usageFrom, print }: Printer) =>
  connection === null && (usageFrom !== 'prints' || draft.get('prints', print)?.chargedByReports === true);

/**
 * Whether a report about a spool may count filament that a print has been, or will be, charged for already.
 */
function mayRepeatPrint(draft: Draft, printer: Printer, spool: Id): boolean {
  if (isConnected(printer)) return printer.loaded.includes(spool);
  const isRunning = draft.runningPrintsOf(spool).some(({ chargedByReports }) => !chargedByReports);
  return isRunning || lastRow(ledgerOf(draft, spool)?.rows)?.kind === 'run';
}

/** Deducts the report of a printer that has no other meter, and takes it out of the running print's reservation. */
function chargeReport(draft: Draft, { id, usageFrom, print: running }: Printer, spool: Id, mg: number): void {
  // A printer's first report may arrive late, and be about a print that has been charged already.
  const mayRepeat = usageFrom === 'auto' && !running && lastRow(ledgerOf(draft, spool)?.rows)?.kind === 'run';
  if (usageFrom === 'auto') edit(draft, 'printers', id, { usageFrom: 'reports' });
  const print = draft.get('prints', running);
  if (print) countFed(draft, print, spool, mgOn(usageBySpool(print), spool) + mg);
  addUse(draft, spool, mg, mayRepeat ? 'reported' : undefined);
}

/**
 * Notes which spool a printer's report names, without deducting anything. Between prints, if the records have that
 * spool elsewhere, its weight and that of the printer's spools are put in doubt.
 */
function nameSpool(draft: Draft, printer: Printer, { id, printer: holder, retired }: Spool): void {
  const { rows } = journalOf(draft, printer.id);
  const print = printUnderWay(printer, (printId) => draft.get('prints', printId));
  if (print) {
    if (print.reportedSpools.some(({ spool }) => spool === id)) return;
    // A spool that was taken out of this printer is not trusted, since people forget to choose another in the
    // client.
    const wasTakenOut = rows.some(({ kind, spool }) => kind === 'unload' && spool === id);
    const reported = { spool: id, mayFill: holder === null && !retired && !wasTakenOut };
    edit(draft, 'prints', print.id, { reportedSpools: [...print.reportedSpools, reported] });
    return;
  }
  // Between prints, a report is about the last one, a purge, or a print that is not recorded yet.
  const since = rows.findLast((row) => row.kind === 'run')?.from ?? 0;
  const present = spoolsBetween(draft, printer.id, since);
  if (!present.includes(id)) for (const spool of [id, ...present]) addUse(draft, spool, 0, 'reported');
}

/**
 * Rounds a report to milligrams, and keeps the rest for the next one, because Moonraker's reports are a few milligrams
 * each. `ng` is nanograms on top of `mg`.
 */
export const useExactly = command(
  { permission: 'filament.manage' },
  use.schema.extend({ ng: z.int().min(0).max(NG_PER_MG).optional() }),
  (draft, { ng = 0, ...body }, meta) => {
    const before = draft.get('spools', body.id);
    const totalNg = (before?.spoolman.remainderNg ?? 0) + ng;
    const carriedMg = Math.round(totalNg / NG_PER_MG);
    const result = use.handle(draft, { ...body, mg: body.mg + carriedMg }, meta);
    const after = draft.get('spools', body.id);
    if (after !== undefined && after !== before)
      edit(draft, 'spools', after.id, {
        spoolman: { ...after.spoolman, remainderNg: totalNg - carriedMg * NG_PER_MG },
      });
    return result;
  },
);

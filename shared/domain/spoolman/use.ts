/** Filament that a Spoolman client reports as used. See docs/development/filament.md. */
import { z } from 'zod';
import { MINUTE_MS } from '../../lib/time.ts';
import { printerOfToken } from '../access/actor.ts';
import { accept, ById, command, edit, notFound } from '../handler.ts';
import { addUse, isRunning, journalOf, ledgerOf, newRow, putRow } from '../journal/rows.ts';
import { isConnected } from '../machines/connected.ts';
import type { Spool } from '../model.ts';
import { printUnderWay } from '../prints/lookup.ts';
import { unreportedMg } from '../prints/reports.ts';
import type { Draft } from '../state/draft.ts';
import { Count, MAX_MG } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import { Id, inIdOrder } from '../text.ts';
import { isReport, matchReports } from './matching.ts';
import { NG_PER_MG } from './schema.ts';

/** How far a report may exceed a spool's total, since makers wind on a little more than the label says. */
const MAX_OVERDRAW = 1.1;
/** Reports with shorter pauses belong to the same use. */
const PAUSE_MS = 10 * MINUTE_MS;
/** More than a printer extrudes between two reports. A larger report follows an outage, and may cover earlier prints. */
export const MAX_USUAL_REPORT_MG = 5_000;

/** Deducts reported usage, unless a print has already been charged for it. A negative `mg` gives some back. */
const use = command(
  { permission: 'filament.manage' },
  ById.extend({
    mg: z.int().min(-MAX_MG).max(MAX_MG),
    /** Whether the amount was given as a length, as printers do. */
    isLength: z.boolean().optional(),
    /** The printer whose address the report came from, if the token names none. */
    sender: Id.optional(),
    /** For reports that a workstation has collected: their print, and the age of the last one. */
    held: z.object({ print: Id, ageMs: Count }).optional(),
  }),
  (draft, { id, mg, isLength = false, sender, held }, meta) => {
    const { at } = meta;
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    const named = printerOfToken(draft, meta) ?? sender ?? null;
    const print = draft.get('prints', held?.print);
    const printer = named ?? print?.printer ?? senderOfBacklog(draft, id, mg) ?? printerOfSpool(draft, spool);
    const isCount = named !== null || isLength;
    const fullMg = Math.max(spool.totalMg, spool.remainingMg);
    // No printer uses more than a whole spool, or winds any back. A refusal would only make it try again.
    const isTooMuch = printer !== undefined && isCount && fullMg > 0 && mg > MAX_OVERDRAW * fullMg;
    if (isTooMuch || (mg < 0 && isConnected(draft.get('printers', named)))) return accept(id);

    // Moonraker reports every five seconds, so Activity lists only a report that follows a pause.
    const { lastUsedAt } = spool.spoolman;
    if (print || (lastUsedAt !== null && Math.abs(at - lastUsedAt) < PAUSE_MS)) draft.event = 'unlogged';
    edit(draft, 'spools', id, { spoolman: { ...spool.spoolman, lastUsedAt: at } });
    const usedMg = Math.max(mg, balanceOf(spool) - (spool.spoolman.weightUnknown ? 0 : fullMg));
    if (printer === undefined) addUse(draft, id, usedMg);
    else addReport(draft, printer, spool, { mg: usedMg, isCount, ageMs: held?.ageMs ?? 0 });
    // The guard of bookkeeping commands looks at the weights before `apply` would match the reports.
    matchReports(draft);
    return edit(draft, 'spools', id, { openedAt: spool.openedAt ?? at });
  },
);

/** For a token that names no printer: the one whose client owes this much for a spool, which may have moved on since. */
function senderOfBacklog(draft: Draft, spool: Id, mg: number): Id | undefined {
  const rows = ledgerOf(draft, spool)?.rows ?? [];
  const prints = rows
    .slice(rows.findLastIndex(isReport) + 1)
    .flatMap(({ id }) => draft.get('prints', id) ?? []);
  return prints.findLast((print) => {
    const owedMg = print.endedAt === null ? 0 : unreportedMg(print, print.usage);
    const isBacklog = owedMg > 0.1 * print.usedMg && mg >= 0.9 * owedMg;
    return isBacklog && journalOf(draft, print.printer).rows.some(isReport);
  })?.printer;
}

/** For a token that names no printer: where the spool is printing, is loaded or last was. */
function printerOfSpool(draft: Draft, { id, printer }: Spool): Id | undefined {
  // An attempt may wait for a person long after its spool has gone to another printer.
  const [running] = draft
    .runningPrintsOf(id)
    .filter(({ attempt }) => attempt === null || attempt.state === 'printing' || printer === null)
    .toSorted(inIdOrder);
  const last = ledgerOf(draft, id)?.rows.findLast(({ kind }) => kind === 'run' || kind === 'unload');
  const former = last?.kind === 'run' ? draft.get('prints', last.id)?.printer : last?.printer;
  return running?.printer ?? printer ?? former ?? undefined;
}

/** Adds a report to the printer's journal. One that continues the last row, with no event between, is added to that. */
function addReport(
  draft: Draft,
  printer: Id,
  { id, retired }: Spool,
  { mg, isCount, ageMs }: Readonly<{ mg: number; isCount: boolean; ageMs: number }>,
): void {
  const { position, at, ...place } = newRow(draft, printer, id);
  const last = ledgerOf(draft, id)?.rows.findLast((row) => !isRunning(row) && row.position <= position);
  if (last?.kind === 'use' && last.report?.isCount === isCount && last.printer === printer) {
    const { report } = last;
    const spanMs = Math.max(report.spanMs, Math.round(position - ageMs - last.position));
    const isLatest = journalOf(draft, printer).rows.every(
      (row) => row.kind === 'use' || row.position <= last.position || row.position > position - ageMs,
    );
    const isPrinting = printUnderWay(draft.get('printers', printer), (one) => draft.get('prints', one));
    const continues =
      isLatest && spanMs - report.spanMs < PAUSE_MS && (isPrinting || mg <= MAX_USUAL_REPORT_MG);
    if (mg < 0 ? report.mg >= -mg : continues)
      return putRow(draft, { ...last, report: { ...report, mg: report.mg + mg, spanMs } });
  }
  if (mg <= 0) return addUse(draft, id, mg);
  const report = { mg, firstMg: mg, spanMs: 0, isCount, isRetired: retired, claims: [] };
  putRow(draft, { ...place, position: position - ageMs, at: at - ageMs, kind: 'use', mg, report });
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

/** Filament that a Spoolman client reports as used. See docs/development/usage.md. */
import { z } from 'zod';
import { printerOfToken } from '../access/actor.ts';
import { accept, ById, command, edit, notFound } from '../handler.ts';
import { addUse } from '../journal/rows.ts';
import { isConnected } from '../machines/connected.ts';
import { addToPrint, attribute, PAUSE_MS, printerOfSpool, retract } from '../prints/attribution.ts';
import { Count, MAX_MG } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import { Id } from '../text.ts';
import { NG_PER_MG } from './schema.ts';

/** How far a report may exceed a spool's total, since makers wind on a little more than the label says. */
const MAX_OVERDRAW = 1.1;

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
    const print = draft.get('prints', held?.print ?? '');
    const printer = named ?? print?.printer ?? printerOfSpool(draft, spool, at);
    const isRunningCount = named !== null || isLength;
    const fullMg = Math.max(spool.totalMg, spool.remainingMg);
    // No printer uses more than a whole spool, or winds any back. A refusal would only make it try again.
    const isTooMuch = printer !== undefined && isRunningCount && fullMg > 0 && mg > MAX_OVERDRAW * fullMg;
    if (isTooMuch || (mg < 0 && isConnected(draft.get('printers', named ?? '')))) return accept(id);

    // Moonraker reports every five seconds, so Activity lists only a report that follows a pause.
    const { lastUsedAt } = spool.spoolman;
    if (print || (lastUsedAt !== null && Math.abs(at - lastUsedAt) < PAUSE_MS)) draft.event = 'unlogged';
    edit(draft, 'spools', id, { spoolman: { ...spool.spoolman, lastUsedAt: at } });
    const usedMg = Math.max(mg, balanceOf(spool) - (spool.spoolman.weightUnknown ? 0 : fullMg));
    addUse(draft, id, usedMg);
    const report = { spool: id, usedMg, deductedMg: usedMg, at: at - (held?.ageMs ?? 0) };
    if (printer !== undefined && usedMg < 0) retract(draft, printer, id, -usedMg, at);
    else if (print !== undefined && usedMg > 0)
      addToPrint(draft, draft.get('prints', print.id) ?? print, report);
    else if (printer !== undefined && usedMg > 0)
      attribute(draft, printer, { ...report, isRunningCount }, named !== null);
    return edit(draft, 'spools', id, { openedAt: spool.openedAt ?? at });
  },
);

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

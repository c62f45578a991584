/** A person's changes to how a print ended and what it used. */
import { z } from 'zod';
import { isFromV1 } from '../access/actor.ts';
import { accept, ById, command, forbidden, isResult, notFound, refuse } from '../handler.ts';
import { hasSkipped } from '../ejection/rules.ts';
import { Tool } from '../jobs/materials.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Print } from '../model.ts';
import { Count, Mg, Seconds } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { withdrawUploads } from './attempts.ts';
import { bookUsage, shareOut } from './booking.ts';
import { BookedFigure, type Figure, MAX_FIGURES } from './usage-schema.ts';
import { changedOutcomes } from './lookup.ts';
import { replaceArchivedParts } from './rejects.ts';
import type { Resolution } from './schema.ts';
import { isBetter, totalMg } from './usage.ts';

const FigureEdit = z.object({
  figure: Count.nullable().optional().meta({
    description:
      "The position of the entry to change in the print's `usage`, from 0, or null to add one. By default, entries are matched in order, within `tool` if that is given.",
  }),
  tool: Tool.optional(),
  spool: Id.nullable().optional().meta({ description: 'Null charges no spool.' }),
  usedMg: Mg.optional().meta({ description: 'If omitted, the figure keeps its amount and its source.' }),
});
type FigureEdit = z.output<typeof FigureEdit>;

export const correctPrint = command(
  {
    permission: 'filament.manage',
    summary:
      'Correct the outcome, grams, spools or duration of a print that has ended, or accept its estimate.',
    sets: ['prints.usage', 'prints.usedMg', 'prints.duration', 'prints.outcome', 'prints.reviewed'],
  },
  ById.extend({
    usage: z
      .array(FigureEdit)
      .max(MAX_FIGURES, `must be at most ${MAX_FIGURES} entries`)
      .optional()
      .meta({ description: "All of the print's usage entries. An entry that is left out is removed." }),
    seen: z.array(BookedFigure).max(MAX_FIGURES).optional().meta({
      description: "The print's `usage` as the person saw it. The correction is refused if that has changed.",
    }),
    durationSeconds: Seconds.optional(),
    outcome: z.enum(['done', 'failed', 'cancelled']).optional().meta({
      description:
        "The job, order and stock are updated to match, but the plate's state is not. `done` deducts the whole file's filament, unless the amount was measured or entered.",
    }),
    reviewed: z.boolean().optional().meta({ description: 'True accepts whatever is still uncertain.' }),
  }),
  (draft, { id, usage, seen, durationSeconds: seconds, ...body }, meta) => {
    if (isFromV1(meta)) return forbidden('filament.manage');
    const print = draft.getLiveOrArchived('prints', id);
    if (print === undefined) return notFound('prints', id);
    if (print.outcome === 'running') return refuse({ code: 'notEnded', params: { print: id } });
    if (seen !== undefined && !isSameValue(seen, print.usage))
      return refuse({ code: 'changedSince', params: { kind: 'print', id } });
    const { outcome, reviewed = print.reviewed } = body;
    const figures = usage === undefined ? print.usage : editFigures(draft, print, usage);
    if (isResult(figures)) return figures;
    const isNewOutcome = outcome !== undefined && outcome !== print.outcome;
    const next: Print = {
      ...(isNewOutcome ? withOutcome(print, outcome) : print),
      duration: seconds === undefined ? print.duration : { seconds, source: 'entered' },
      reviewed,
    };
    const isWhole = isNewOutcome && outcome === 'done' && !hasSkipped(print);
    return rebook(draft, print, next, isWhole ? wholeFigures(print, figures) : figures, meta) ?? accept(id);
  },
);

/** Sets a corrected outcome. This also answers why the print stopped, so that Today does not ask again. */
function withOutcome(print: Print, outcome: 'done' | Resolution['outcome']): Print {
  if (outcome === 'done') return { ...print, outcome, rejects: [], failureReason: '', resolution: null };
  const isAsked = print.attempt !== null || print.outside !== null;
  const resolution = isAsked ? { reason: '', retry: true, ...print.resolution, outcome } : null;
  return { ...print, outcome, rejects: [], resolution };
}

/** Raises each tool's figures to its weight in the whole file. Those that were measured or entered stay. */
function wholeFigures({ materials }: Print, figures: readonly Figure[]): readonly Figure[] {
  let whole = figures;
  for (const { tool, slot, spool, weightMg } of materials) {
    const ofTool = (figure: Figure) => figure.tool === tool;
    const mayRaise = (figure: Figure) => ofTool(figure) && isBetter('measured', figure.source);
    const missingMg = weightMg - totalMg(whole.filter(ofTool));
    if (missingMg <= 0) continue;
    whole = whole.some(ofTool)
      ? shareOut(whole, mayRaise, totalMg(whole.filter(mayRaise)) + missingMg, 'computed')
      : [...whole, { tool, slot, spool: spool || null, usedMg: weightMg, source: 'computed' }];
  }
  return whole;
}

/** Stores a correction or its undo. Returns a refusal or null. */
export function rebook(
  draft: Draft,
  print: Print,
  next: Print,
  figures: readonly Figure[],
  meta: Meta,
): CommandResult | null {
  const archived = draft.get('jobs', print.job) ? undefined : draft.getArchived('jobs', print.job);
  const lostParts = goodPartsOn(print) - goodPartsOn(bookUsage(draft, print, next, figures));
  const result = archived && replaceArchivedParts(draft, archived, lostParts, meta);
  return result?.ok === false ? result : null;
}

/**
 * Calls off a reprint that is still being uploaded, if the print that it replaces has turned out to be good.
 * Call this after each command has been logged, so that undoing the correction only queues the copy again.
 */
export function withdrawSpareUploads(draft: Draft): void {
  for (const { before, print } of changedOutcomes(draft)) {
    if (before.outcome === 'running' || print.outcome !== 'done') continue;
    const job = draft.get('jobs', print.job);
    // A job for an order or for stock is left to `settle`, since another order may need the parts of its plate.
    if (job?.parts && !isOwned(job)) withdrawUploads(draft, [job], job.parts - job.goodParts);
  }
}

const NOTHING: Figure = { tool: 0, slot: null, spool: null, usedMg: 0, source: 'entered' };

/**
 * Whether a figure only marks that a person removed its tool's figures. The marker keeps the printer's report
 * from bringing them back.
 */
export const isRemoved = ({ spool, usedMg, source }: Figure): boolean =>
  spool === null && usedMg === 0 && source === 'entered';

function editFigures(draft: Draft, print: Print, edits: readonly FigureEdit[]): Figure[] | CommandResult {
  const figures: Figure[] = [];
  for (const [position, edit] of edits.entries()) {
    const old = editedFigure(print, edit, edits.slice(0, position));
    if (old === undefined && (edit.usedMg === undefined || typeof edit.figure === 'number'))
      return refuse({ code: 'noSuchFigure', params: { print: print.id } });
    const base = old ?? { ...NOTHING, tool: figures.at(-1)?.tool ?? 0 };
    const { tool = base.tool, spool = base.spool, usedMg } = edit;
    if (spool !== null && draft.get('spools', spool) === undefined) return notFound('spools', spool);
    figures.push({
      ...base,
      tool,
      spool,
      ...(spool !== base.spool && { spoolChosen: true }),
      ...(usedMg !== undefined && { usedMg, source: 'entered' }),
    });
  }
  for (const { tool } of print.usage.length > 0 ? print.usage : [NOTHING])
    if (!figures.some((figure) => figure.tool === tool)) figures.push({ ...NOTHING, tool });
  return figures;
}

function editedFigure({ usage }: Print, { figure, tool }: FigureEdit, earlier: readonly FigureEdit[]) {
  if (figure !== undefined) return figure === null ? undefined : usage[figure];
  if (tool === undefined) return usage[earlier.length];
  return usage.filter((candidate) => candidate.tool === tool)[
    earlier.filter((candidate) => candidate.tool === tool).length
  ];
}

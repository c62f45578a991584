/** A person's changes to what an ended print used. */
import { z } from 'zod';
import { isFromV1 } from '../access/actor.ts';
import { accept, ById, command, forbidden, isResult, notFound, refuse } from '../handler.ts';
import { Tool } from '../jobs/materials.ts';
import type { Print } from '../model.ts';
import { Count, Mg, Seconds } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { checkCopy } from './assignment.ts';
import { book } from './booking.ts';
import { BookedFigure, type Figure, MAX_FIGURES } from './usage-schema.ts';
import { findPrint } from './lookup.ts';

const FigureEdit = z.object({
  figure: Count.nullable().optional().meta({
    description:
      "The position in the print's `usage` of the figure to change, from 0, or null to add one. By default, they are taken in order, for each `tool` if that is given.",
  }),
  tool: Tool.optional(),
  spool: Id.nullable().optional().meta({ description: 'Null charges no spool.' }),
  usedMg: Mg.optional().meta({ description: 'If omitted, the figure keeps its amount and its source.' }),
});
type FigureEdit = z.output<typeof FigureEdit>;

export const correctPrint = command(
  {
    permission: 'filament.manage',
    summary: 'Correct the grams, spools or duration of a print that has ended, or accept its estimate.',
    sets: ['prints.usage', 'prints.usedMg', 'prints.duration', 'prints.outcome', 'prints.reviewed'],
  },
  ById.extend({
    usage: z
      .array(FigureEdit)
      .max(MAX_FIGURES, `must be at most ${MAX_FIGURES}`)
      .optional()
      .meta({ description: 'All its figures. One that is left out is removed.' }),
    seen: z.array(BookedFigure).max(MAX_FIGURES).optional().meta({
      description: "The print's `usage` as the person saw it. The correction is refused if that has changed.",
    }),
    durationSeconds: Seconds.optional(),
    outcome: z
      .enum(['done', 'failed', 'cancelled'])
      .optional()
      .meta({ description: 'Only for a print that was started outside PrintRaft.' }),
    reviewed: z.boolean().optional().meta({ description: 'True accepts whatever is still uncertain.' }),
  }),
  (draft, { id, usage, seen, durationSeconds: seconds, ...body }, meta) => {
    if (isFromV1(meta)) return forbidden('filament.manage');
    const print = findPrint(draft, id);
    if (print === undefined) return notFound('prints', id);
    if (print.outcome === 'running') return refuse({ code: 'notEnded', params: { print: id } });
    if (seen !== undefined && !isSameValue(seen, print.usage))
      return refuse({ code: 'changedSince', params: { kind: 'print', id } });
    const { outcome = print.outcome, reviewed = print.reviewed } = body;
    const isNewOutcome = outcome !== print.outcome;
    if (isNewOutcome && print.outside === null) return refuse({ code: 'notOutside', params: { print: id } });
    const figures = usage === undefined ? print.usage : editFigures(draft, print, usage);
    if (isResult(figures)) return figures;
    const next: Print = {
      ...print,
      ...(isNewOutcome && { outcome, failureReason: '', rejects: [] }),
      duration: seconds === undefined ? print.duration : { seconds, source: 'entered' },
      reviewed,
    };
    const refusal = checkCopy(draft, print, next);
    if (refusal !== null) return refusal;
    book(draft, print, next, figures);
    return accept(id);
  },
);

const NOTHING: Figure = { tool: 0, slot: null, spool: null, usedMg: 0, source: 'entered' };

/** Whether a figure only records that a person removed its tool's, so that the printer cannot bring them back. */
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
    if (!figures.some((one) => one.tool === tool)) figures.push({ ...NOTHING, tool });
  return figures;
}

function editedFigure({ usage }: Print, { figure, tool }: FigureEdit, earlier: readonly FigureEdit[]) {
  if (figure !== undefined) return figure === null ? undefined : usage[figure];
  if (tool === undefined) return usage[earlier.length];
  return usage.filter((one) => one.tool === tool)[earlier.filter((one) => one.tool === tool).length];
}

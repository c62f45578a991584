/**
 * Takes back what somebody did: every record that it changed has to be as it left it. An edit, a move or a weighing goes
 * back by the rule that a user would meet who changed it by hand; what was said of prints: `rewind.ts`.
 */
import type { z } from 'zod';
import { type ActivityChange, field, leftAs, same } from './activity.ts';
import type { Answer, Meta } from './answers.ts';
import type { Draft } from './draft.ts';
import { ENTITIES } from './entities.ts';
import { editFilament } from './filaments.ts';
import { editJob } from './jobs.ts';
import type { Activity, Job, Print, Printer } from './model.ts';
import { plannedNow, rebook, weighedMg } from './weighed.ts';
import { editPrinter } from './printers.ts';
import { isOfAnEnd, isOfPrints, rewind } from './rewind.ts';
import { accept, ById, command, type CommandDefinition, edit, refuse } from './rule.ts';
import { editSpool, moveSpool, setWeight, weighSpool } from './spools.ts';
import type { Id } from './text.ts';

/** The commands that can be undone. */
const UNDOABLE: ReadonlySet<string> = new Set([
  'filament.edit',
  'spool.edit',
  'spool.weigh',
  'spool.move',
  'printer.edit',
  'printer.maintain',
  'job.edit',
  'job.move',
  'job.hold',
  'activity.undo',
  'printer.clear',
  'job.start',
  'job.changeSpool',
  'job.finish',
  'job.fail',
  'job.cancel',
]);

/** Whether such an activity can be taken back at all. */
export const isUndoable = (action: string) => UNDOABLE.has(action);

type Filed = (activity: Id) => Activity | undefined;

/** What was done at first, where an activity took back another one, which may have taken back another one. */
function firstDone(activity: Activity, filed: Filed): string {
  let first = activity;
  while (first.undoes !== null) {
    const undone = filed(first.undoes);
    if (undone === undefined) break;
    first = undone;
  }
  return first.action;
}

export const undoActivity = command(ById, (draft, { id }, meta) => {
  const filed: Filed = (one) => draft.filed('activity', one);
  const activity = filed(id);
  if (activity === undefined) return refuse({ code: 'notFound', params: { kind: 'activity', id } });
  const done = firstDone(activity, filed);
  if (!isUndoable(done)) return refuse({ code: 'notUndoable', params: { activity: id } });
  if (isOfPrints(done)) return rewind(draft, activity, meta) ?? accept(id);
  // An edit of the copies may have ended a job.
  if (isOfAnEnd(activity)) return rewindEdit(draft, activity, meta) ?? accept(id);
  return takeBackAll(draft, activity, meta) ?? accept(id);
});

/** `rewind` moves copies by their difference, so the same edit must not be undone twice. */
function rewindEdit(draft: Draft, activity: Activity, meta: Meta): Answer | null {
  const edited = activity.changes.find(({ table, after }) => table === 'jobs' && after?.copies !== undefined);
  const job = edited && draft.get('jobs', edited.id);
  if (job !== undefined && job.copies !== edited?.after?.copies)
    return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  return rewind(draft, activity, meta);
}

/** Null: all of it went back. */
function takeBackAll(draft: Draft, { id, changes }: Activity, meta: Meta): Answer | null {
  // What a scale told of a print may be another spool's by now, or was said to be less.
  const [spool, print] = (['spools', 'prints'] as const).map((of) =>
    changes.find(({ table }) => table === of),
  );
  const running = print && draft.get('prints', print.id);
  if (spool && running && (running.spool !== spool.id || weighedMg(running) < bookedBy(print)))
    return refuse({ code: 'changedSince', params: { kind: 'print', id: running.id } });
  for (const change of changes) {
    const refusal = takeBack(draft, id, change, meta);
    if (refusal !== null) return refusal;
  }
  return null;
}

/** What a weighing booked on a print. */
const bookedBy = ({ before, after }: ActivityChange) =>
  Number(after?.usedMg ?? 0) - Number(before?.usedMg ?? 0);

function takeBack(draft: Draft, activity: Id, change: ActivityChange, meta: Meta): Answer | null {
  const { table, id, before, after } = change;
  if (before === null || after === null) return null;
  const now = draft.get(table, id) ?? (table === 'jobs' ? draft.filed(table, id) : undefined);
  if (now === undefined || leftAs(change).some(([name, value]) => !same(field(now, name), value)))
    return refuse({ code: 'changedSince', params: { kind: ENTITIES[table].kind, id } });
  const answer = inverse(draft, activity, change, before, meta);
  return answer.ok ? null : answer;
}

type Fields = Readonly<Record<string, unknown>>;

function inverse(
  draft: Draft,
  activity: Id,
  { table, id }: ActivityChange,
  before: Fields,
  meta: Meta,
): Answer {
  /** Goes by the rule of a command, with the fields among `before` that it takes. */
  const byHand = <S extends z.ZodObject>({ schema, handle }: CommandDefinition<S>): Answer => {
    const body = schema.safeParse({ ...before, id }).data;
    return body === undefined
      ? refuse({ code: 'notUndoable', params: { activity } })
      : handle(draft, body, meta);
  };
  switch (table) {
    case 'filaments':
      return byHand(editFilament);
    case 'printers': {
      const { state } = before as Partial<Printer>;
      // It was cleared since, with a start.
      if (state === 'plate' && draft.get('printers', id)?.print !== null)
        return refuse({ code: 'printing', params: { kind: 'printer', id } });
      if (state !== undefined) return edit(draft, 'printers', id, { state });
      return byHand(editPrinter);
    }
    case 'spools':
      if ('remainingMg' in before) return byHand(command(weighSpool.schema, setWeight));
      if ('slot' in before || 'location' in before || 'printer' in before) {
        const spool = draft.get('spools', id);
        const { printer = null, slot = null, location = '' } = { ...spool, ...before };
        return moveSpool.handle(draft, { id, printer, slot, location }, meta);
      }
      return byHand(editSpool);
    case 'jobs': {
      const { held, rank, orderDueAt, priority } = before as Partial<Job>;
      // A due date takes the job's place along, which had been changed by itself.
      const place = draft.get('jobs', id)?.orderDueAt;
      const answer = byHand(editJob);
      const now = draft.get('jobs', id);
      if (!answer.ok || now === undefined) return answer;
      const places = held !== undefined || rank !== undefined || orderDueAt !== undefined;
      if (now.completedAt !== null && places) return refuse({ code: 'over', params: { job: id } });
      return edit(draft, 'jobs', id, {
        ...{ held, rank, priority },
        orderDueAt: orderDueAt === undefined ? place : orderDueAt,
      });
    }
    case 'prints': {
      // A weighing while it ran; what it took since is known otherwise.
      const print = draft.get('prints', id);
      if (print?.outcome !== 'running')
        return refuse({ code: 'changedSince', params: { kind: 'print', id } });
      const { usedMg = print.usedMg } = before as Partial<Print>;
      // It may be planned with less by now.
      if (usedMg - print.usedMg > plannedNow(draft, print))
        return refuse({ code: 'changedSince', params: { kind: 'print', id } });
      rebook(draft, print, usedMg);
      return accept(id);
    }
  }
}

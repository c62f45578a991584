/**
 * The one function that decides what a command does. Depends on nothing but its arguments, so every
 * workstation that applies the same log comes to the same records.
 */
import type { Answer, Meta, UndoConflict } from './answers.ts';
import { type Batch, type Command, COMMANDS, type SingleCommand } from './commands.ts';
import { Draft } from './draft.ts';
import { fileActivity, fileFinishedJobs } from './filing.ts';
import { Layer } from './layer.ts';
import type { Change, Filing, State } from './model.ts';
import { type CommandDefinition, refuse } from './rule.ts';
import { drain } from './steps.ts';
import type { Id } from './text.ts';
import { MAX_UNDO_RECORDS } from './undo.ts';

/** What a command did: whole new entities, and records for the archives. A refusal changes nothing. */
export type Applied = Readonly<{ answer: Answer; changes: readonly Change[]; filings: readonly Filing[] }>;

/** Carries out a checked command on a shop, by the rules of `meta.version`. `state` is not touched. */
export function apply(state: State, command: Command, meta: Meta): Applied {
  if (command.type === 'batch') return drain(applyBatch(state, command, meta));
  if (command.type === 'activity.undo' && Array.isArray(command.id)) return undoEach(state, command.id, meta);
  const draft = new Draft(state);
  return amount(draft, doOne(draft, command, meta));
}

/** `apply` for a batch, in steps, one a command: `state` has to stay as it is until the last. */
export function* applyBatch(state: State, batch: Batch, meta: Meta): Generator<undefined, Applied> {
  const draft = new Draft(state);
  return amount(draft, yield* doAll(draft, batch, meta));
}

/** Applies an undo list. Each activity gets its own draft, so a refused one leaves nothing behind and the rest go ahead. */
function undoEach(state: State, activities: readonly Id[], meta: Meta): Applied {
  const overlay = new Layer(state);
  const changes = new Map<string, Change>();
  const filings: Filing[] = [];
  const ids: Id[] = [];
  const conflicts: UndoConflict[] = [];
  let records = 0;
  for (const id of activities) {
    if (records >= MAX_UNDO_RECORDS) break;
    records += overlay.archive.activity.get(id)?.changes.length ?? 0;
    const step = apply(overlay, { type: 'activity.undo', id }, meta);
    if (step.answer.ok) ids.push(id);
    else conflicts.push({ activity: id, refusal: step.answer.refusal });
    overlay.commit(step.changes, step.filings);
    for (const change of step.changes) changes.set(`${change.table}/${change.id}`, change);
    filings.push(...step.filings);
  }
  // A row that one step added and a later one removed never existed in `state`.
  const net = [...changes.values()].filter(
    ({ table, id, entity }) => entity !== null || state[table].has(id),
  );
  return { answer: { ok: true, id: activities[0] ?? '', ids, conflicts }, changes: net, filings };
}

/** What a draft comes to, now that it is known how it was answered. */
function amount(draft: Draft, answer: Answer): Applied {
  if (!answer.ok) return { answer, changes: [], filings: [] };
  fileFinishedJobs(draft);
  return { answer, changes: draft.changes(), filings: draft.filings() };
}

function doOne(draft: Draft, command: SingleCommand, meta: Meta): Answer {
  draft.mark();
  const answer = decide(draft, command, meta);
  if (answer.ok) fileActivity(draft, command, meta);
  return answer;
}

/** Up to the first that is refused: then nothing of it is done. */
function* doAll(draft: Draft, { commands }: Batch, meta: Meta): Generator<undefined, Answer> {
  const ids: Id[] = [];
  const begin = draft.filedSoFar('activity');
  for (const [position, command] of commands.entries()) {
    const answer = doOne(draft, command, { position, ...meta });
    if (!answer.ok) return refuse({ code: 'inBatch', params: { at: position, refusal: answer.refusal } });
    ids.push(answer.id);
    yield;
  }
  return { ok: true, id: ids[0] ?? '', ids, filed: [begin, draft.filedSoFar('activity')] };
}

function decide(draft: Draft, { type, ...body }: SingleCommand, meta: Meta): Answer {
  // The table pairs each type with the rule for its own body; the compiler cannot see that across a union.
  return (COMMANDS[type] as unknown as CommandDefinition).handle(draft, body, meta);
}

/**
 * The one function that decides what a command does. Depends on nothing but its arguments, so every
 * workstation that applies the same log comes to the same records.
 */
import type { Answer, Meta } from './answers.ts';
import { type Batch, type Command, COMMANDS, type SingleCommand } from './commands.ts';
import { Draft } from './draft.ts';
import { fileActivity, fileFinishedJobs } from './filing.ts';
import type { Change, Filing, State } from './model.ts';
import { type CommandDefinition, refuse } from './rule.ts';
import { drain } from './steps.ts';
import type { Id } from './text.ts';

/** What a command did: whole new entities, and records for the archives. A refusal changes nothing. */
export type Applied = Readonly<{ answer: Answer; changes: readonly Change[]; filings: readonly Filing[] }>;

/** Carries out a checked command on a shop, by the rules of `meta.version`. `state` is not touched. */
export function apply(state: State, command: Command, meta: Meta): Applied {
  if (command.type === 'batch') return drain(applyBatch(state, command, meta));
  const draft = new Draft(state);
  return amount(draft, doOne(draft, command, meta));
}

/** `apply` for a batch, in steps, one a command: `state` has to stay as it is until the last. */
export function* applyBatch(state: State, batch: Batch, meta: Meta): Generator<undefined, Applied> {
  const draft = new Draft(state);
  return amount(draft, yield* doAll(draft, batch, meta));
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

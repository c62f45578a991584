/** The import dialog's state machine, as pure functions. */
import { FILE_KINDS, type FileKind, type Planned } from '../../shared/contract/files.ts';
import type { Words } from '../../shared/words/words.ts';
import type { CommandInput } from '../../shared/domain/commands.ts';
import type { Outcome } from '../store/commander.ts';
import type { Draft } from '../store/desk.ts';
import type { DraftValues } from '../store/draft-shelf.ts';
import type { Looked } from '../store/files.ts';
import { notLookedWords } from '../view/file-words.ts';
import { doneWords, notBroughtIn } from '../view/import-words.ts';

export type Chosen = Readonly<{
  name: string;
  /** Null if it was selected in an earlier window and has not been restored from storage. */
  file: File | null;
  /** The kind to import it as. Null means auto-detect. */
  kind: FileKind | null;
  /** Restored from an earlier window, so the content may be out of date. */
  kept?: true;
}>;

export type Step =
  | Readonly<{ step: 'choose'; said: string | null; chosen: Chosen | null }>
  | Readonly<{ step: 'looking'; chosen: Chosen }>
  | Readonly<{ step: 'looked'; chosen: Chosen; planned: Planned; said: string | null }>
  | Readonly<{ step: 'sending'; chosen: Chosen; planned: Planned | null }>
  /** The outcome is unknown. Retrying with the same key resolves it. */
  | Readonly<{ step: 'doubt'; chosen: Chosen; words: string }>
  /** `partly`: some records were skipped. */
  | Readonly<{ step: 'done'; chosen: Chosen; words: string; partly?: true }>;

export const CHOOSE: Step = { step: 'choose', said: null, chosen: null };

/** The draft values for a selected file. Its content is stored separately. */
export const draftOf = ({ name, kind }: Chosen): DraftValues => ({ name, ...(kind !== null && { kind }) });

/** Returns the step to resume at after a reload. */
export function afterLoad(words: Words, draft: Draft | null): Step {
  const name = draft?.values['name'];
  if (name === undefined) return CHOOSE;
  const kind = FILE_KINDS.find((each) => each === draft?.values['kind']) ?? null;
  const chosen = { name, file: null, kind };
  return draft?.doubt ? afterSend(words, chosen, null, { kind: 'unknown' }) : { step: 'looking', chosen };
}

/**
 * Returns the step for a file that could not be restored.
 * @param message warning to show if an earlier import is unconfirmed
 */
export function afterLoss(words: Words, { name }: Chosen, said: string | null): Step {
  return { step: 'choose', said: said ?? words.t('imports.chooseAgain', { file: name }), chosen: null };
}

/** Wraps the plan in one atomic batch. */
export function commandOf({ commands }: Planned): CommandInput {
  return { type: 'batch', commands };
}

/** @param message the reason for previewing the file again, if any */
export function afterLook(words: Words, chosen: Chosen, looked: Looked, said: string | null = null): Step {
  return looked.ok
    ? { step: 'looked', chosen, planned: looked.planned, said }
    : { step: 'choose', said: notLookedWords(words, looked.why), chosen };
}

/** @param planned the submitted plan, or null after a reload */
export function afterSend(words: Words, chosen: Chosen, planned: Planned | null, outcome: Outcome): Step {
  switch (outcome.kind) {
    case 'accepted':
      return {
        step: 'done',
        chosen,
        words: planned === null ? words.t('imports.did.all') : doneWords(words, planned),
        ...(planned?.leftOut !== undefined && { partly: true as const }),
      };
    case 'unknown':
      return { step: 'doubt', chosen, words: words.t('imports.unknown') };
    default: {
      const said = notBroughtIn(words, outcome);
      return planned === null ? { step: 'choose', said, chosen } : { step: 'looked', chosen, planned, said };
    }
  }
}

/**
 * Whether more of the file may remain to be imported.
 * @param planned the submitted plan, if known
 */
export const goesOn = ({ kind }: Chosen, planned: Planned | null): boolean =>
  planned === null ? kind === 'everything' : planned.left !== undefined;

/** Whether the step has a plan that can be submitted. */
export function isReady(step: Step): step is Extract<Step, { step: 'looked' }> {
  return step.step === 'looked' && step.planned.commands.length > 0;
}

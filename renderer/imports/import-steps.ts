/** How bringing a file in goes on: what is shown now, and what comes of what happens. Pure. */
import { FILE_KINDS, type FileKind, type Planned } from '../../shared/contract/files.ts';
import type { Words } from '../../shared/words/words.ts';
import type { CommandInput } from '../../shared/domain/commands.ts';
import type { Outcome } from '../store/commander.ts';
import type { Draft } from '../store/desk.ts';
import type { DraftValues } from '../store/draft-shelf.ts';
import type { Looked } from '../store/files.ts';
import { notLookedWords } from '../view/file-words.ts';
import { doneWords, notBroughtIn } from '../view/import-words.ts';

/** A file that was chosen. */
export type Chosen = Readonly<{
  name: string;
  /** Null: it was chosen in a window that is gone, and is fetched from there, or lost. */
  file: File | null;
  /** As what it is to be taken; null: as what it is recognised as. */
  kind: FileKind | null;
  /** It was chosen in a window that is gone: what is in it is as it was then. */
  kept?: true;
}>;

export type Step =
  | Readonly<{ step: 'choose'; said: string | null; chosen: Chosen | null }>
  | Readonly<{ step: 'looking'; chosen: Chosen }>
  | Readonly<{ step: 'looked'; chosen: Chosen; planned: Planned; said: string | null }>
  | Readonly<{ step: 'sending'; chosen: Chosen; planned: Planned | null }>
  /** It may have been done: the same key for the same commands tells. */
  | Readonly<{ step: 'doubt'; chosen: Chosen; words: string }>
  /** `partly`: records of it were left out. */
  | Readonly<{ step: 'done'; chosen: Chosen; words: string; partly?: true }>;

export const CHOOSE: Step = { step: 'choose', said: null, chosen: null };

/** What is kept of it as a draft; the file itself is kept beside that (`store/kept-file.ts`). */
export const draftOf = ({ name, kind }: Chosen): DraftValues => ({ name, ...(kind !== null && { kind }) });

/** Where it goes on in a page that was loaded anew: what was chosen once is fetched again. */
export function afterLoad(words: Words, draft: Draft | null): Step {
  const name = draft?.values['name'];
  if (name === undefined) return CHOOSE;
  const kind = FILE_KINDS.find((each) => each === draft?.values['kind']) ?? null;
  const chosen = { name, file: null, kind };
  return draft?.doubt ? afterSend(words, chosen, null, { kind: 'unknown' }) : { step: 'looking', chosen };
}

/** The file is gone with the window that had it. @param said what became of it, if that is not known */
export function afterLoss(words: Words, { name }: Chosen, said: string | null): Step {
  return { step: 'choose', said: said ?? words.t('imports.chooseAgain', { file: name }), chosen: null };
}

/** The one command that does all of it, or nothing. */
export function commandOf({ commands }: Planned): CommandInput {
  return { type: 'batch', commands };
}

/** @param said why it is looked at again, if it is */
export function afterLook(words: Words, chosen: Chosen, looked: Looked, said: string | null = null): Step {
  return looked.ok
    ? { step: 'looked', chosen, planned: looked.planned, said }
    : { step: 'choose', said: notLookedWords(words, looked.why), chosen };
}

/** @param planned what was sent, unless the page was loaded anew since */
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

/** Whether the file is to be looked at again once this is in. @param planned what was sent, where that is known */
export const goesOn = ({ kind }: Chosen, planned: Planned | null): boolean =>
  planned === null ? kind === 'everything' : planned.left !== undefined;

/** Whether it can be sent as it is. */
export function isReady(step: Step): step is Extract<Step, { step: 'looked' }> {
  return step.step === 'looked' && step.planned.commands.length > 0;
}

/** What is in the way of a workstation, in its user's language, and what its user can do about it. */
import { causeSaid, causeWords, type TroubleCode } from '../../shared/contract/troubles.ts';
import type { Words } from '../../shared/words/words.ts';

export type InTheWay = Readonly<{
  sentence: string;
  /** What helps, before trying again; empty where nobody knows. */
  help: string;
  /** It cannot be the workstation that it was, and can become a new one. */
  mayStartOver?: true;
}>;

type HelpKey = 'fullHelp' | 'notWritableHelp' | 'lockedHelp' | 'newerHelp' | 'startOverHelp';

const HELPS: Readonly<Partial<Record<TroubleCode, HelpKey>>> = {
  full: 'fullHelp',
  notWritable: 'notWritableHelp',
  locked: 'lockedHelp',
  newerEntry: 'newerHelp',
  newerRecords: 'newerHelp',
  newerFile: 'newerHelp',
  newerOwnFile: 'newerHelp',
  voteLost: 'startOverHelp',
  recordsGone: 'startOverHelp',
  identityGone: 'startOverHelp',
  identityOfAnother: 'startOverHelp',
};

/** @param cause whatever a start was ended by */
export function inTheWay(words: Words, cause: unknown): InTheWay {
  const code = causeSaid(cause).why?.code;
  const help = code && HELPS[code];
  const told = { sentence: causeWords(words, cause), help: help ? words.t(`desktop.trouble.${help}`) : '' };
  return help === 'startOverHelp' ? { ...told, mayStartOver: true } : told;
}

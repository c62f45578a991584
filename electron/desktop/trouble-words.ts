/** Translates a startup error into a message and a suggested fix. */
import { causeSaid, causeWords, type TroubleCode } from '../../shared/contract/troubles.ts';
import type { Words } from '../../shared/words/words.ts';

export type InTheWay = Readonly<{
  sentence: string;
  /** What to do before retrying; empty if unknown. */
  help: string;
  /** The workstation cannot keep its identity but can start over as a new one. */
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

/** @param cause the error that stopped the workstation */
export function inTheWay(words: Words, cause: unknown): InTheWay {
  const code = causeSaid(cause).why?.code;
  const help = code && HELPS[code];
  const told = { sentence: causeWords(words, cause), help: help ? words.t(`desktop.trouble.${help}`) : '' };
  return help === 'startOverHelp' ? { ...told, mayStartOver: true } : told;
}

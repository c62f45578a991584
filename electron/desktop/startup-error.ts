/** Translates a startup error into a message and a suggested fix. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { thrownToReport, formatThrown, type SystemErrorCode } from '#shared/contract/system-errors.ts';
import type { Translator } from '#shared/i18n/translator.ts';

export type ErrorDescription = Readonly<{
  message: string;
  /** What to do before retrying; empty if unknown. */
  help: string;
  /** The workstation cannot keep its identity but can start over as a new one. */
  canStartOver?: true;
  /** The start has not failed, and continues by itself once the cause is gone. */
  isWaiting?: true;
}>;

type HelpKey = 'diskFullHelp' | 'notWritableHelp' | 'folderLockedHelp' | 'newerHelp' | 'startOverHelp';

const HELP_KEYS: Readonly<Partial<Record<SystemErrorCode, HelpKey>>> = {
  diskFull: 'diskFullHelp',
  notWritable: 'notWritableHelp',
  folderLocked: 'folderLockedHelp',
  newerEntry: 'newerHelp',
  newerRecords: 'newerHelp',
  newerFile: 'newerHelp',
  newerOwnFile: 'newerHelp',
  voteLost: 'startOverHelp',
  recordsMissing: 'startOverHelp',
  identityMissing: 'startOverHelp',
  identityMismatch: 'startOverHelp',
};

/** @param cause the system's error for a file that another program has open */
export const describeLockedFile = ({ t }: Translator, cause: unknown): ErrorDescription => ({
  message: t('desktop.error.locked', { file: (cause as NodeJS.ErrnoException).path ?? errorMessage(cause) }),
  help: t('desktop.error.lockedHelp'),
  isWaiting: true,
});

/** @param cause the error that stopped the workstation */
export function describeStartupError(translator: Translator, cause: unknown): ErrorDescription {
  const code = thrownToReport(cause).reason?.code;
  const help = code && HELP_KEYS[code];
  const description = {
    message: formatThrown(translator, cause),
    help: help ? translator.t(`desktop.error.${help}`) : '',
  };
  return help === 'startOverHelp' ? { ...description, canStartOver: true } : description;
}

/** Translates a startup error into a message and a suggested fix. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { upgradeProgress, type UpgradeStep } from '#shared/contract/format.ts';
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
  /** Replaces the page's heading. */
  title?: string;
  progress?: Readonly<{ step: number; steps: number }>;
}>;

type HelpKey = 'diskFullHelp' | 'notWritableHelp' | 'folderLockedHelp' | 'newerHelp' | 'startOverHelp';

const HELP_KEYS: Readonly<Partial<Record<SystemErrorCode, HelpKey>>> = {
  diskFull: 'diskFullHelp',
  notWritable: 'notWritableHelp',
  folderLocked: 'folderLockedHelp',
  newerEntry: 'newerHelp',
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

export function describeUpgrade({ t }: Translator, step: UpgradeStep): ErrorDescription {
  const progress = upgradeProgress(step);
  return {
    title: t('desktop.upgrade.title'),
    message: t(`desktop.upgrade.${step}`, progress),
    help: t('desktop.upgrade.help'),
    isWaiting: true,
    progress,
  };
}

/** @param cause the error that stopped the workstation */
export function describeStartupError(translator: Translator, cause: unknown): ErrorDescription {
  const { reason } = thrownToReport(cause);
  // What helps with a failed update of the data depends on why it failed.
  const inner = reason?.code.startsWith('upgrade') ? reason.params['detail'] : undefined;
  const code = typeof inner === 'object' ? inner.code : reason?.code;
  const help = code && HELP_KEYS[code];
  const description = {
    message: formatThrown(translator, cause),
    help: help ? translator.t(`desktop.error.${help}`) : '',
  };
  return help === 'startOverHelp' ? { ...description, canStartOver: true } : description;
}

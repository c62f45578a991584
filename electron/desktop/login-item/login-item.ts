/** Start at login. The state is always read from the OS, because it can be changed outside the app. */
import type { StartAtLogin } from '#shared/contract/desktop.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** A platform's start-at-login mechanism. */
export type LoginItem = Readonly<{
  getStatus: (translator: Translator) => Promise<StartAtLogin>;
  /** Rejects with the OS error. */
  set: (on: boolean) => Promise<void>;
}>;

/** Starts the app in the tray. */
export const HIDDEN_FLAG = '--hidden';

/** Used when running from source, where there is no executable to register. */
export const unavailableLoginItem: LoginItem = {
  getStatus: ({ t }) => Promise.resolve({ on: false, fixed: true, message: t('settings.login.sources') }),
  set: () => Promise.reject(new Error('Start at login is unavailable when running from source.')),
};

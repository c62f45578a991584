/** Handles renderer requests for desktop settings, start at login, logs and diagnostics. */
import type { DesktopParams, DesktopTold } from '../../shared/contract/desktop.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Logger } from '../logging/logger.ts';
import type { Login } from './login/login.ts';
import type { Settings } from './settings/settings.ts';
import { fileTrouble } from '../file-trouble.ts';

export type OwnDeskOptions = Readonly<{
  settings: Settings;
  words: () => Words;
  login: Login;
  /** The system's BCP 47 tags, most preferred first. */
  languages: () => readonly string[];
  about: DesktopTold['about'];
  /** Copies the diagnostics report to the clipboard. */
  copyDiagnosis: () => Promise<void>;
  /** Opens the log folder. */
  openLogs: () => Promise<void>;
  log: Logger;
  /** Monotonic time in ms. */
  now?: () => number;
}>;

/** Above normal use, but low enough that the user can still reach the menu during abuse. */
const PER_MINUTE = 30;
const MINUTE_MS = 60_000;

type Deed = 'kept' | 'login' | 'copy' | 'open';

/** An error whose message comes from the OS and is shown verbatim. */
export class SystemSaid extends Error {
  override readonly name = 'OsError';
}

/** @returns a request handler that never rejects */
export function createOwnDesk(options: OwnDeskOptions): (asked: DesktopParams) => Promise<DesktopTold> {
  const { settings, words, login, languages, about, log, now = () => performance.now() } = options;
  let done: number[] = [];
  const deeds = (asked: DesktopParams): readonly [Deed, () => Promise<void>] | null => {
    switch (asked.ask) {
      case 'look':
        return null;
      case 'change':
        return ['kept', () => settings.change(asked.change)];
      case 'startAtLogin':
        return ['login', () => login.set(asked.on)];
      case 'copyDiagnosis':
        return ['copy', options.copyDiagnosis];
      case 'openLogs':
        return ['open', options.openLogs];
    }
  };
  const attempt = async (asked: DesktopParams): Promise<string | null> => {
    const deed = deeds(asked);
    if (deed === null) return null;
    const [what, work] = deed;
    // A compromised renderer could otherwise open any number of windows.
    done = done.filter((at) => now() - at < MINUTE_MS);
    if (done.length >= PER_MINUTE) return words().t('settings.problem.tooOften');
    done.push(now());
    try {
      await work();
      return null;
    } catch (cause) {
      log.warn({ err: cause }, `Desktop request failed (${what}).`);
      const why =
        cause instanceof SystemSaid
          ? cause.message
          : (fileTrouble(words(), cause) ?? words().t('desktop.why.fault'));
      return words().t(`settings.problem.${what}`, { why });
    }
  };
  return async (asked) => {
    const problem = await attempt(asked);
    const startAtLogin = await login.look(words()).catch(() => ({ on: false, fixed: true, sentence: null }));
    return { settings: settings.now(), startAtLogin, languages: [...languages()], about, problem };
  };
}

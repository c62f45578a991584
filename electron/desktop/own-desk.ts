/** Answers what the window asks about its own app: what is set on this computer, and what is told of it. */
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
  /** BCP 47 tags of the system, the dearest first. */
  languages: () => readonly string[];
  about: DesktopTold['about'];
  /** Puts the diagnosis onto the clipboard. */
  copyDiagnosis: () => Promise<void>;
  /** Shows the folder of the logs. */
  openLogs: () => Promise<void>;
  log: Logger;
  /** Milliseconds of a clock that never goes back. */
  now?: () => number;
}>;

/** Deeds within a minute: more than anybody wants, and few enough to get at the menu in between. */
const PER_MINUTE = 30;
const MINUTE_MS = 60_000;

type Deed = 'kept' | 'login' | 'copy' | 'open';

/** Something is in the way that the system says in words of its own. */
export class SystemSaid extends Error {
  override readonly name = 'SystemSaid';
}

/** @returns answers; never rejects */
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
    // A page in somebody else's hands could open windows without end.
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

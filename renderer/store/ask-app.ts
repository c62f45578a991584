/** Lets components send requests to the desktop app and show their errors. */
import { useState } from 'react';
import type { DesktopParams } from '../../shared/contract/desktop.ts';
import type { LanguageChoice } from '../../shared/words/language.ts';
import { languageIn, useApp } from './desktop.ts';
import { chooseLanguage, useWords } from './language.ts';

/** Resolves with whether the request succeeded. In a browser it does nothing and resolves with true. */
export type AskApp = (asked: DesktopParams) => Promise<boolean>;

/** `problem` is the last request's error, or null if it succeeded or is pending. */
export function useAskApp(): Readonly<{ ask: AskApp; problem: string | null }> {
  const { t } = useWords();
  const app = useApp();
  const [problem, setProblem] = useState<string | null>(null);
  const ask: AskApp = async (asked) => {
    if (app === null) return true;
    setProblem(null);
    const answer = await app.ask(asked);
    const unreached = languageIn(asked) === null ? t('settings.problem.unreached') : null;
    const said = answer === null ? unreached : answer.problem;
    setProblem(said);
    return said === null;
  };
  return { ask, problem };
}

/** Sets the language of this window and of the desktop app's menus and notifications. */
export function speak(ask: AskApp, language: LanguageChoice): void {
  chooseLanguage(language);
  void ask({ ask: 'change', change: { language } });
}

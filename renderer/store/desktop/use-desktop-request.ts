/** Lets components send requests to the desktop app and show their errors. */
import { useState } from 'react';
import type { DesktopParams } from '#shared/contract/desktop.ts';
import type { LanguageChoice } from '#shared/i18n/language.ts';
import { requestedLanguage } from './desktop-store.ts';
import { setLanguage, useTranslator } from '../preferences/language-store.ts';
import { useClients } from '../clients.ts';

/** Resolves with whether the request succeeded. In a browser it does nothing and resolves with true. */
export type DesktopRequestFn = (params: DesktopParams) => Promise<boolean>;

/** `problem` is the last request's error, or null if it succeeded or is pending. */
export function useDesktopRequest(): Readonly<{ request: DesktopRequestFn; problem: string | null }> {
  const { t } = useTranslator();
  const app = useClients().desktop;
  const [problem, setProblem] = useState<string | null>(null);
  const request: DesktopRequestFn = async (params) => {
    if (app === null) return true;
    setProblem(null);
    const response = await app.request(params);
    const unreachableError = requestedLanguage(params) === null ? t('settings.problem.unreached') : null;
    const error = response === null ? unreachableError : response.problem;
    setProblem(error);
    return error === null;
  };
  return { request, problem };
}

/** Sets the language of this window and of the desktop app's menus and notifications. */
export function changeLanguage(request: DesktopRequestFn, language: LanguageChoice): void {
  setLanguage(language);
  void request({ type: 'change', change: { language } });
}

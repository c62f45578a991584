/** The desktop app's settings, as last reported by the main process. */
import { createContext, useContext } from 'react';
import { create } from 'zustand';
import { DesktopTold } from '../../shared/contract/desktop.ts';
import type { DesktopParams } from '../../shared/contract/desktop.ts';
import type { LanguageChoice } from '../../shared/words/language.ts';
import type { Transport } from '../net/transport.ts';

/** Null until the first response, and always null in a browser. */
export const useDesktop = create<{ told: DesktopTold | null }>()(() => ({ told: null }));

export type Desktop = Readonly<{
  /** Resolves with the resulting state, or null if the request fails. Never rejects. */
  ask: (asked: DesktopParams) => Promise<DesktopTold | null>;
  /** Call after every connect to synchronise the settings. Never rejects. */
  connected: () => Promise<unknown>;
}>;

/** Receives the app's language setting and the system's preferred languages. */
export type HearLanguage = (choice: LanguageChoice, preferred: readonly string[]) => void;

/** Returns the language that a request sets, or null. If such a request fails, it is resent on connect. */
export const languageIn = (asked: DesktopParams): LanguageChoice | null =>
  asked.ask === 'change' && 'language' in asked.change ? asked.change.language : null;

/**
 * Calls `onLanguage` after every response so that the window follows the app's language, unless a newer
 * choice is still pending.
 */
export function createDesktop(transport: Pick<Transport, 'request'>, hear: HearLanguage): Desktop {
  /** The latest choice, until the app acknowledges it. */
  let untold: Readonly<{ language: LanguageChoice }> | null = null;
  const ask = async (asked: DesktopParams): Promise<DesktopTold | null> => {
    const language = languageIn(asked);
    const chosen = language === null ? null : { language };
    if (chosen !== null) untold = chosen;
    try {
      const told = DesktopTold.parse(await transport.request('desktop', asked));
      useDesktop.setState({ told });
      if (untold === chosen) untold = null;
      if (untold === null) hear(told.settings.language, told.languages);
      return told;
    } catch {
      return null;
    }
  };
  return {
    ask,
    connected: () =>
      ask(untold === null ? { ask: 'look' } : { ask: 'change', change: { language: untold.language } }),
  };
}

export const DesktopContext = createContext<Desktop | null>(null);

/** Returns the desktop client, or null in a browser. */
export function useApp(): Desktop | null {
  return useContext(DesktopContext);
}

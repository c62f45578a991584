/** The desktop app's settings, as last reported by the main process. */
import { create } from 'zustand';
import { type DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import type { LanguageChoice } from '#shared/i18n/language.ts';
import type { Transport } from '../../net/transport.ts';

/** Null until the first response, and always null in a browser. */
export const useDesktopStore = create<{ state: DesktopStatus | null }>()(() => ({ state: null }));

export type DesktopClient = Readonly<{
  /** Resolves with the resulting state, or null if the request fails. Never rejects. */
  request: (params: DesktopParams) => Promise<DesktopStatus | null>;
  /** Call after every connect to synchronise the settings. Never rejects. */
  connected: () => Promise<unknown>;
}>;

/** Receives the app's language setting and the system's preferred languages. */
export type LanguageListener = (choice: LanguageChoice, preferred: readonly string[]) => void;

/** Returns the language that a request sets, or null. If such a request fails, it is resent on connect. */
export const requestedLanguage = (params: DesktopParams): LanguageChoice | null =>
  params.type === 'change' && 'language' in params.change ? params.change.language : null;

/**
 * Calls `onLanguage` after every response so that the window follows the app's language, unless a newer
 * choice is still pending.
 */
export function createDesktopClient(
  transport: Pick<Transport, 'request'>,
  onLanguage: LanguageListener,
): DesktopClient {
  /** The latest choice, until the app acknowledges it. */
  let pendingChoice: Readonly<{ language: LanguageChoice }> | null = null;
  const request = async (params: DesktopParams): Promise<DesktopStatus | null> => {
    const language = requestedLanguage(params);
    const chosen = language === null ? null : { language };
    if (chosen !== null) pendingChoice = chosen;
    try {
      const state = DesktopStatus.parse(await transport.request('desktop', params));
      useDesktopStore.setState({ state });
      if (pendingChoice === chosen) pendingChoice = null;
      if (pendingChoice === null) onLanguage(state.settings.language, state.languages);
      return state;
    } catch {
      return null;
    }
  };
  return {
    request,
    connected: () =>
      request(
        pendingChoice === null
          ? { type: 'status' }
          : { type: 'change', change: { language: pendingChoice.language } },
      ),
  };
}

/** Chooses the browser for e2e tests. All side effects are injected. */
import { likelyPlaces } from './browsers.ts';
import type { Machine } from './browsers.ts';

/** A failing effect rejects, and its message is shown to the user. */
export type BrowserEffects = Machine &
  Readonly<{
    exists: (path: string) => boolean;
    /** Rejects if the executable cannot run (a stub, missing libraries). */
    tryOut: (path: string) => Promise<void>;
    /** Path of the browser that Playwright installs. */
    playwrightPath: () => string;
    playwrightInstall: () => Promise<void>;
    /** True if running as root on Debian or a derivative. */
    mayApt: () => boolean;
    aptInstall: () => Promise<void>;
  }>;

/** No browser is available. The message lists the attempts and what to install. */
export class NoBrowserError extends Error {
  override readonly name = 'NoBrowserError';
}

const ADVICE =
  'Install Chromium or Google Chrome, or set PRINTRAFT_BROWSER to the path of one, to run the browser tests.';

/**
 * Returns the path of a working browser. Tries PRINTRAFT_BROWSER, installed browsers, Playwright's
 * (downloading it if needed), then apt. Rejects with NoBrowserError.
 */
export async function chooseBrowser(effects: BrowserEffects): Promise<string> {
  const failures: string[] = [];
  const runs = async (path: string): Promise<boolean> => {
    try {
      await effects.tryOut(path);
      return true;
    } catch (cause) {
      failures.push(`${path} does not run (${said(cause)})`);
      return false;
    }
  };
  const installed = async (): Promise<string | null> => {
    for (const path of likelyPlaces(effects)) {
      if (effects.exists(path) && (await runs(path))) return path;
    }
    return null;
  };

  const named = effects.env.PRINTRAFT_BROWSER;
  if (named !== undefined && named !== '') {
    // Never fall back from an explicit choice.
    if (effects.exists(named) && (await runs(named))) return named;
    const why = failures[0] ?? `${named}, set in PRINTRAFT_BROWSER, does not exist`;
    throw new NoBrowserError(`${why}. ${ADVICE}`);
  }

  const found = await installed();
  if (found !== null) return found;

  const own = effects.playwrightPath();
  if (effects.exists(own) && (await runs(own))) return own;
  if (!effects.exists(own)) {
    const got = await attempt(effects.playwrightInstall, "Playwright's installer failed", failures);
    if (got && (await runs(own))) return own;
  }

  if (effects.mayApt()) {
    const got = await attempt(effects.aptInstall, 'apt failed', failures);
    const afterwards = got ? await installed() : null;
    if (afterwards !== null) return afterwards;
  }
  const tried = failures.length === 0 ? '' : ` Tried: ${failures.join('; ')}.`;
  throw new NoBrowserError(`No browser for the tests was found. ${ADVICE}${tried}`);
}

async function attempt(effect: () => Promise<void>, what: string, failures: string[]): Promise<boolean> {
  try {
    await effect();
    return true;
  } catch (cause) {
    failures.push(`${what} (${said(cause)})`);
    return false;
  }
}

function said(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

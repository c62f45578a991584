/** Chooses the browser for e2e tests. All side effects are injected. */
import { candidatePaths } from './browser-paths.ts';
import type { Machine } from './browser-paths.ts';

/** A failing effect rejects, and its message is shown to the user. */
export type BrowserEffects = Machine &
  Readonly<{
    exists: (path: string) => boolean;
    /** Rejects if the executable cannot run (a stub, missing libraries). */
    probe: (path: string) => Promise<void>;
    /** Path of the browser that Playwright installs. */
    playwrightPath: () => string;
    playwrightInstall: () => Promise<void>;
    /** True if running as root on Debian or a derivative. */
    canUseApt: () => boolean;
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
      await effects.probe(path);
      return true;
    } catch (cause) {
      failures.push(`${path} does not run (${errorMessage(cause)})`);
      return false;
    }
  };
  const findInstalled = async (): Promise<string | null> => {
    for (const path of candidatePaths(effects)) {
      if (effects.exists(path) && (await runs(path))) return path;
    }
    return null;
  };

  const override = effects.env.PRINTRAFT_BROWSER;
  if (override !== undefined && override !== '') {
    // Never fall back from an explicit choice.
    if (effects.exists(override) && (await runs(override))) return override;
    const reason = failures[0] ?? `${override}, set in PRINTRAFT_BROWSER, does not exist`;
    throw new NoBrowserError(`${reason}. ${ADVICE}`);
  }

  const found = await findInstalled();
  if (found !== null) return found;

  const bundled = effects.playwrightPath();
  if (effects.exists(bundled) && (await runs(bundled))) return bundled;
  if (!effects.exists(bundled)) {
    const succeeded = await attempt(effects.playwrightInstall, "Playwright's installer failed", failures);
    if (succeeded && (await runs(bundled))) return bundled;
  }

  if (effects.canUseApt()) {
    const succeeded = await attempt(effects.aptInstall, 'apt failed', failures);
    const afterwards = succeeded ? await findInstalled() : null;
    if (afterwards !== null) return afterwards;
  }
  const tried = failures.length === 0 ? '' : ` Tried: ${failures.join('; ')}.`;
  throw new NoBrowserError(`No browser for the tests was found. ${ADVICE}${tried}`);
}

async function attempt(effect: () => Promise<void>, action: string, failures: string[]): Promise<boolean> {
  try {
    await effect();
    return true;
  } catch (cause) {
    failures.push(`${action} (${errorMessage(cause)})`);
    return false;
  }
}

function errorMessage(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

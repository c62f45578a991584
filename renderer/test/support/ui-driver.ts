/** What the drivers for the browser and the desktop app have in common. */

export type UiDriver = Readonly<{
  /** Returns and clears the errors, CSP violations and third-party requests seen since the last call. */
  takeFaults: () => readonly string[];
  closePages: () => Promise<void>;
  close: () => Promise<void>;
}>;

/** Timeout of one UI step. It only detects hangs, and CI runs other suites at the same time. */
export const UI_TIMEOUT_MS = 45_000;

/** The launcher's output. Reasons have no final full stop; `formatFallback` completes them. */
import { constants } from 'node:os';

export const formatFallback = (reason: string): string => `${reason}. Starting PrintRaft without a window.`;

const SANDBOX = 'Electron is not allowed to create its sandbox';

export const outputText = {
  noDisplay: 'No display found (neither DISPLAY nor WAYLAND_DISPLAY is set)',
  badOverride: (directory: string, program: string) =>
    `ELECTRON_OVERRIDE_DIST_PATH is set to ${directory}, which does not contain ${program}`,

  fetching: 'Downloading Electron (about 120 MB, first start only)…',
  stalled: (stallMs: number) => `The Electron download received nothing for ${seconds(stallMs)}`,
  unfetched: (reason: string) => `Could not download Electron (${reason})`,

  unreachableDisplay: 'Cannot connect to the display (it is not running, or access was denied)',
  missingLibrary: (library: string) => `Electron needs ${library}, which is not installed`,
  noSandbox: SANDBOX,
  helperNeeded: (helper: string) =>
    `${SANDBOX} (to fix this, run: sudo chown root '${helper}' && sudo chmod 4755 '${helper}')`,
  notRunnable: (program: string, code: string) => `Cannot run ${program} (${code})`,
  crashed: (status: string) =>
    `The app exited before its window opened (${status}: most likely the display or graphics driver)`,
  ended: (status: string) => `The app exited before its window opened (${status})`,

  slow: (timeoutMs: number) =>
    `Still waiting for the window after ${seconds(timeoutMs)}. Press Ctrl-C to quit.`,
  forced: (timeoutMs: number) => `The app did not stop within ${seconds(timeoutMs)} and was killed.`,
  died: (status: string) => `The app exited (${status}).`,

  open: 'The PrintRaft window is open.',
  openErrorPage:
    'The PrintRaft window is open, but the workstation could not start. See the window for details.',
  rest: (address: string | null) =>
    address === null
      ? 'The web UI and REST API are off because their port is in use. See Details in the app.'
      : `The web UI and REST API are at http://${address}.`,
  records: (directory: string) => `Data is stored in ${directory}.`,
  howToStop:
    'PrintRaft keeps running when you close the window. To stop it, choose Quit from its menu or press Ctrl-C here.',
} as const;

const seconds = (ms: number) => `${Math.round(ms / 1_000)} s`;

export function formatExit({
  code,
  signal,
}: Readonly<{ code: number | null; signal: string | null }>): string {
  return signal === null ? `exit code ${code ?? 'unknown'}` : signal;
}

/** Maps a signal to 128 + its number, as shells do. */
export function exitCodeOf({
  code,
  signal,
}: Readonly<{ code: number | null; signal: NodeJS.Signals | null }>) {
  return code ?? 128 + (signal === null ? 0 : constants.signals[signal]);
}

/**
 * Detects a Linux tray panel, the owner of org.kde.StatusNotifierWatcher on the session bus. Electron does
 * not expose this, so GLib's `gdbus wait` is used. Without it the icon is created immediately and a late
 * panel goes unnoticed.
 */
import { spawn } from 'node:child_process';

export type PanelCallbacks = Readonly<{
  /** Called once, when a panel is found or the wait times out. */
  onReady: () => void;
  /** Called at most once, if a panel appears after `ready`. */
  onLateReady: () => void;
}>;

/** Gives up after 5 min: a panel rarely appears that long after login. */
const WAIT_COMMAND = [
  'gdbus',
  'wait',
  '--session',
  '--timeout',
  '300',
  'org.kde.StatusNotifierWatcher',
] as const;
/** After this the icon is created anyway, for desktops with a legacy tray. */
const TIMEOUT_MS = 500;

/** Always calls back asynchronously. Returns a function that cancels the wait. */
export function awaitPanel(
  { onReady, onLateReady }: PanelCallbacks,
  command: readonly [string, ...string[]] = WAIT_COMMAND,
  timeoutMs = TIMEOUT_MS,
): () => void {
  let isReady = false;
  const markReady = () => {
    if (isReady) return;
    isReady = true;
    clearTimeout(timer);
    onReady();
  };
  const timer = setTimeout(markReady, timeoutMs);
  const [file, ...args] = command;
  const child = spawn(file, args, { stdio: 'ignore' });
  child.unref();
  child.once('error', markReady);
  child.once('exit', (code) => {
    if (isReady && code === 0) onLateReady();
    else markReady();
  });
  return () => {
    isReady = true;
    clearTimeout(timer);
    child.removeAllListeners('exit').kill();
  };
}

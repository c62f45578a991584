/**
 * Detects a Linux tray panel, the owner of org.kde.StatusNotifierWatcher on the session bus. Electron does
 * not expose this, so GLib's `gdbus wait` is used. Without it the icon is created immediately and a late
 * panel goes unnoticed.
 */
import { spawn } from 'node:child_process';

export type PanelWait = Readonly<{
  /** Called once, when a panel is found or the wait times out. */
  ready: () => void;
  /** Called at most once, if a panel appears after `ready`. */
  late: () => void;
}>;

/** Gives up after 5 min: a panel rarely appears that long after login. */
const WAIT = ['gdbus', 'wait', '--session', '--timeout', '300', 'org.kde.StatusNotifierWatcher'] as const;
/** After this the icon is created anyway, for desktops with a legacy tray. */
const PATIENCE_MS = 500;

/** Always calls back asynchronously. Returns a function that cancels the wait. */
export function awaitPanel(
  { ready, late }: PanelWait,
  command: readonly [string, ...string[]] = WAIT,
  patienceMs = PATIENCE_MS,
): () => void {
  let isUp = false;
  const put = () => {
    if (isUp) return;
    isUp = true;
    clearTimeout(timer);
    ready();
  };
  const timer = setTimeout(put, patienceMs);
  const [file, ...args] = command;
  const child = spawn(file, args, { stdio: 'ignore' });
  child.unref();
  child.once('error', put);
  child.once('exit', (code) => {
    if (isUp && code === 0) late();
    else put();
  });
  return () => {
    isUp = true;
    clearTimeout(timer);
    child.removeAllListeners('exit').kill();
  };
}

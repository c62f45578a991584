/** Runs the desktop app as a child process with an IPC channel. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { FromApp, type ToApp } from './messages.ts';

export type AppOptions = Readonly<{
  program: string;
  args: readonly string[];
  env: Readonly<Record<string, string | undefined>>;
  /** Called for each line on stderr. */
  onLine: (onLine: string) => void;
  onMessage: (message: FromApp) => void;
}>;

export type AppExit = Readonly<{ code: number | null; signal: NodeJS.Signals | null }>;

export type AppProcess = Readonly<{
  /** Resolves once the app has exited and stderr is drained. Rejects if it could not be spawned. */
  ended: Promise<AppExit>;
  /** Requests a clean shutdown. */
  stop: (signal: NodeJS.Signals) => void;
  kill: () => void;
  send: (message: ToApp) => void;
}>;

export function startApp({ program, args, env, onLine, onMessage }: AppOptions): AppProcess {
  const child = spawn(program, args, {
    // Some editors' terminals set this, which would make Electron run as plain Node.
    env: { ...env, ELECTRON_RUN_AS_NODE: undefined },
    stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
  });
  if (child.stderr !== null) createInterface({ input: child.stderr }).on('line', onLine);
  child.on('message', (message) => {
    const { data } = FromApp.safeParse(message);
    if (data !== undefined) onMessage(data);
  });
  const send = (message: ToApp) => {
    if (child.connected) child.send(message, () => undefined);
  };
  return {
    ended: waitForExit(child),
    // On Windows, `kill` always terminates immediately.
    stop: (signal) => {
      if (process.platform === 'win32') send('quit');
      else child.kill(signal);
    },
    kill: () => void child.kill('SIGKILL'),
    send,
  };
}

/** Limits the wait for stderr, which the app's children may hold open. */
const DRAIN_TIMEOUT_MS = 500;

function waitForExit(child: ChildProcess): Promise<AppExit> {
  return new Promise((resolve, reject) => {
    child.once('error', (cause) => {
      if (child.pid === undefined) reject(cause);
    });
    child.once('exit', (code, signal) => {
      const timer = setTimeout(() => resolve({ code, signal }), DRAIN_TIMEOUT_MS);
      child.once('close', () => {
        clearTimeout(timer);
        resolve({ code, signal });
      });
    });
  });
}

/** Runs the `npm start` entry point, one process at a time. */
import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { ToApp } from '#electron/desktop/launch/messages.ts';

export type Launcher = Readonly<{
  /** Starts the app, first stopping it cleanly if it is running. */
  restart: () => Promise<void>;
  /** Reloads the window as soon as it is ready. Starts the app if it is not running. */
  reload: () => Promise<void>;
  /** Stops the app for good. Resolves once it has exited. */
  stop: () => Promise<void>;
}>;

export type LauncherOptions = Readonly<{
  /** The built `npm start` entry point. */
  entry: string;
  args: readonly string[];
  /** Called if the app exits on its own. */
  onExit: (code: number | null) => void;
}>;

/** `npm start` kills a stuck app after 6 s; this timeout covers a stuck `npm start`. */
const STOP_MS = 10_000;

export function createLauncher({ entry, args, onExit: ended }: LauncherOptions): Launcher {
  let running: ChildProcess | null = null;
  let queue = Promise.resolve();
  let stopped = false;
  const enqueue = (task: () => Promise<void> | void): Promise<void> => (queue = queue.then(task));

  const start = () => {
    if (stopped) return;
    // The child exits when the IPC channel closes, so it cannot outlive this process.
    const child = fork(entry, args, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'], execArgv: [] });
    running = child;
    child.on('error', () => undefined);
    child.once('exit', (code) => {
      if (running !== child) return;
      running = null;
      ended(code);
    });
  };
  const stop = async () => {
    const child = running;
    running = null;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    // Windows has no signals, so `kill` would skip the clean shutdown.
    if (process.platform === 'win32' && child.connected) child.disconnect();
    else child.kill('SIGTERM');
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_MS);
    await exited;
    clearTimeout(timer);
  };
  return {
    restart: () =>
      enqueue(async () => {
        await stop();
        start();
      }),
    reload: () =>
      enqueue(() => {
        if (running === null) start();
        else send(running, 'reload');
      }),
    stop: () => {
      stopped = true;
      return enqueue(stop);
    },
  };
}

function send(child: ChildProcess, message: ToApp): void {
  if (child.connected) child.send(message, () => undefined);
}

import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { constants, getPriority } from 'node:os';

const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export type RunOptions = Readonly<{ env?: Readonly<Record<string, string>>; signal?: AbortSignal }>;

/** Linux shares the processor equally between sessions, so a detached process would escape `nice`. */
function inheritPriority(pid: number): void {
  try {
    if (getPriority() > 0) writeFileSync(`/proc/${pid}/autogroup`, String(getPriority()));
  } catch {
    // This system does not schedule by session.
  }
}

/** Runs a command in its own process group, so that no workstation or browser outlives it. Returns whether it succeeded. */
export async function runInGroup(
  [file = '', ...args]: readonly string[],
  { env, signal }: RunOptions = {},
): Promise<boolean> {
  const detached = process.platform !== 'win32';
  const child = spawn(file, args, { stdio: 'inherit', detached, env: { ...process.env, ...env } });
  if (child.pid !== undefined) inheritPriority(child.pid);
  const killGroup = (name: NodeJS.Signals) => {
    try {
      if (child.pid !== undefined) process.kill(detached ? -child.pid : child.pid, name);
    } catch {
      // The group has already exited.
    }
  };
  const received: NodeJS.Signals[] = [];
  const forward = (name: NodeJS.Signals) => {
    received.push(name);
    killGroup(name);
  };
  const aborting = signal && addAbortListener(signal, () => killGroup('SIGINT'));
  for (const name of STOP_SIGNALS) process.on(name, forward);
  await once(child, 'exit');
  for (const name of STOP_SIGNALS) process.off(name, forward);
  aborting?.[Symbol.dispose]();
  killGroup('SIGKILL');
  if (received[0] !== undefined) process.exit(128 + constants.signals[received[0]]);
  return child.exitCode === 0;
}

/** Measures and ends a slicer. On Linux it may be a descendant of what was started, as in a Flatpak or behind a script. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { sumBy } from '#shared/lib/arrays.ts';

/** Runs something that fails once its process has ended, and on a system without `/proc`. */
function unlessEnded<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

const readProc = (path: string) => unlessEnded(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';

function descendantsOf(pid: number): number[] {
  const all = (unlessEnded(() => readdirSync('/proc')) ?? [])
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
  // The parent follows the name, which may hold brackets, and the state.
  const byParent = Map.groupBy(all, (id) => Number(/.*\) \S+ (\d+)/s.exec(readProc(`${id}/stat`))?.[1]));
  const below = (parent: number): number[] =>
    (byParent.get(parent) ?? []).flatMap((child) => [child, ...below(child)]);
  return below(pid);
}

export function killFamily(child: ChildProcess): void {
  const isRunning = child.exitCode === null && child.signalCode === null;
  const descendants = isRunning && child.pid !== undefined ? descendantsOf(child.pid) : [];
  child.kill('SIGKILL');
  for (const pid of descendants) unlessEnded(() => process.kill(pid, 'SIGKILL'));
}

/** Waits for its input to close, and then kills a process and its descendants. */
const WATCHDOG =
  'end() { for child in $(pgrep -P "$1"); do end "$child"; done; kill -9 "$1"; }; read -r _; end "$1"';

/**
 * Has a program end if this process is killed, and its limits with it. Returns the function to call once it has ended.
 * On Windows, Node.js sees to that for the program itself.
 */
export function tieToThisProcess(pid: number): () => void {
  if (process.platform === 'win32') return () => undefined;
  const watchdog = spawn('/bin/sh', ['-c', WATCHDOG, 'sh', String(pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // The program can do its work without it.
  watchdog.on('error', () => undefined);
  return () => void watchdog.kill('SIGKILL');
}

const query = async (program: string, ...args: string[]) =>
  (await promisify(execFile)(program, args, { windowsHide: true })).stdout;

const fromKibibytes = (text = '') => Number(text.replace(/\D/g, '')) * 1_024;

/** Rejects, or gives 0, if the process has ended or the system does not tell. */
export async function residentBytes(pid: number): Promise<number> {
  if (process.platform === 'linux')
    return sumBy([pid, ...descendantsOf(pid)], (id) =>
      fromKibibytes(/^VmRSS:(.*)/m.exec(readProc(`${id}/status`))?.[1]),
    );
  if (process.platform !== 'win32') return fromKibibytes(await query('ps', '-o', 'rss=', '-p', String(pid)));
  return fromKibibytes(
    (await query('tasklist', '/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH')).split('","').at(-1),
  );
}

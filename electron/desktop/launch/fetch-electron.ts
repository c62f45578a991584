/** Runs the electron package's installer with a timeout, and cleans up after it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '#shared/contract/error-message.ts';
import { outputText } from './output-text.ts';

export type FetchOptions = Readonly<{
  /** Path of the package's install script. */
  installer: string;
  env: Readonly<Record<string, string | undefined>>;
  /** The installer and its children are killed after this time. */
  timeoutMs: number;
  /** Cancels the download. */
  stop: AbortSignal;
}>;

/** Resolves with null on success, or with the reason for failure. Never rejects. */
export async function fetchElectron({
  installer,
  env,
  timeoutMs,
  stop,
}: FetchOptions): Promise<string | null> {
  const folder = await mkdtemp(join(tmpdir(), 'printraft-electron-')).catch(() => null);
  // A private temporary directory lets us delete a partial download if the installer is killed.
  const temporary = folder === null ? {} : { TMPDIR: folder, TEMP: folder, TMP: folder };
  try {
    const { timedOut, code, stderr } = await run(installer, { ...env, ...temporary }, { timeoutMs, stop });
    if (timedOut) return outputText.late(timeoutMs);
    return code === 0 ? null : describeDownloadFailure(stderr);
  } catch (cause) {
    return outputText.unfetched(errorMessage(cause));
  } finally {
    if (folder !== null) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
  }
}

/** Maximum number of stderr characters kept. */
const MAX_STDERR_LENGTH = 10_000;

type InstallerResult = Readonly<{ timedOut: boolean; code: number | null; stderr: string }>;

function run(
  installer: string,
  env: Readonly<Record<string, string | undefined>>,
  { timeoutMs, stop }: Pick<FetchOptions, 'timeoutMs' | 'stop'>,
): Promise<InstallerResult> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [installer], {
      env,
      stdio: ['ignore', 'inherit', 'pipe'],
      // A separate process group, so that its children can be killed too.
      detached: process.platform !== 'win32',
      windowsHide: true,
    });
    let stderr = '';
    let timedOut = false;
    const kill = () => killTree(child);
    const timer = setTimeout(() => {
      timedOut = true;
      kill();
    }, timeoutMs);
    if (stop.aborted) kill();
    stop.addEventListener('abort', kill);
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr = (stderr + text).slice(-MAX_STDERR_LENGTH);
    });
    const finish = () => {
      clearTimeout(timer);
      stop.removeEventListener('abort', kill);
    };
    child.once('error', (cause) => {
      finish();
      reject(cause);
    });
    // Kill leftover children, which could hold stderr open.
    child.once('exit', kill);
    child.once('close', (code) => {
      finish();
      resolve({ timedOut, code, stderr });
    });
  });
}

function killTree({ pid }: ChildProcess): void {
  if (pid === undefined) return;
  if (process.platform === 'win32') {
    spawn('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' }).on('error', () => undefined);
    return;
  }
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has already exited.
  }
}

/** Extracts the reason from the installer's stack trace. */
function describeDownloadFailure(stderr: string): string {
  // Node before 20.19, and 21 to 22.11, cannot `require` the ES module that the installer uses.
  if (stderr.includes('ERR_REQUIRE_ESM')) return outputText.nodeTooOld(process.versions.node);
  const reason = /^(?:\w*Error): (.+)$/m.exec(stderr)?.[1];
  return outputText.unfetched(reason?.trim() ?? 'unknown error');
}

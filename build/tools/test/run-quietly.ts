/** Runs commands whose output is shown only on failure. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Number of trailing output characters included in an error. */
const ERROR_TAIL_LENGTH = 300;

const execute = promisify(execFile);

/** Runs a command and returns its stdout. Rejects with the tail of its output. */
export async function runQuietly(
  file: string,
  args: readonly string[],
  timeoutMs: number,
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  try {
    const maxBuffer = 64 * 1024 * 1024;
    return (await execute(file, args, { timeout: timeoutMs, maxBuffer, env: { ...process.env, ...env } }))
      .stdout;
  } catch (cause) {
    const { killed, stdout, stderr } = cause as Partial<Record<'stdout' | 'stderr', string>> & {
      killed?: boolean;
    };
    if (killed === true) throw new Error(`timed out after ${timeoutMs / 1_000} s`, { cause });
    const output = `${stdout ?? ''}\n${stderr ?? ''}`.replace(/\s+/g, ' ').trim();
    throw new Error(output.slice(-ERROR_TAIL_LENGTH) || String(cause), { cause });
  }
}

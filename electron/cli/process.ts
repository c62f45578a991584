/** Connects the command line to this process's streams and signals, under Node or in the desktop executable. */
import { createReadStream } from 'node:fs';
import { isatty } from 'node:tty';
import { EXIT } from './errors.ts';
import { type CliEnvironment, run } from './run.ts';

/** Runs one command and resolves with its exit code once all output has been written. */
export async function runInProcess(
  argv: readonly string[],
  programs?: CliEnvironment['programs'],
): Promise<number> {
  const { env, stdout, stderr } = process;
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => interruption.abort());
  }
  let outputFailure: number | undefined;
  stderr.on('error', () => undefined);
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    // EPIPE: the reader closed the pipe early, as `head` does.
    if (error.code === 'EPIPE' || outputFailure !== undefined) return;
    stderr.write(`printraft: Cannot write to stdout (${error.code ?? error.message}).\n`);
    outputFailure = EXIT.fault;
  });

  const code = await run({ argv, env, stdin: openStdin(), stdout, stderr, interruption, programs });
  await flush(stdout);
  await flush(stderr);
  return outputFailure ?? code;
}

/** On Windows, Electron replaces `process.stdin` with an empty stream. */
function openStdin(): NodeJS.ReadableStream {
  const isReplaced = process.platform === 'win32' && 'electron' in process.versions;
  return isReplaced && !isatty(0) ? createReadStream('', { fd: 0 }) : process.stdin;
}

async function flush(stream: NodeJS.WriteStream): Promise<void> {
  if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve));
  // A failed write emits its error on a later tick.
  await new Promise((resolve) => setImmediate(resolve));
}

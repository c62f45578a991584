/** Entry point of `npm run printraft`. */
import { EXIT } from './cli/errors.ts';
import { run } from './cli/run.ts';

const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => interruption.abort());
}
process.stderr.on('error', () => undefined);
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // The reader closed the pipe early, as `head` does.
  if (error.code === 'EPIPE') return;
  process.stderr.write(`printraft: Cannot write to stdout (${error.code ?? error.message}).\n`);
  process.exitCode = EXIT.fault;
});

const { argv, env, stdin, stdout, stderr } = process;
// npm runs scripts in the project folder, but relative paths should start where the command was typed.
if (env['npm_lifecycle_event'] === 'printraft' && env['INIT_CWD']) process.chdir(env['INIT_CWD']);

// Avoids process.exit, which would drop output still buffered for a pipe.
async function main(): Promise<void> {
  const code = await run({ argv: argv.slice(2), env, stdin, stdout, stderr, interruption });
  // Keep the exit code of an earlier stdout error.
  process.exitCode ??= code;
}

void main();

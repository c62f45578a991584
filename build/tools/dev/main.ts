/**
 * `npm run dev`: runs the app like `npm start` and rebuilds on change. A renderer change reloads the window;
 * any other change restarts the app with the same data. If a build fails, the last good one keeps running.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createLauncher } from './launcher.ts';
import { advance, nextAction, NOTHING_BUILT } from './progress.ts';
import { watchAll } from './watch.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
/** Each build detects changes separately; wait for all that share the changed file. */
const DEBOUNCE_MS = 100;

const log = (line: string) => process.stdout.write(`dev: ${line}\n`);

async function main(): Promise<void> {
  // The terminal may have been closed.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const launcher = createLauncher({
    entry: join(ROOT, 'dist', 'node', 'start.js'),
    args: process.argv.slice(2),
    onExit: (code) => {
      // The user quit, or another instance was already running.
      if (code === 0) process.exit(0);
      log('The app exited. It will restart on the next change.');
    },
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => void launcher.stop().then(() => process.exit(0)));
  }

  let progress = NOTHING_BUILT;
  let debounceTimer: NodeJS.Timeout | undefined;
  const action = () => {
    const step = nextAction(progress);
    progress = step.after;
    if (step.action === 'wait') return;
    if (step.action === 'reload') {
      log('Renderer changed; reloading.');
      void launcher.reload();
      return;
    }
    if (step.action === 'restart') log('App changed; restarting.');
    void launcher.restart();
  };
  log('Building …');
  await watchAll(ROOT, (part, event) => {
    progress = advance(progress, part, event);
    if (event === 'failed') {
      log(
        progress.started
          ? `The ${part} build failed; the previous build keeps running.`
          : `The ${part} build failed.`,
      );
    }
    clearTimeout(debounceTimer);
    debounceTimer = setTimeout(action, DEBOUNCE_MS);
  });
}

main().catch((cause: unknown) => {
  process.stderr.write(`dev: ${cause instanceof Error ? cause.message : String(cause)}\n`);
  process.exit(1);
});

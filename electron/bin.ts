#!/usr/bin/env node
/** `printraft` in the npm package: the command line, and the two programs that a checkout runs as npm scripts. */

const PROGRAMS = new Map([
  [
    'start',
    {
      description: 'Open the app, or the web UI if no window can be opened.',
      run: () => import('./start.ts'),
    },
  ],
  [
    'demo',
    { description: 'Run a demo shop with simulated printers.', run: () => import('./cli/demo/main.ts') },
  ],
]);

async function main(argv: readonly string[]): Promise<void> {
  const program = PROGRAMS.get(argv[0] ?? '');
  if (program !== undefined) {
    await program.run();
    return;
  }
  const { runInProcess } = await import('./cli/process.ts');
  process.exitCode = await runInProcess(argv, PROGRAMS);
}

void main(process.argv.slice(2));

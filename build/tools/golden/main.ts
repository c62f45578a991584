/** `npm run golden`: records the golden log and the golden data again. See docs/development/testing.md. */
import { Argument, program } from 'commander';
import { startVitest } from 'vitest/node';
import { recordData } from './record-data.ts';

async function recordLog(): Promise<void> {
  const options = { config: 'build/config/vitest.ts', project: 'unit', update: true, watch: false };
  await startVitest(['golden-log'], options);
  if (process.exitCode) program.error('The golden log could not be recorded.');
}

await program
  .name('npm run golden --')
  .description('Record what the rules do, for later builds to match.')
  .addArgument(new Argument('[what]', 'record only one of the two').choices(['log', 'data']))
  .action(async (what: 'log' | 'data' | undefined) => {
    if (what !== 'data') await recordLog();
    if (what !== 'log') await recordData();
  })
  .parseAsync();

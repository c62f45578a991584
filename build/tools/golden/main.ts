/** `npm run golden`: records the golden log and the golden data again. See docs/development/testing.md. */
import { Argument, program } from 'commander';
import { startVitest } from 'vitest/node';
import { ADVICE, IS_RELEASED } from '#electron/test/golden/advice.ts';
import { FORMAT } from '#shared/contract/format.ts';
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
  .option('--check-frozen', 'record nothing, and fail unless the format has been released, as a tag needs')
  .action(async (what: 'log' | 'data' | undefined, { checkFrozen }: { checkFrozen?: true }) => {
    if (checkFrozen) {
      if (!IS_RELEASED) program.error(`Release format ${FORMAT} first. See docs/development/releasing.md.`);
      return;
    }
    if (IS_RELEASED) program.error(`Nothing was recorded. ${ADVICE}.`);
    if (what !== 'data') await recordLog();
    if (what !== 'log') await recordData();
  })
  .parseAsync();

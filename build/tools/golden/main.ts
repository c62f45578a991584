/** `npm run golden`: records the golden log and the golden data again. See docs/development/testing.md. */
import { Argument, program } from 'commander';
import { startVitest } from 'vitest/node';
import { FROZEN_VERSION } from '#electron/test/golden/golden-data.ts';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { recordData } from './record-data.ts';

const isFrozen = RULES_VERSION <= FROZEN_VERSION;

async function recordLog(): Promise<void> {
  const options = { config: 'build/config/vitest.ts', project: 'unit', update: true, watch: false };
  await startVitest(['golden-log'], options);
  if (process.exitCode) program.error('The golden log could not be recorded.');
}

await program
  .name('npm run golden --')
  .description('Record what the rules do, for later builds to match.')
  .addArgument(new Argument('[what]', 'record only one of the two').choices(['log', 'data']))
  .option('--check-frozen', 'record nothing, and fail unless the rules are frozen, as a release needs')
  .action(async (what: 'log' | 'data' | undefined, { checkFrozen }: { checkFrozen?: true }) => {
    if (checkFrozen) {
      if (!isFrozen)
        program.error(`Rules version ${RULES_VERSION} is not frozen. See docs/development/packaging.md.`);
      return;
    }
    if (what !== 'log' && isFrozen)
      program.error(`Rules version ${RULES_VERSION} is frozen. To change the rules, raise RULES_VERSION.`);
    if (what !== 'data') await recordLog();
    if (what !== 'log') console.log(`Wrote ${await recordData()}`);
  })
  .parseAsync();

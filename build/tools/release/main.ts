/** `npm run release -- format [commit]`: freezes a commit's reader, and saves its defaults and the fixtures that its build has written. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { errorMessage } from '#shared/contract/error-message.ts';
import { createProgram } from '#electron/platform/flags.ts';
import { freezeReader } from '../freeze/freeze-reader.ts';
import { recordFixtures } from './record-fixtures.ts';
import { saveDefaults } from './save-defaults.ts';

async function main(): Promise<void> {
  const program = createProgram('npm run release -- format')
    .description(
      "Freeze a commit's reader and save its fixtures. Needs PrusaSlicer and OpenSCAD, and takes a few minutes.",
    )
    .argument('[commit]', 'the commit to release (default: HEAD)')
    .parse();
  const { format, commit } = await freezeReader(program.args[0] ?? 'HEAD', async (release, checkout) => {
    execFileSync(process.execPath, [join(checkout, 'build', 'build.mjs')], { stdio: 'inherit' });
    console.log('Running a shop with that build');
    await recordFixtures({ ...release, checkout });
    await saveDefaults(release.format, checkout);
  });
  console.log(`Released format ${format} from ${commit.slice(0, 8)}. Commit the new files.`);
}

await main().catch((cause: unknown) => {
  console.error(errorMessage(cause));
  process.exitCode = 1;
});

/** `npm run fuzz`: runs the randomised tests with fresh seeds for a given time, and prints how to repeat each failure. */
import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { Command } from 'commander';
import { z } from 'zod';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { runSuite } from './run-suite.ts';
import { listSuiteFiles } from './suite-files.ts';

/** The soak needs this many prints, and most of an hour, to tell a leak from the growth of history. */
const LONG_SOAK = { minutes: 180, prints: 2_000 };

const Minutes = z.coerce.number().int().min(1).max(10_000);

const program: Command = new Command('npm run fuzz --')
  .description('Search for bugs with fresh seeds: property tests, simulations and the soak test.')
  .argument('[filters...]', 'run only the files whose path contains one of these')
  .option('--minutes <n>', 'how long to search', '30')
  .parse();
const minutes =
  Minutes.safeParse(program.opts().minutes).data ??
  program.error('--minutes must be a whole number from 1 to 10000.');
const filters = program.args;

const isWanted = (file: string) => filters.length === 0 || filters.some((filter) => file.includes(filter));
const isRandomised = (file: string) =>
  /testing\/depth\.ts'|from 'fast-check'/.test(readFileSync(file, 'utf8'));

const suites = [...(await listSuiteFiles())]
  // That suite only repeats files of the others.
  .filter(([name]) => name !== 'boringssl')
  .map(([name, paths]) => {
    const files = paths.map((path) => relative('.', path).replaceAll(sep, '/'));
    return { name, files: files.filter(isWanted).filter(isRandomised), turn: randomInt(1_000), spentMs: 0 };
  })
  .filter(({ files }) => files.length > 0);

const signal = AbortSignal.timeout(minutes * MINUTE_MS);
const soakEnv: Record<string, string> =
  minutes >= LONG_SOAK.minutes ? { PRINTRAFT_SOAK_PRINTS: String(LONG_SOAK.prints) } : {};
const failures: string[] = [];
let passed = 0;

// The suites share the time equally, and the files of each take turns.
for (;;) {
  const [suite] = suites.sort((a, b) => a.spentMs - b.spentMs);
  const file = suite?.files[suite.turn++ % suite.files.length];
  if (suite === undefined || file === undefined)
    program.error(`No randomised test matches ${filters.join(' or ')}.`);
  const env = { ...soakEnv, PRINTRAFT_SEED: String(randomInt(1e9)) };
  const variables = Object.entries(env).map((pair) => pair.join('='));
  const command = `${variables.join(' ')} npm test -- --project ${suite.name} ${file}`;
  console.log(`\n${command}`);
  const startedAt = performance.now();
  const hasPassed = await runSuite(suite.name, ['--reporter=dot', '--bail=1', file], { env, signal });
  if (signal.aborted) break;
  suite.spentMs += performance.now() - startedAt;
  if (hasPassed) passed += 1;
  else failures.push(command);
}

console.log(`\nIn ${minutes} min, ${passed} runs passed and ${failures.length} failed.`);
for (const command of failures) console.log(`To repeat a failure: ${command}`);
if (failures.length > 0) process.exitCode = 1;

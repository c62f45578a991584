/** `npm test`: runs the unit tests, or the suites that are named, and ends with "N passed, M failed". */
import { rmSync } from 'node:fs';
import { Command } from 'commander';
import { printSummary, readReports, reportOf } from './reports.ts';
import { runSuite } from './run-suite.ts';

const SUITES = ['unit', 'sim', 'system', 'real', 'boringssl', 'e2e', 'browser', 'desktop'];
const PROGRESS = './build/tools/test/progress-reporter.ts';

const program = new Command('npm test --')
  .argument('[vitest arguments...]', 'file filters and Vitest options')
  .option('--project <suites>', `suites to run, separated by commas: ${SUITES.join(', ')}`, 'unit')
  .allowUnknownOption()
  .parse();
const suites = program.opts<{ project: string }>().project.split(',');
const unknown = suites.find((suite) => !SUITES.includes(suite));
if (unknown !== undefined) program.error(`There is no suite "${unknown}". Choose from ${SUITES.join(', ')}.`);

for (const suite of suites) {
  rmSync(reportOf(suite), { force: true });
  const reporters = [`--reporter=${PROGRESS}`, '--reporter=json', `--outputFile.json=${reportOf(suite)}`];
  if (!(await runSuite(suite, [...reporters, ...program.args]))) process.exitCode = 1;
}
printSummary(await readReports(suites));

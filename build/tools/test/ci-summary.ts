/** The end of `.ci/run`: the slowest files, failures and totals of the named suites. One that did not run is a failure. */
import { printSummary, readReports } from './reports.ts';
import { formatSlowest } from './sum-results.ts';

const SLOWEST_FILES = 20;

const reports = await readReports(process.argv.slice(2));
console.log(`The ${SLOWEST_FILES} slowest files:`);
for (const line of formatSlowest(reports, SLOWEST_FILES)) console.log(line);
printSummary(reports);

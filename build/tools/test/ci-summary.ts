/** The end of `.ci/run`: the slowest files, the failures and the totals. A suite that did not run is a failure. */
import { printSummary, readReports } from './reports.ts';
import { listSuiteFiles } from './suite-files.ts';
import { formatSlowest } from './sum-results.ts';

const SLOWEST_FILES = 20;

const reports = await readReports([...(await listSuiteFiles()).keys()]);
console.log(`The ${SLOWEST_FILES} slowest files:`);
for (const line of formatSlowest(reports, SLOWEST_FILES)) console.log(line);
printSummary(reports);

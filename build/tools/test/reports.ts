/** Reads the JSON reports that the suites leave in dist/test-results/, and prints their summary. */
import { readFile } from 'node:fs/promises';
import { formatFailures, formatFlaky, formatSkipped, sumResults } from './sum-results.ts';

export const reportOf = (suite: string): string => `dist/test-results/${suite}.json`;

/** A suite that left no report is null. */
export const readReports = (suites: readonly string[]): Promise<unknown[]> =>
  Promise.all(
    suites.map((suite) =>
      readFile(reportOf(suite), 'utf8').then(
        (text): unknown => JSON.parse(text),
        () => null,
      ),
    ),
  );

/** Prints the failures and totals, and sets the exit code if anything failed. */
export function printSummary(reports: readonly unknown[]): void {
  const { passed, failed, skipped } = sumResults(reports);
  for (const line of [...formatSkipped(reports), ...formatFlaky(reports), ...formatFailures(reports)])
    console.log(line);
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  if (failed > 0) process.exitCode = 1;
}

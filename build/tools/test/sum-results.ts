/** The summary at the end of `.ci/run`: failed tests and totals across all suites. */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';

const Results = z.object({
  success: z.boolean(),
  numPassedTests: z.int(),
  numFailedTests: z.int(),
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string().optional(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.string(),
          failureMessages: z.array(z.string()).nullish(),
        }),
      ),
    }),
  ),
});

/** The full message appears earlier in the output. */
const MAX_FAILURE_LINES = 12;

/**
 * Sums Vitest JSON reports; null is a suite that produced none. An unsuccessful suite counts as at least one
 * failure, even if no test ran. A test that passed only on a retry counts as failed.
 */
export function sumResults(all: readonly unknown[]): Readonly<{ passed: number; failed: number }> {
  let passed = 0;
  let failed = 0;
  for (const report of all) {
    const results = report === null ? null : Results.parse(report);
    passed += results?.numPassedTests ?? 0;
    failed += results?.success === true ? 0 : Math.max(1, results?.numFailedTests ?? 0);
  }
  const flaky = formatFlaky(all).length;
  return { passed: passed - flaky, failed: failed + flaky };
}

/**
 * Formats each failed test with its file, name and the start of its message. Includes files that failed
 * without a failing test.
 */
export function formatFailures(all: readonly unknown[]): readonly string[] {
  return all.flatMap((report) => {
    if (report === null) return ['A suite that should have run left no results.'];
    return Results.parse(report).testResults.flatMap(({ name, status, message = '', assertionResults }) => {
      const failed = assertionResults.filter((test) => test.status === 'failed');
      if (failed.length === 0) return status === 'failed' ? [formatFailure(name, '', message)] : [];
      return failed.map((test) =>
        formatFailure(name, test.fullName, (test.failureMessages ?? []).join('\n')),
      );
    });
  });
}

/** Formats each test that failed and then passed on a retry. */
export function formatFlaky(all: readonly unknown[]): readonly string[] {
  const files = all.flatMap((report) => (report === null ? [] : Results.parse(report).testResults));
  return files.flatMap(({ name, assertionResults }) =>
    assertionResults.flatMap(({ fullName, status, failureMessages }) =>
      status === 'passed' && failureMessages?.length
        ? formatFailure(name, fullName, failureMessages.join('\n'), 'FLAKY')
        : [],
    ),
  );
}

function formatFailure(file: string, test: string, message: string, label = 'FAILED'): string {
  const lines = message.split('\n').filter((line) => line.trim() !== '');
  return [
    `${label} ${file} ${test}`.trimEnd(),
    ...lines.slice(0, MAX_FAILURE_LINES).map((line) => `  ${line}`),
  ].join('\n');
}

/** Prints the failures and totals of Vitest's JSON reports, and sets the exit code if anything failed. */
export async function printSummary(reports: readonly string[]): Promise<void> {
  const all = await Promise.all(
    reports.map(async (file): Promise<unknown> => {
      const text = await readFile(file, 'utf8').catch(() => null);
      return text === null ? null : JSON.parse(text);
    }),
  );
  const { passed, failed } = sumResults(all);
  for (const failure of [...formatFlaky(all), ...formatFailures(all)]) process.stdout.write(`${failure}\n`);
  process.stdout.write(`${passed} passed, ${failed} failed\n`);
  if (failed > 0) process.exitCode = 1;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await printSummary(process.argv.slice(2));

/** Sums up and formats Vitest's JSON reports. */
import { relative } from 'node:path';
import { z } from 'zod';

const Results = z.object({
  success: z.boolean(),
  numPassedTests: z.int(),
  numFailedTests: z.int(),
  numPendingTests: z.int(),
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string().optional(),
      startTime: z.number(),
      endTime: z.number(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.string(),
          failureMessages: z.array(z.string()).nullish(),
          meta: z.object({ skipReason: z.string().optional() }).optional(),
        }),
      ),
    }),
  ),
});

const filesOf = (all: readonly unknown[]) =>
  all.flatMap((report) => (report === null ? [] : Results.parse(report).testResults));

/** The full message appears earlier in the output. */
const MAX_FAILURE_LINES = 12;

/**
 * Sums Vitest JSON reports; null is a suite that produced none. An unsuccessful suite counts as at least one
 * failure, even if no test ran. A test that passed only on a retry counts as failed.
 */
export function sumResults(all: readonly unknown[]): Record<'passed' | 'failed' | 'skipped', number> {
  let passed = 0;
  let failed = 0;
  let skipped = 0;
  for (const report of all) {
    const results = report === null ? null : Results.parse(report);
    passed += results?.numPassedTests ?? 0;
    skipped += results?.numPendingTests ?? 0;
    failed += results?.success === true ? 0 : Math.max(1, results?.numFailedTests ?? 0);
  }
  const flaky = formatFlaky(all).length;
  return { passed: passed - flaky, failed: failed + flaky, skipped };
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
  return filesOf(all).flatMap(({ name, assertionResults }) =>
    assertionResults.flatMap(({ fullName, status, failureMessages }) =>
      status === 'passed' && failureMessages?.length
        ? formatFailure(name, fullName, failureMessages.join('\n'), 'FLAKY')
        : [],
    ),
  );
}

/** Formats each reason that skipped tests give, with their number. */
export function formatSkipped(all: readonly unknown[]): readonly string[] {
  const reasons = filesOf(all).flatMap(({ assertionResults }) =>
    assertionResults.flatMap(({ meta }) => meta?.skipReason ?? []),
  );
  return [...Map.groupBy(reasons, (reason) => reason)].map(
    ([reason, { length }]) => `SKIPPED ${length} of the tests, because ${reason}`,
  );
}

function formatFailure(file: string, test: string, message: string, label = 'FAILED'): string {
  const lines = message.split('\n').filter((line) => line.trim() !== '');
  return [
    `${label} ${file} ${test}`.trimEnd(),
    ...lines.slice(0, MAX_FAILURE_LINES).map((line) => `  ${line}`),
  ].join('\n');
}

/** Formats the `count` files that took longest, slowest first. */
export function formatSlowest(all: readonly unknown[], count: number): readonly string[] {
  return filesOf(all)
    .map(({ name, startTime, endTime }) => ({ name, seconds: Math.round((endTime - startTime) / 1_000) }))
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, count)
    .map(({ name, seconds }) => `${String(seconds).padStart(6)} s  ${relative('.', name)}`);
}

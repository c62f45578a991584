import { describe, expect, it } from 'vitest';
import { formatFailures, formatFlaky, formatSkipped, formatSlowest, sumResults } from './sum-results.ts';

const results = (numPassedTests: number, numFailedTests: number, success = numFailedTests === 0) => ({
  numPassedTests,
  numFailedTests,
  numPendingTests: 0,
  success,
  testResults: [],
});

it('sums the suites', () => {
  expect(sumResults([results(3, 1), results(4, 2)])).toEqual({ passed: 7, failed: 3, skipped: 0 });
  expect(sumResults([results(3, 0), results(4, 0)])).toEqual({ passed: 7, failed: 0, skipped: 0 });
});

it('counts a suite that left no results as a failure', () => {
  expect(sumResults([results(3, 0), null])).toEqual({ passed: 3, failed: 1, skipped: 0 });
});

it('counts a suite that failed without a failed test as a failure', () => {
  expect(sumResults([results(3, 0, false)])).toEqual({ passed: 3, failed: 1, skipped: 0 });
});

it('counts skipped tests apart', () => {
  expect(sumResults([{ ...results(3, 0), numPendingTests: 2 }])).toEqual({
    passed: 3,
    failed: 0,
    skipped: 2,
  });
});

it('says once why tests were skipped', () => {
  const skipped = (meta: object) => ({ fullName: 'reads it', status: 'skipped', meta });
  const reason = { skipReason: 'a file is missing' };
  const assertionResults = [skipped(reason), skipped({}), skipped(reason)];
  const file = { name: 'a.test.ts', status: 'passed', startTime: 0, endTime: 1, assertionResults };
  expect(formatSkipped([{ ...results(0, 0), testResults: [file] }, null])).toEqual([
    'SKIPPED 2 of the tests, because a file is missing',
  ]);
});

it('lists the slowest files of all suites', () => {
  const suite = (...files: [string, number][]) => ({
    ...results(1, 0),
    testResults: files.map(([name, ms]) => ({
      name,
      status: 'passed',
      startTime: 500,
      endTime: 500 + ms,
      assertionResults: [],
    })),
  });
  const all = [suite(['a.test.ts', 9_000], ['b.test.ts', 1_000]), null, suite(['c.test.ts', 120_000])];
  expect(formatSlowest(all, 2)).toEqual(['   120 s  c.test.ts', '     9 s  a.test.ts']);
});

it('throws on a malformed report', () => {
  expect(() => sumResults([{}])).toThrow();
});

describe('formatFailures', () => {
  const test = (fullName: string, status: string, failureMessages: readonly string[] = []) => ({
    fullName,
    status,
    failureMessages,
  });
  const file = (name: string, status: string, assertionResults: readonly unknown[], message = '') => ({
    name,
    status,
    message,
    startTime: 0,
    endTime: 0,
    assertionResults,
  });

  it('includes the file, test name and message', () => {
    const all = [
      {
        ...results(1, 1),
        testResults: [
          file('/a.test.ts', 'failed', [test('adds', 'passed'), test('takes', 'failed', ['Error: 2'])]),
        ],
      },
    ];
    expect(formatFailures(all)).toEqual(['FAILED /a.test.ts takes\n  Error: 2']);
  });

  it('lists a test that passed on a retry apart, and counts it as failed', () => {
    const tests = [test('adds', 'passed'), test('takes', 'passed', ['Error: 2'])];
    const all = [{ ...results(2, 0), testResults: [file('/a.test.ts', 'passed', tests)] }];
    expect(formatFailures(all)).toEqual([]);
    expect(formatFlaky(all)).toEqual(['FLAKY /a.test.ts takes\n  Error: 2']);
    expect(sumResults(all)).toEqual({ passed: 1, failed: 1, skipped: 0 });
  });

  it('truncates long messages', () => {
    const long = Array.from({ length: 100 }, (_, n) => `line ${n}`).join('\n');
    const all = [
      { ...results(0, 1), testResults: [file('/a.test.ts', 'failed', [test('adds', 'failed', [long])])] },
    ];
    const [text = ''] = formatFailures(all);
    expect(text.split('\n')).toHaveLength(13);
  });

  it('reports files that failed to load and suites without results', () => {
    const all = [
      { ...results(0, 0, false), testResults: [file('/a.test.ts', 'failed', [], 'no such module')] },
      null,
    ];
    expect(formatFailures(all)).toEqual([
      'FAILED /a.test.ts\n  no such module',
      'A suite that should have run left no results.',
    ]);
  });

  it('returns nothing if all tests passed', () => {
    expect(
      formatFailures([
        { ...results(1, 0), testResults: [file('/a.test.ts', 'passed', [test('a', 'passed')])] },
      ]),
    ).toEqual([]);
  });
});

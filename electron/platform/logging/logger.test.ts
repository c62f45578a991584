import { expect, it } from 'vitest';
import { createLogger, formatRecord } from './logger.ts';

function capture(level = 'info') {
  const lines: string[] = [];
  return { lines, log: createLogger([(record) => void lines.push(formatRecord(record))], level) };
}

it('writes the time, the level and the message as given', () => {
  const { log, lines } = capture();
  log.warn('Cannot reach "fe80::1%sit0".');
  expect(lines).toEqual([expect.stringMatching(/^\d{4}-\S+Z WARN Cannot reach "fe80::1%sit0"\.$/)]);
});

it.each([
  ['warn', 1],
  ['unknown', 2],
])('filters by the level "%s"', (level, count) => {
  const { log, lines } = capture(level);
  log.info('Started.');
  log.warn('Slow.');
  expect(lines).toHaveLength(count);
});

it('scrubs secrets from errors, and omits the stack from warnings', () => {
  const { log, lines } = capture();
  const err = new Error('bad token q3Vx81mKd0LwZt7hB5nYc2GfA9s');
  log.warn({ err }, 'Failed.');
  log.error({ err }, 'Failed.');
  expect(lines[0]).toMatch(/WARN Failed\. Error: bad token \[key\]$/);
  expect(lines[1]).toMatch(/ERROR Failed\. Error: bad token \[key\]\n +at /);
});

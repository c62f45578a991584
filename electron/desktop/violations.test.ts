import { expect, it } from 'vitest';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { createViolationReporter } from './violations.ts';

function setup() {
  const messages: string[] = [];
  let now = 0;
  const reportViolation = createViolationReporter(testLogger(messages), () => now);
  return { sentences: messages, breach: reportViolation, pass: (ms: number) => (now += ms) };
}

it('logs a violation', () => {
  const { sentences: messages, breach: reportViolation } = setup();
  reportViolation('asked for the camera');
  expect(messages).toEqual(['Policy violation: the renderer asked for the camera.']);
});

it('logs 20 violations a minute and only counts the rest', () => {
  const { sentences: messages, breach: reportViolation, pass } = setup();
  for (let n = 0; n < 1_000; n += 1) reportViolation('asked for the camera');
  expect(messages).toHaveLength(20);
  pass(60_000);
  reportViolation('went elsewhere');
  expect(messages.slice(20)).toEqual([
    'Suppressed 980 more policy violations.',
    'Policy violation: the renderer went elsewhere.',
  ]);
});

it('omits the summary if nothing was suppressed', () => {
  const { sentences: messages, breach: reportViolation, pass } = setup();
  reportViolation('a');
  pass(60_000);
  reportViolation('b');
  expect(messages).toHaveLength(2);
});

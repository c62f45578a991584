import { expect, it } from 'vitest';
import { testLogger } from '../logging/testing/test-logger.ts';
import { createBreaches } from './breaches.ts';

function logged() {
  const sentences: string[] = [];
  let now = 0;
  const breach = createBreaches(testLogger(sentences), () => now);
  return { sentences, breach, pass: (ms: number) => (now += ms) };
}

it("logs a violation", () => {
  const { sentences, breach } = logged();
  breach('asked for the camera');
  expect(sentences).toEqual(['Policy violation: the renderer asked for the camera.']);
});

it("logs 20 violations a minute and only counts the rest", () => {
  const { sentences, breach, pass } = logged();
  for (let n = 0; n < 1_000; n += 1) breach('asked for the camera');
  expect(sentences).toHaveLength(20);
  pass(60_000);
  breach('went elsewhere');
  expect(sentences.slice(20)).toEqual([
    'Suppressed 980 more policy violations.',
    'Policy violation: the renderer went elsewhere.',
  ]);
});

it("omits the summary if nothing was suppressed", () => {
  const { sentences, breach, pass } = logged();
  breach('a');
  pass(60_000);
  breach('b');
  expect(sentences).toHaveLength(2);
});

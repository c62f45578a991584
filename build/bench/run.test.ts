import { describe, expect, it } from 'vitest';
import type { Part } from './part.ts';
import { type Outcome, run } from './run.ts';
import { figureOf } from './spread.ts';
import { tables } from './words.ts';

const [FIRST, LAST] = [figureOf('a start', 'ms', [700]), figureOf('memory', 'MB', [90])];
const CAUSE = new Error('The disk is full.');
const PARTS: readonly Part[] = [
  { name: 'first', minutes: 1, measure: () => Promise.resolve([FIRST]) },
  { name: 'broken', minutes: 1, measure: () => Promise.reject(CAUSE) },
  { name: 'last', minutes: 1, measure: () => Promise.resolve([LAST]) },
];

async function outcomes(): Promise<readonly Outcome[]> {
  const all: Outcome[] = [];
  for await (const outcome of run(PARTS, { rounds: 1, againstEtcd: false }, () => undefined))
    all.push(outcome);
  return all;
}

describe('a run of the benchmark in which a part fails', () => {
  it('has the figures of the parts before and behind it', async () => {
    const [first, , last] = await outcomes();
    expect([first, last]).toEqual([{ results: [FIRST] }, { results: [LAST] }]);
  });

  it('says which part it was, and why', async () => {
    const [, broken] = await outcomes();
    expect(broken?.failure).toEqual({ cause: CAUSE });
    expect(tables(broken?.results ?? [])).toMatch(/broken.*failed: The disk is full/);
  });
});

import { expect, it } from 'vitest';
import { levelsOf, type Sample } from './levels.ts';

/** A healthy run, with a snapshot after each 200 prints, and printers that come and go. */
function sampleAt(prints: number): Sample {
  const sinceSnapshot = prints % 200;
  const connections = (prints * 7) % 30;
  return {
    prints,
    heap: 70e6 + 3_000 * prints + 20_000 * sinceSnapshot,
    resident: 180e6 + 3_000 * prints,
    openFiles: 30 + connections,
    handles: 20 + connections,
    log: 4e6 + 20_000 * sinceSnapshot,
    snapshots: 3_000 * (prints - sinceSnapshot),
    otherFiles: 6e6,
    lastIndex: 20 * prints,
    snapshotIndex: 20 * (prints - sinceSnapshot),
    cpuSeconds: prints / 10,
  };
}

function exceeded(key: keyof Sample, extra: (prints: number) => number): string[] {
  const samples = Array.from({ length: 100 }, (_, n) => sampleAt(20 * (n + 1)));
  return levelsOf(samples.map((sample) => ({ ...sample, [key]: sample[key] + extra(sample.prints) })))
    .filter(({ value, limit }) => !(value <= limit))
    .map(({ name }) => name);
}

it('accepts history that grows with the prints', () => {
  expect(exceeded('heap', () => 0)).toEqual([]);
});

it.each([
  ['heap', 12_000, /heap/],
  ['resident', 50_000, /resident/],
  ['openFiles', 0.05, /open files/],
  ['handles', 0.05, /handles/],
  ['log', 20_000, /log/],
  ['otherFiles', 100, /other files/],
] as const)('notices a leak in %s of %d for each print', (key, perPrint, name) => {
  expect(exceeded(key, (prints) => perPrint * prints)).toEqual([expect.stringMatching(name)]);
});

it('notices records that grow with the history', () => {
  expect(exceeded('snapshots', (prints) => prints ** 2)).toEqual([expect.stringMatching(/snapshot/)]);
});

import { describe, expect, it } from 'vitest';
import { bestFixed, bestPossible, type Slice } from './testing/days/upper-bound.ts';

/** Each word is one time unit, and its letters are the machines that are on. */
function parseSchedule(schedule: string): Slice[] {
  return schedule.split(' ').map((word) => ({
    ms: 1,
    on: Array.from(word).reduce((mask, letter) => mask | (1 << 'ABCDE'.indexOf(letter)), 0),
  }));
}

describe('upper bound on availability', () => {
  const best = (schedule: string, sizes = [3]) => bestPossible(parseSchedule(schedule), 5, sizes);

  it.each([
    ['two of three are on all the time', 'AB AB AB', 3],
    ['machines hand over to each other', 'ABC BCD CDE DE', 4],
    ['a machine that will return stays a voter overnight', 'ABC BC B AB', 3],
    ['a single machine has no quorum', 'ABC A A AB', 2],
    ['none of the previous voters is on', 'AB CD', 1],
    ['it is worth waiting for the longer day', 'AB CD CD CD', 3],
    ['voters cannot change without a quorum', 'ABC AD DE DE', 3],
    ['no two machines are ever on together', 'A B C', 0],
  ])('is correct when %s', (_, schedule, hours) => {
    expect(best(schedule)).toBe(hours);
  });

  it('depends on the number of voters at a shift change', () => {
    expect(best('ABC CDE')).toBe(2);
    expect(best('ABC CDE', [5])).toBe(2);
    expect(best('AB CDE', [5])).toBe(1);
  });

  it('exceeds that of a fixed voter set', () => {
    expect(bestFixed(parseSchedule('ABC BCD CDE DE'), 5, 3)).toBe(3);
  });
});

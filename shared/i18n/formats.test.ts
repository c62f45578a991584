import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from './translator.ts';

const { fullTimestamp, grams, megabytes, timestamp, roundedWeight, duration } = ENGLISH;
const german = createTranslator({ language: 'de', locale: 'de' });

describe('amounts', () => {
  it('formats grams exactly', () => {
    expect(grams(12_500)).toBe('12.5 g');
    expect(grams(1)).toBe('0.001 g');
  });

  it('follows the locale', () => {
    expect(german.grams(12_500)).toBe('12,5 g');
    expect(german.roundedWeight(21_404_000)).toBe('21,4 kg');
    expect([german, ENGLISH].map(({ money }) => money(1_234_567))).toEqual(['12.345,67', '12,345.67']);
  });

  it('does not group four digits, since 1.000 g could be read as one gram', () => {
    expect(german.grams(1_000_000)).toBe('1000 g');
  });

  it('formats file sizes in megabytes', () => {
    expect([4, 1.5].map((size) => megabytes(size * 1024 * 1024))).toEqual(['4 MB', '1.5 MB']);
  });

  it('rounds list weights and switches to kilograms above 1 kg', () => {
    expect(roundedWeight(412_500)).toBe('413 g');
    expect(roundedWeight(1_000_400)).toBe('1000 g');
    expect(roundedWeight(4_870)).toBe('4.9 g');
    expect(roundedWeight(21_404_000)).toBe('21.4 kg');
  });
});

describe('durations', () => {
  const second = 1_000;
  const minute = 60_000;
  const hour = 3_600_000;
  const day = 86_400_000;

  it.each([
    [0, '0 s'],
    [59 * second + 999, '59 s'],
    [minute, '1 min'],
    [hour - 1, '59 min'],
    [3 * hour + 5 * minute, '3 h 05 min'],
    [day - 1, '23 h 59 min'],
    [day, '1 day'],
    [2 * day, '2 days'],
    // Happens if another workstation's clock is ahead.
    [-5 * second, '0 s'],
  ])('formats %i ms as %s', (ms, expected) => {
    expect(duration(ms)).toBe(expected);
  });

  it('formats any number of milliseconds', async () => {
    await fc.assert(
      fc.property(fc.integer(), (ms) => {
        expect(duration(ms)).toMatch(/^\d+ (s|min|h \d\d min|days?)$/);
      }),
    );
  });
});

describe('timestamps', () => {
  const noon = new Date(2026, 2, 14, 12, 0).getTime();

  it('shows only the time for today and adds the date otherwise', () => {
    const morning = new Date(2026, 2, 14, 8, 30).getTime();
    const yesterday = new Date(2026, 2, 13, 8, 30).getTime();
    expect(timestamp(morning, noon)).toMatch(/30/);
    expect(timestamp(morning, noon)).not.toMatch(/14/);
    expect(timestamp(yesterday, noon)).toMatch(/13/);
  });

  it('adds the year to distant dates, so that typos stand out', () => {
    expect(timestamp(new Date(2062, 2, 15).getTime(), noon)).toMatch(/2062/);
    expect(timestamp(new Date(2025, 2, 15).getTime(), noon)).toMatch(/2025/);
    expect(timestamp(new Date(2025, 11, 30).getTime(), noon)).not.toMatch(/2025/);
  });

  it('includes the year in the full format', () => {
    expect(fullTimestamp(noon)).toMatch(/2026/);
  });
});

describe('lists', () => {
  it('joins names with a conjunction', () => {
    expect([[], ['A'], ['A', 'B'], ['A', 'B', 'C']].map(ENGLISH.andList)).toEqual([
      '',
      'A',
      'A and B',
      'A, B and C',
    ]);
    expect(german.orList(['A', 'B', 'C'])).toBe('A, B oder C');
  });
});

it('says how long ago something was', () => {
  const hours = [-1, 1.5, 47.9, 80];
  expect(hours.map((age) => ENGLISH.ago(0, age * 3_600_000))).toEqual([
    '0 minutes ago',
    '90 minutes ago',
    '47 hours ago',
    '3 days ago',
  ]);
  expect(german.ago(0, 80 * 3_600_000)).toBe('vor 3 Tagen');
});

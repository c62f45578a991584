import { describe, expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatLagHistory, lagPath, POINTS, withLag } from './lag-history.ts';

const SIZE = { width: 61, height: 23 };

describe('lag history', () => {
  it('keeps a fixed number of samples, newest last', () => {
    const many = Array.from({ length: 100 }, (_, n) => n).reduce<readonly (number | null)[]>(withLag, []);
    expect(many).toHaveLength(POINTS);
    expect(many.at(-1)).toBe(99);
  });

  it('draws zero lag along the bottom', () => {
    expect(lagPath([0, 0], SIZE)).toBe('M57.5 21.5h0L59.5 21.5');
  });

  it('scales to the largest lag without exaggerating a small one', () => {
    expect(lagPath([2_000], SIZE)).toBe('M59.5 1.5h0');
    expect(lagPath([1], SIZE)).toBe('M59.5 19.5h0');
  });

  it('leaves gaps for missing samples', () => {
    expect(lagPath([0, null, 0], SIZE)).toBe('M55.5 21.5h0M59.5 21.5h0');
    expect(lagPath([null], SIZE)).toBe('');
    expect(lagPath([], SIZE)).toBe('');
  });

  it.each([
    [[0, 0], 'Up to date for the last minute'],
    [[0, 1], 'At most 1 change behind in the last minute'],
    [[12_345, 0], 'At most 12,345 changes behind in the last minute'],
    [[0, null], 'Up to date for the last minute, with gaps in contact'],
    [[null], 'No contact in the last minute'],
  ])('formats %j as: %s', (lags, expected) => expect(formatLagHistory(ENGLISH, lags)).toBe(expected));
});

import { describe, expect, it } from 'vitest';
import { createTranslate } from './translate.ts';

describe('createTranslate', () => {
  const german = createTranslate('de');

  it('translates catalogue text and keeps interpolated values', () => {
    expect(german('This cannot be undone.')).toBe('Das lässt sich nicht rückgängig machen.');
    expect(german('MK4S-1 is still printing J-0001.')).toBe('MK4S-1 druckt noch J-0001.');
  });

  it('returns unknown text unchanged', () => {
    expect(german('MK4S-1')).toBe('MK4S-1');
  });

  it('returns English unchanged', () => {
    expect(createTranslate('en')('Jobs')).toBe('Jobs');
  });
});

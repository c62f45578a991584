import { describe, expect, it } from 'vitest';
import { sayIn } from './say.ts';

describe('a text in another language', () => {
  const german = sayIn('de');

  it('is the catalogue’s, with what is filled in as it is', () => {
    expect(german('This cannot be undone.')).toBe('Das lässt sich nicht rückgängig machen.');
    expect(german('MK4S-1 is still printing J-0001.')).toBe('MK4S-1 druckt noch J-0001.');
  });

  it('is itself where the catalogue does not have it', () => {
    expect(german('MK4S-1')).toBe('MK4S-1');
  });

  it('is itself in English', () => {
    expect(sayIn('en')('Jobs')).toBe('Jobs');
  });
});

import { describe, expect, it } from 'vitest';
import { asTexts, FIRST, fromTexts, goTo } from './weighing.ts';

describe('weighing spool by spool', () => {
  const there = { at: 2, weight: '640', withReel: true, weighed: 1 };

  it('goes on with an empty field, weighed in the same way', () => {
    expect(goTo(there, 3, 2)).toEqual({ at: 3, weight: '', withReel: true, weighed: 2 });
    expect(goTo(there, -1)).toMatchObject({ at: 0, weighed: 1 });
  });

  it('is where it was after a reload', () => {
    expect(fromTexts(asTexts(there))).toEqual(there);
    expect(fromTexts({})).toEqual(FIRST);
  });
});

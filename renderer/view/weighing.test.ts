import { describe, expect, it } from 'vitest';
import { asTexts, FIRST, fromTexts, goTo } from './weighing.ts';

describe("bulk weighing", () => {
  const there = { at: 2, weight: '640', withReel: true, weighed: 1 };

  it("clears the weight and keeps the reel setting for the next spool", () => {
    expect(goTo(there, 3, 2)).toEqual({ at: 3, weight: '', withReel: true, weighed: 2 });
    expect(goTo(there, -1)).toMatchObject({ at: 0, weighed: 1 });
  });

  it("round-trips through draft values", () => {
    expect(fromTexts(asTexts(there))).toEqual(there);
    expect(fromTexts({})).toEqual(FIRST);
  });
});

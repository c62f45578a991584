import { describe, expect, it } from 'vitest';
import { toDraftValues, fromDraftValues, goToSpool } from './weighing-state.ts';

describe('bulk weighing', () => {
  const state = { at: 2, weight: '640', withReel: true, weighed: 1 };

  it('clears the weight and keeps the reel setting for the next spool', () => {
    expect(goToSpool(state, 3, 2)).toEqual({ at: 3, weight: '', withReel: true, weighed: 2 });
    expect(goToSpool(state, -1)).toMatchObject({ at: 0, weighed: 1 });
  });

  it('round-trips through draft values', () => {
    expect(fromDraftValues(toDraftValues(state))).toEqual(state);
    expect(fromDraftValues({})).toEqual({ at: 0, weight: '', withReel: false, weighed: 0 });
  });
});

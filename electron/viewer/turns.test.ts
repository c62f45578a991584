import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { leaveTurnFree, MAX_FREE_TURNS, ownTurn } from './turns.ts';

it('long work gets a turn though each is asked to be left free', async () => {
  const work = { isDone: false };
  void ownTurn().then(() => (work.isDone = true));
  let turns = 0;
  for (; !work.isDone && turns < 100; turns++) {
    leaveTurnFree();
    await turn();
  }
  expect(turns).toBe(MAX_FREE_TURNS + 1);
});

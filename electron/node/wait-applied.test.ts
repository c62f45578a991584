import { expect, it } from 'vitest';
import { waitForApplied } from './wait-applied.ts';
import type { Watcher } from '../api/workstation-interface.ts';

function fakeState() {
  const watchers = new Set<Watcher>();
  let index = 0;
  return {
    watchers,
    appliedIndex: () => index,
    watch: (watcher: Watcher) => {
      watchers.add(watcher);
      return () => watchers.delete(watcher);
    },
    goTo(next: number, how: 'changes' | 'reset') {
      const batch = { from: index, to: next, changes: [], appends: [] };
      index = next;
      for (const watcher of [...watchers]) {
        if (how === 'reset') watcher.reset();
        else watcher.changes(batch);
      }
    },
  };
}

it('resolves once entries or a snapshot reach the index, then unsubscribes', async () => {
  const state = fakeState();
  let done = false;
  const waiting = waitForApplied(state, 10).then(() => (done = true));
  state.goTo(4, 'reset');
  state.goTo(9, 'changes');
  await Promise.resolve();
  expect(done).toBe(false);
  state.goTo(12, 'changes');
  await waiting;
  expect(state.watchers.size).toBe(0);
});

it('resolves immediately if the index is already applied', async () => {
  const state = fakeState();
  await waitForApplied(state, 0);
  expect(state.watchers.size).toBe(0);
});

import { expect, it } from 'vitest';
import { LocalState } from './local-state.ts';
import { StateMachine } from './state-machine.ts';
import { writeSnapshot } from '../snapshots/snapshots.ts';
import { defaultTiming } from '../options.ts';
import { logOf, stateOf } from '../testing/logs.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';

it('continues when a second snapshot replaces the first before it is loaded', async () => {
  const log = logOf(Array.from({ length: 20 }, (_, n) => ({ type: 'open', node: `${n}`, session: `${n}` })));
  const storage = new MemoryStorage();
  const source = new StateMachine();
  const metas = [5, 12].map((end) => {
    for (const entry of log.slice(source.index, end)) source.apply(entry);
    return source.freeze().meta;
  });
  await writeSnapshot(storage, source.freeze(), () => true);

  const failures: unknown[] = [];
  let resets = 0;
  const state = new LocalState(storage, defaultTiming, null, {
    changes: () => undefined,
    reset: () => (resets += 1),
    roster: () => undefined,
    outcome: () => undefined,
    checkpoint: () => undefined,
    applied: () => undefined,
    behind: () => undefined,
    shouldDefer: () => false,
    now: () => 0,
    compacted: () => undefined,
    dropped: () => undefined,
    failed: (cause) => failures.push(cause),
  });
  state.restore(metas[0]!);
  state.apply(log.slice(5, 9));
  state.restore(metas[1]!);
  state.apply(log.slice(12));
  await expect.poll(() => state.machine.index).toBe(log.length);
  expect(failures).toEqual([]);
  expect(resets).toBe(1);
  for (const entry of log.slice(12)) source.apply(entry);
  expect(stateOf(state.machine)).toEqual(stateOf(source));
});

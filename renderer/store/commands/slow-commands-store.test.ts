import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { create } from 'zustand';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { PendingCommands } from './pending-store.ts';
import { trackSlowCommands, SLOW_MS } from './slow-commands-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const weigh = (id: string): CommandInput => ({ type: 'spool.weigh', id, remainingMg: 1 });

it('reports a command after one second, until it completes', () => {
  const pendingCommands = create<PendingCommands>()(() => ({ byKey: new Map() }));
  const slow = create<{ commands: readonly CommandInput[] }>()(() => ({ commands: [] }));
  const stop = trackSlowCommands(pendingCommands, slow);
  const setPending = (...ids: string[]) =>
    pendingCommands.setState({ byKey: new Map(ids.map((id) => [id, weigh(id)])) });
  const slowCommands = () => slow.getState().commands;

  setPending('A');
  vi.advanceTimersByTime(SLOW_MS - 1);
  expect(slowCommands()).toEqual([]);
  setPending('A', 'B');
  vi.advanceTimersByTime(1);
  expect(slowCommands()).toEqual([weigh('A')]);
  vi.advanceTimersByTime(SLOW_MS);
  expect(slowCommands()).toEqual([weigh('A'), weigh('B')]);
  setPending('B');
  expect(slowCommands()).toEqual([weigh('B')]);
  setPending();
  expect(slowCommands()).toEqual([]);
  stop();
});

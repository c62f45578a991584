import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { create } from 'zustand';
import type { CommandInput } from '../../shared/domain/commands.ts';
import type { Pendings } from './pendings.ts';
import { followSlow, SLOW_MS } from './slow-pendings.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const weigh = (id: string): CommandInput => ({ type: 'spool.weigh', id, remainingMg: 1 });

it("reports a command after one second, until it completes", () => {
  const pendings = create<Pendings>()(() => ({ byKey: new Map() }));
  const slow = create<{ commands: readonly CommandInput[] }>()(() => ({ commands: [] }));
  const stop = followSlow(pendings, slow);
  const waits = (...ids: string[]) => pendings.setState({ byKey: new Map(ids.map((id) => [id, weigh(id)])) });
  const told = () => slow.getState().commands;

  waits('A');
  vi.advanceTimersByTime(SLOW_MS - 1);
  expect(told()).toEqual([]);
  waits('A', 'B');
  vi.advanceTimersByTime(1);
  expect(told()).toEqual([weigh('A')]);
  vi.advanceTimersByTime(SLOW_MS);
  expect(told()).toEqual([weigh('A'), weigh('B')]);
  waits('B');
  expect(told()).toEqual([weigh('B')]);
  waits();
  expect(told()).toEqual([]);
  stop();
});

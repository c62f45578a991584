import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { aJob, table } from '../../test/support/records.ts';
import { selectAvailableMoves, selectPendingMoves, withMoves } from './optimistic-queue.ts';

const QUEUE = ['J-1', 'J-2', 'J-3'].map((id, rank) => aJob({ id, rank }));

/** Returns the displayed order while these commands are in flight. */
function displayedOrder(...commands: readonly CommandInput[]): string {
  const byKey = new Map(commands.map((command, n) => [`key-${n}`, command]));
  return withMoves(QUEUE, selectPendingMoves({ byKey }))
    .map(({ id }) => id)
    .join(' ');
}

it('shows a move optimistically while it is pending', () => {
  expect(displayedOrder({ type: 'job.move', id: 'J-3', before: 'J-1' })).toBe('J-3 J-1 J-2');
  expect(displayedOrder()).toBe('J-1 J-2 J-3');
});

it('applies pending moves in order and ignores other commands', () => {
  expect(
    displayedOrder(
      { type: 'job.move', id: 'J-1', before: null },
      { type: 'job.hold', id: 'J-2', held: true },
      { type: 'job.move', id: 'J-3', before: 'J-2' },
    ),
  ).toBe('J-3 J-2 J-1');
});

it('computes the next move from the optimistic position', () => {
  const tables = Object.assign(new ShopTables(), { jobs: table(...QUEUE) });
  const first = selectAvailableMoves(tables, { byKey: new Map() }, 'J-3');
  expect(first.up).toBe('J-2');
  const inFlight = new Map([['key', { type: 'job.move', id: 'J-3', before: 'J-2' }] as const]);
  expect(selectAvailableMoves(tables, { byKey: inFlight }, 'J-3')).toEqual({
    top: 'J-1',
    up: 'J-1',
    down: null,
  });
});

it('skips running jobs when moving a queued job', () => {
  const printing = aJob({ id: 'J-0', rank: 1.5, status: 'Running', copies: 3, running: 1 });
  const tables = Object.assign(new ShopTables(), { jobs: table(...QUEUE, printing) });
  const none = { byKey: new Map() };
  expect(selectAvailableMoves(tables, none, 'J-3')).toEqual({ top: 'J-1', up: 'J-2' });
  // Its remaining copies are still queued.
  expect(selectAvailableMoves(tables, none, 'J-0')).toEqual({ top: 'J-1', up: 'J-2', down: null });
  const alone = Object.assign(new ShopTables(), { jobs: table(...QUEUE, { ...printing, copies: 1 }) });
  expect(selectAvailableMoves(alone, none, 'J-0')).toEqual({});
});

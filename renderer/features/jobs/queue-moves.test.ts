import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Job } from '#shared/domain/model.ts';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { aJob } from '../../test/support/records.ts';
import { formatDragCancel, formatDragOver, formatDragStart, formatDragEnd } from './format-reorder.ts';
import { getMoveEffects, dropOn, applyMove, availableMoves } from './queue-moves.ts';

const ids = (queue: readonly Job[]) => queue.map(({ id }) => id).join(' ');
const DUE = Date.UTC(2026, 10, 30, 12);

/** High priority: J-1 (with a due date) and J-2. Normal: J-3 and J-4. */
const QUEUE = [
  aJob({ id: 'J-1', file: 'J-1.3mf', priority: 1, dueAt: DUE, orderDueAt: DUE, rank: 9 }),
  aJob({ id: 'J-2', file: 'J-2.3mf', priority: 1, rank: 1 }),
  aJob({ id: 'J-3', file: 'J-3.3mf', rank: 2 }),
  aJob({ id: 'J-4', file: 'J-4.3mf', rank: 3 }),
];

describe('a dragged job', () => {
  it('lands before the target when dragged up, and after it when dragged down', () => {
    expect(dropOn(QUEUE, 'J-4', 'J-2')).toEqual({ id: 'J-4', before: 'J-2' });
    expect(dropOn(QUEUE, 'J-1', 'J-2')).toEqual({ id: 'J-1', before: 'J-3' });
    expect(dropOn(QUEUE, 'J-3', 'J-4')).toEqual({ id: 'J-3', before: null });
  });

  it('does not move onto itself, a missing job or past a lower priority', () => {
    expect(dropOn(QUEUE, 'J-4', 'J-4')).toBeNull();
    expect(dropOn(QUEUE, 'J-4', 'gone')).toBeNull();
    expect(dropOn(QUEUE, 'gone', 'J-4')).toBeNull();
    // It is already last in its priority.
    expect(dropOn(QUEUE, 'J-2', 'J-4')).toBeNull();
    expect(dropOn(QUEUE, 'J-1', 'J-4')).toEqual({ id: 'J-1', before: null });
  });

  it('inherits the priority and sort date of the next job', () => {
    expect(getMoveEffects(QUEUE, { id: 'J-4', before: 'J-2' })).toEqual({ priority: 1, sortDate: null });
    expect(getMoveEffects(QUEUE, { id: 'J-4', before: 'J-1' })).toEqual({
      priority: 1,
      sortDate: { at: DUE, dueAt: null },
    });
    expect(getMoveEffects(QUEUE, { id: 'J-1', before: null })).toEqual({
      priority: null,
      sortDate: { at: null, dueAt: DUE },
    });
    expect(getMoveEffects(QUEUE, { id: 'J-2', before: null })).toEqual({ priority: null, sortDate: null });
  });
});

it('predicts the same order as the state machine', async () => {
  const jobs = fc.uniqueArray(
    fc.record({
      id: fc.integer({ min: 1, max: 30 }).map((n) => `J-${n}`),
      priority: fc.integer({ min: -1, max: 1 }),
      orderDueAt: fc.constantFrom(null, 1_000, 2_000),
      rank: fc.integer({ min: 0, max: 5 }),
    }),
    { selector: ({ id }) => id, minLength: 1, maxLength: 10 },
  );
  await fc.assert(
    fc.property(jobs, fc.nat(), fc.nat(), (some, from, to) => {
      const queue = some
        .map((fields) => aJob({ ...fields, printer: null, spool: null, material: 'PLA' }))
        .sort(inQueueOrder);
      const id = queue[from % queue.length]!.id;
      const before = to % (queue.length + 1) === 0 ? null : queue[to % queue.length]!.id;
      const tables = new Tables();
      tables.commit(queue.map((entity) => ({ table: 'jobs' as const, id: entity.id, entity })));
      const command = CommandSchema.parse({ type: 'job.move', id, before });
      const actor = { operator: '', workstation: '' };
      const result = apply(tables, command, { at: 1, index: 1, actor });
      expect(result.answer.ok).toBe(true);
      tables.commit(result.changes);
      const after = [...tables.jobs.values()].sort(inQueueOrder);
      const shown = applyMove(queue, { id, before });
      expect(ids(shown)).toBe(ids(after));
      const sortedBy = ({ priority, orderDueAt }: Job) => [priority, orderDueAt];
      expect(shown.map(sortedBy)).toEqual(after.map(sortedBy));
    }),
  );
});

it('offers moves before another job or to the end of the priority', () => {
  const jobs = ['J-1', 'J-2', 'J-3'].map((id, rank) => aJob({ id, rank }));
  const queue = [...jobs, aJob({ id: 'J-4', priority: -1 })];
  expect(availableMoves(queue, 'J-1')).toEqual({ down: 'J-3', bottom: null });
  expect(availableMoves(queue, 'J-2')).toEqual({ top: 'J-1', up: 'J-1', down: 'J-4' });
  // A job cannot move below one of lower priority.
  expect(availableMoves(queue, 'J-3')).toEqual({ top: 'J-1', up: 'J-2' });
  expect(availableMoves(queue, 'J-4')).toEqual({ top: 'J-1', up: 'J-3' });
  expect(availableMoves(queue, 'gone')).toEqual({});
  expect(availableMoves(jobs.slice(0, 2), 'J-1')).toEqual({ down: null });
});

it('ignores a move that refers to a missing job', () => {
  expect(applyMove(QUEUE, { id: 'gone', before: 'J-1' })).toBe(QUEUE);
  expect(applyMove(QUEUE, { id: 'J-4', before: 'gone' })).toBe(QUEUE);
});

describe('announcements', () => {
  const german = createTranslator({ language: 'de', locale: 'de' });

  it('give the current and target positions', () => {
    expect(formatDragStart(ENGLISH, QUEUE, 'J-3')).toBe('Job J-3.3mf picked up, position 3 of 4.');
    expect(formatDragOver(ENGLISH, QUEUE, 'J-1', 'J-2')).toMatch(/^Position 2 of 4, before J-3\.3mf\. /);
    expect(formatDragOver(ENGLISH, QUEUE, 'J-3', 'J-4')).toBe('Position 4 of 4, last in its priority.');
    expect(formatDragOver(ENGLISH, QUEUE, 'J-3', 'J-3')).toBe('Position 3 of 4, unchanged.');
    expect(formatDragCancel(german, QUEUE, 'J-3')).toBe(
      'Verschieben abgebrochen: Auftrag J-3.3mf bleibt an Stelle 3 von 4.',
    );
  });

  it('describe changes to the priority and sort date', () => {
    expect(formatDragEnd(ENGLISH, QUEUE, 'J-4', 'J-2')).toBe(
      'Job J-4.3mf dropped at position 2 of 4. Priority changes to High.',
    );
    expect(formatDragEnd(ENGLISH, QUEUE, 'J-4', 'J-1')).toMatch(
      /position 1 of 4\. Priority changes to High\. It is sorted as if due Nov 30, 2026, /,
    );
    const dueLater = QUEUE.map((job) => (job.id === 'J-4' ? { ...job, dueAt: DUE + 1, rank: 3 } : job));
    expect(formatDragEnd(ENGLISH, dueLater, 'J-4', 'J-1')).toMatch(
      /due Nov 30, .*; its due date does not change\.$/,
    );
    expect(formatDragEnd(ENGLISH, QUEUE, 'J-1', 'J-2')).toMatch(
      /as if it had no due date; its due date does not change\.$/,
    );
    const moved = QUEUE.map((job) => (job.id === 'J-1' ? { ...job, dueAt: null } : job));
    expect(formatDragEnd(ENGLISH, moved, 'J-1', 'J-2')).toMatch(
      /with the jobs that have no due date again\.$/,
    );
    const back = QUEUE.map((job) => (job.id === 'J-2' ? { ...job, dueAt: DUE } : job));
    expect(formatDragEnd(ENGLISH, back, 'J-2', 'J-1')).toMatch(/by its own due date again\.$/);
    expect(formatDragEnd(ENGLISH, QUEUE, 'J-2', 'J-4')).toBe('Job J-2.3mf stays at position 2 of 4.');
    expect(formatDragOver(german, QUEUE, 'J-2', 'J-4')).toBe(
      'Stelle 2 von 4, wo er war. Hinter Aufträgen niedrigerer Priorität ist kein Platz für ihn.',
    );
  });
});

import { expect, it } from 'vitest';
import type { Activity } from '#shared/domain/model.ts';
import { mayEndMidBatch } from './activity-batches.ts';

const at = (at: number): Activity => ({
  id: String(at),
  at,
  operator: 'Ada',
  workstation: 'Bench',
  action: 'spool.create',
  note: '',
  undoes: null,
  changes: [],
});

it('detects whether a list may end inside a batch', () => {
  expect(mayEndMidBatch([at(9), at(7), at(7)])).toBe(true);
  expect(mayEndMidBatch([at(7), at(7), at(5)])).toBe(false);
  expect(mayEndMidBatch([at(7)])).toBe(false);
  expect(mayEndMidBatch([])).toBe(false);
});

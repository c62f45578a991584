import { expect, it, vi } from 'vitest';
import { fileId, fileRecord } from '#shared/domain/testing/files.ts';
import { plan, type Situation } from './plan.ts';

/** Plans for workstation `a`. Files have 1,000 bytes and are given oldest first, with one letter for each holder. */
function stepsFor(holders: Record<string, string>, overrides: Partial<Situation> = {}): string[] {
  const files = Object.entries(holders).map(([name, letters], createdAt) =>
    fileRecord(name, { createdAt, holders: letters.split('') }),
  );
  return plan({
    self: 'a',
    members: new Set('abcd'),
    reachable: new Set('bc'),
    files: new Map(files.map((file) => [file.id, file])),
    isNeeded: (id) => id === fileId('queued'),
    stored: new Set(files.filter((file) => file.holders.includes('a')).map(({ id }) => id)),
    quotaBytes: Infinity,
    spareBytes: Infinity,
    ...overrides,
  }).map((step) => ('file' in step ? `${step.type} ${step.file.name}` : step.type));
}

it('fetches the files of open jobs, then those with one copy, then the newest, while they fit', () => {
  const files = { queued: 'bc', single: 'b', old: 'bc', recent: 'bc', unreachable: 'd' };
  expect(stepsFor(files)).toEqual(['fetch queued', 'fetch single', 'fetch recent', 'fetch old']);
  expect(stepsFor(files, { quotaBytes: 2_999 })).toEqual(['fetch queued', 'fetch single']);
  expect(stepsFor(files, { spareBytes: 1_000 })).toEqual(['fetch queued']);
});

it('evicts the oldest spare copy to make room, and then stops', () => {
  const quota = { quotaBytes: 3_000 };
  expect(stepsFor({ queued: 'bc', pair: 'ab', old: 'abc', recent: 'abc' }, quota)).toEqual([
    'evict old',
    'fetch queued',
  ]);
  expect(stepsFor({ queued: 'abc', pair: 'ab', old: 'bc', recent: 'abc' }, quota)).toEqual([]);
});

it('gives space back when the disk runs low', () => {
  expect(stepsFor({ old: 'abc', recent: 'abc' }, { spareBytes: -1 })).toEqual(['evict old']);
});

it('neither evicts nor exceeds the quota while another holder is off', () => {
  expect(stepsFor({ queued: 'bc', old: 'abd' }, { quotaBytes: 1_000 })).toEqual([]);
});

it('does not ask about the queue while every file is here', () => {
  const isNeeded = vi.fn(() => true);
  expect(stepsFor({ queued: 'abc', single: 'a' }, { isNeeded })).toEqual([]);
  expect(isNeeded).not.toHaveBeenCalled();
});

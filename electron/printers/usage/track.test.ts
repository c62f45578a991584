import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { follow, NEW_TRACK } from './track.ts';

it.each([
  { elapsedSeconds: 0, hasGap: false },
  { elapsedSeconds: 1, hasGap: false },
  { elapsedSeconds: 60, hasGap: true },
  { elapsedSeconds: null, hasGap: true },
])(
  'a run that is first seen behind its thumbnails, $elapsedSeconds s after its start, has a gap: $hasGap',
  ({ elapsedSeconds, hasGap }) => {
    const filePosition = { byte: 60_000, sizeBytes: 500_000 };
    const report = { ...OFFLINE_REPORT, state: 'printing' as const, filePosition, elapsedSeconds };
    expect(follow(NEW_TRACK, { report, ending: null, at: 0, previous: null }).hasGap).toBe(hasGap);
  },
);

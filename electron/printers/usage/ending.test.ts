import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { durationOf, stopOf } from './ending.ts';
import { NO_PLAN } from './plan.ts';
import { follow, NEW_TRACK } from './track.ts';

it('estimates an unseen cancellation, however short the clock makes the gap', () => {
  const plan = { ...NO_PLAN, estimateSeconds: 3_600 };
  const report = { ...OFFLINE_REPORT, state: 'printing', progress: 0.1, elapsedSeconds: 360 } as const;
  const seen = follow(NEW_TRACK, { report, ending: null, at: 0, previous: null });
  const track = follow(seen, { report: OFFLINE_REPORT, ending: 'stopped', at: 10_000, previous: null });
  const stop = stopOf(track, plan);
  expect(stop).toEqual({ place: 0.1, source: 'estimated' });
  expect(durationOf(track, plan, stop)).toEqual({ seconds: 360, source: 'estimated' });
});

import { expect, it, onTestFinished, vi } from 'vitest';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PrinterReport,
  type ReportedState,
} from '#shared/contract/printer-status.ts';
import { automaticShop } from '#shared/domain/testing/dispatch.ts';
import type { FIGURES } from '../drivers/readings.ts';
import { STALL_SAMPLE_MS } from './stall-timer.ts';
import { StatusStore } from './status-store.ts';

const figures = (n: number): Pick<PrinterReport, keyof typeof FIGURES> => ({
  temperatures: [{ heater: 'bed', actual: n, target: 60 }],
  progress: n / 10,
  elapsedSeconds: n,
  remainingSeconds: n,
  layer: n,
  filamentUsedMm: n,
  filePosition: { byte: n, sizeBytes: 10 },
});

it('marks a status as stalled once a blocker has lasted, even if it flaps, and until it has gone', () => {
  const shop = automaticShop('P1');
  const store = new StatusStore();
  let now = 0;
  const stalledAfter = (state: ReportedState, ms: number) => {
    const report = { ...OFFLINE_REPORT, state };
    store.update('P1', 'a', { ...NO_CONNECTION_STATUS, revision: 0, connected: true, silent: false, report });
    for (const end = now + ms; now < end; now += STALL_SAMPLE_MS) store.sampleStalls(shop, now);
    return store.statuses.get('P1')?.stalled;
  };
  expect([stalledAfter('busy', 10_000), stalledAfter('idle', 60_000)]).toEqual([false, false]);
  expect([stalledAfter('busy', 10_000), stalledAfter('idle', 2_000)]).toEqual([false, false]);
  expect([stalledAfter('offline', 10_000), stalledAfter('idle', 10_000)]).toEqual([true, false]);
});

it('takes over the figures of a reading, and anything else as an event', () => {
  const store = new StatusStore();
  const live = { ...NO_CONNECTION_STATUS, revision: 0, connected: true, silent: false };
  const first = { ...OFFLINE_REPORT, state: 'printing', ...figures(1) } as const;
  const report = { ...first, ...figures(2) };
  expect(store.update('P1', 'a', { ...live, report: first })).toBe(true);
  expect(store.update('P1', 'a', { ...live, report })).toBe(false);
  expect(store.statuses.get('P1')).toMatchObject(report);

  expect(store.update('P1', 'b', { ...live, report })).toBe(true);
  expect(store.update('P1', 'b', { ...live, camera: true, report })).toBe(true);
  expect(store.update('P1', 'b', { ...live, camera: true, silent: true, report })).toBe(true);
  expect(store.update('P1', 'b', { ...live, camera: true, report })).toBe(true);
  expect(store.statuses.get('P1')).toMatchObject({ owner: 'b', camera: true, stale: false });
});

it('knows since when a state has lasted only if it saw it begin', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = new StatusStore();
  const since = (state: ReportedState, at: number) => {
    vi.setSystemTime(at);
    const report = { ...OFFLINE_REPORT, state };
    store.update('P1', 'a', { ...NO_CONNECTION_STATUS, revision: 0, connected: true, silent: false, report });
    return store.statuses.get('P1')?.stateSince;
  };
  expect([since('printing', 1), since('paused', 2), since('paused', 3)]).toEqual([undefined, 2, 2]);
});

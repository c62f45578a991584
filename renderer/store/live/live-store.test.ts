import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { markStatusesStale, receiveStatuses, useLive } from './live-store.ts';

const SOURCE = { printer: 'P', owner: null, updatedAt: 0, stale: false };
const report = (more: Partial<PrinterStatus>) =>
  receiveStatuses({
    statuses: [{ ...OFFLINE_REPORT, ...NO_CONNECTION_STATUS, ...SOURCE, state: 'printing', ...more }],
    removed: [],
  });
const shown = () => useLive.getState().statuses.get('P');

beforeEach(() => {
  vi.useFakeTimers();
  receiveStatuses({ statuses: [], removed: ['P'] });
  report({ progress: 0.1 });
  report({ progress: 0.2 });
});
afterEach(() => vi.useRealTimers());

it('collects readings for a moment', () => {
  expect(shown()?.progress).toBe(0.1);
  vi.runAllTimers();
  expect(shown()?.progress).toBe(0.2);
});

it.each([
  ['a change of state', () => report({ state: 'error' }), 'error false'],
  ['a lost connection', markStatusesStale, 'printing true'],
  ['a removal', () => receiveStatuses({ statuses: [], removed: ['P'] }), 'undefined undefined'],
])('shows %s at once, and no earlier reading undoes it', (_name, act, expected) => {
  const summary = () => `${String(shown()?.state)} ${String(shown()?.stale)}`;
  act();
  expect(summary()).toBe(expected);
  vi.runAllTimers();
  expect(summary()).toBe(expected);
});

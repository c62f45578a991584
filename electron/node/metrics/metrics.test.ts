import { describe, expect, it, vi } from 'vitest';
import { type Health, NO_SHOP } from '#shared/contract/health.ts';
import { Metrics } from './metrics.ts';
import { residentBytes } from './process-gauges.ts';

const member = (id: string, fields: Partial<Health['members'][number]> = {}) => ({
  id,
  name: id.toUpperCase(),
  self: false,
  voter: true,
  leader: false,
  reachable: true,
  http: null,
  peerAddress: null,
  lag: 0,
  pinned: false,
  leaving: false,
  diskStalled: false,
  ...fields,
});

const shop: Health = {
  ...NO_SHOP,
  mode: 'degraded',
  members: [
    member('a', { self: true, lag: 500 }),
    member('b', { lag: 7 }),
    member('c', { reachable: false, lag: null }),
  ],
  staleMs: 1_500,
  details: {
    ...NO_SHOP.details,
    role: 'leader',
    term: 4,
    commitIndex: 90,
    appliedIndex: 80,
    drops: { 'backlog full': 3 },
    waiting: { answer: 5, append: 4, disk: 2, apply: 10 },
    backlogs: { b: 1_024 },
  },
};

/** Returns the value of one series in the Prometheus text. */
const valueOf = (text: string, line: string) => {
  const found = text.split('\n').find((row) => row.startsWith(`${line} `));
  return found === undefined ? undefined : Number(found.slice(line.length + 1));
};

describe('Metrics', () => {
  it('reports workstation and shop health', async () => {
    const text = await new Metrics().text(shop);
    const expected = {
      'printraft_mode{mode="degraded"}': 1,
      'printraft_mode{mode="healthy"}': 0,
      printraft_stale_seconds: 1.5,
      printraft_leader: 1,
      printraft_term: 4,
      printraft_commit_index: 90,
      printraft_applied_index: 80,
      printraft_lag_entries: 500,
      'printraft_peer_reachable{peer="B"}': 1,
      'printraft_peer_reachable{peer="C"}': 0,
      'printraft_peer_reachable{peer="A"}': undefined,
      'printraft_peer_lag_entries{peer="B"}': 7,
      'printraft_peer_lag_entries{peer="C"}': undefined,
      'printraft_peer_backlog_bytes{peer="B"}': 1_024,
      'printraft_queue_depth{queue="apply"}': 10,
      'printraft_dropped_total{reason="backlog full"}': 3,
    };
    const actual = Object.fromEntries(Object.keys(expected).map((line) => [line, valueOf(text, line)]));
    expect(actual).toEqual(expected);
  });

  it('starts drop counters at zero, so that the first drop shows as an increase', async () => {
    expect(await new Metrics().text(NO_SHOP)).toContain(
      'printraft_dropped_total{reason="own snapshot damaged"} 0',
    );
  });

  it('drops the series of removed members', async () => {
    const metrics = new Metrics();
    await metrics.text(shop);
    const text = await metrics.text({ ...shop, members: shop.members.slice(0, 1) });
    expect(valueOf(text, 'printraft_peer_reachable{peer="B"}')).toBeUndefined();
  });

  it('records latencies and leader changes', async () => {
    const metrics = new Metrics();
    for (const ms of [0.7, 3, 300]) metrics.recordWrite(ms);
    metrics.recordFsync(1.5);
    metrics.recordLeaderChange();
    const text = await metrics.text(NO_SHOP);
    expect(valueOf(text, 'printraft_write_seconds_bucket{le="0.001"}')).toBe(1);
    expect(valueOf(text, 'printraft_write_seconds_bucket{le="0.5"}')).toBe(3);
    expect(valueOf(text, 'printraft_write_seconds_sum')).toBeCloseTo(0.3037);
    expect(valueOf(text, 'printraft_fsync_seconds_bucket{le="0.002"}')).toBe(1);
    expect(valueOf(text, 'printraft_leader_changes_total')).toBe(1);
    expect(metrics.recentLatencies()).toMatchObject({
      write: { medianMs: 3, worstMs: 300 },
      disk: { medianMs: 1.5, worstMs: 1.5 },
    });
  });

  it('counts failed writes, starting at zero', async () => {
    const metrics = new Metrics();
    metrics.recordWriteFailure('unavailable');
    expect((await metrics.text(NO_SHOP)).match(/^printraft_write_failures_total.*/gm)).toEqual([
      'printraft_write_failures_total{outcome="unavailable"} 1',
      'printraft_write_failures_total{outcome="unknown"} 0',
    ]);
  });

  it('reports event loop delay without resetting it on scrape', async () => {
    const metrics = new Metrics();
    for (const ms of [0, 0.2, 300]) metrics.recordEventLoopDelay(ms);
    expect(metrics.recentLatencies().delayMs).toBeCloseTo(300, -1);
    for (const text of [await metrics.text(NO_SHOP), await metrics.text(NO_SHOP)]) {
      const within = (seconds: number) =>
        valueOf(text, `printraft_event_loop_delay_seconds_bucket{le="${seconds}"}`);
      expect([within(0.2), within(0.5)]).toEqual([2, 3]);
    }
  });

  it('reports the same memory usage as Details', async () => {
    // RSS changes between calls.
    const spy = vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(123_456_789);
    try {
      const text = await new Metrics().text(NO_SHOP);
      expect([valueOf(text, 'process_resident_memory_bytes'), residentBytes()]).toEqual([
        123_456_789, 123_456_789,
      ]);
    } finally {
      spy.mockRestore();
    }
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { workstationItems } from '#shared/attention/workstations.ts';
import type { OtherVersion } from '#shared/contract/health.ts';
import { computeHealth, warningsToReport } from './health.ts';
import type { HealthInputs } from './health.ts';

const address = { host: '127.0.0.1', port: 1 };

/** Inputs for node n-1 in a shop of `size`, connected to `reached` peers. */
function inputs(
  size: number,
  reached: number,
  { leader = true, leaderlessMs = 0, settled = true, split = false, forked = false } = {},
): HealthInputs {
  const ids = Array.from({ length: size }, (_, n) => `n-${n + 1}`);
  const core = {
    role: 'follower',
    term: 3,
    leader: leader ? 'n-1' : null,
    commit: 9,
    lastIndex: 9,
    damaged: false,
    configuration: { voters: ids, outgoing: [], learners: [] },
  } as unknown as HealthInputs['status']['core'];
  return {
    self: 'n-1',
    shop: 'Shop',
    clusterId: 'c',
    system: 'linux',
    members: ids.map((id) => ({
      id,
      name: id.toUpperCase(),
      addresses: [address],
      http: address,
      pinned: false,
      leaving: null,
    })),
    membership: { requests: [], invitations: [], reasons: [] },
    otherVersions: new Map(),
    addresses: [],
    handshakes: new Map(),
    digest: 'd',
    unsyncedMs: 0,
    divergences: [],
    hasOnlyCopy: false,
    awaitingRecords: false,
    warnings: [],
    reported: new Map(),
    latencies: { write: null, disk: null, delayMs: 0 },
    residentBytes: 0,
    status: {
      core,
      applied: 9,
      lag: 0,
      behindMs: 0,
      isRejoining: false,
      digest: '',
      bootstrap: null,
      connected: new Set(ids.slice(1, reached + 1)),
      reachableVoters: reached + 1,
      majority: Math.floor(size / 2) + 1,
      peers: new Map(),
      snapshotIndex: 0,
      leaderlessMs,
      hasSeenLeader: settled,
      diskFull: false,
      split,
      forked,
      diverged: [],
      rolledBack: [],
      stalled: false,
      drops: {},
      waiting: { answer: 0, append: 0, disk: 0 },
      backlogs: new Map(),
    },
  };
}

/** Like `inputs`, with each peer's clock offset. */
function withPeerReports(size: number, reported: readonly (number | null)[]): HealthInputs {
  const base = inputs(size, reported.length);
  const peers = new Map(
    reported.map((clockAheadMs, n) => [
      `n-${n + 2}`,
      { applied: 9, last: 9, lag: 0, damaged: false, forked: false, stalled: false, clockAheadMs },
    ]),
  );
  return { ...base, status: { ...base.status, peers } };
}

describe('warnings from peer reports', () => {
  const MINUTES = 60_000;

  it('warns if the local clock is minutes off from most peers', () => {
    const warnings = (...ahead: (number | null)[]) =>
      computeHealth(withPeerReports(ahead.length + 1, ahead)).warnings;
    expect(warnings(-12 * MINUTES)).toEqual([{ code: 'clockSkew', name: 'N-2', ms: 12 * MINUTES }]);
    expect(warnings(3 * MINUTES, 4 * MINUTES)).toMatchObject([{ code: 'clockSkew' }]);
    // The outlier reports its own clock.
    expect(warnings(0, 30 * MINUTES, 0)).toEqual([]);
    expect(warnings(1.9 * MINUTES, null)).toEqual([]);
  });

  it('names peers that hold changes this node has lost', () => {
    const base = inputs(3, 2);
    const reported = {
      applied: 9,
      last: 9,
      lag: 0,
      damaged: false,
      forked: true,
      stalled: false,
      clockAheadMs: 0,
    };
    const { warnings } = computeHealth({
      ...base,
      status: { ...base.status, peers: new Map([['n-3', reported]]) },
    });
    expect(warnings).toEqual([{ code: 'lostChanges', names: ['N-3'] }]);
  });

  it('ignores disconnected peers', () => {
    const base = withPeerReports(2, [99 * MINUTES]);
    expect(computeHealth({ ...base, status: { ...base.status, connected: new Set() } }).warnings).toEqual([]);
  });
});

describe('shop health', () => {
  it.each([
    ['healthy', 3, 2, {}],
    ['degraded', 3, 1, {}],
    ['readOnly', 3, 0, {}],
    ['readOnly', 3, 2, { split: true }],
    ['readOnly', 3, 2, { forked: true }],
    ['standalone', 1, 0, {}],
    ['healthy', 3, 2, { leader: false, leaderlessMs: 1_999 }],
    ['readOnly', 3, 2, { leader: false, leaderlessMs: 2_001 }],
    ['starting', 3, 2, { leader: false, leaderlessMs: 500, settled: false }],
    ['starting', 3, 2, { leader: false, leaderlessMs: 5_000, settled: false }],
    ['starting', 3, 0, { leader: false, leaderlessMs: 500, settled: false }],
    ['readOnly', 3, 0, { leader: false, leaderlessMs: 2_001, settled: false }],
  ] as const)('is %s in a shop of %i with %i peers reachable, %o', (mode, size, reached, overrides) => {
    expect(computeHealth(inputs(size, reached, overrides)).mode).toBe(mode);
  });

  it('tolerates no failures while read-only, even with all peers reachable', () => {
    for (const cause of [{ forked: true }, { split: true }, { leader: false, leaderlessMs: 2_001 }])
      expect(computeHealth(inputs(3, 2, cause)).mayFail).toBe(0);
  });

  it('is contradicted if divergence cannot be resolved', () => {
    expect(computeHealth(inputs(3, 2, { split: true })).conflict).toBe(true);
    expect(computeHealth(inputs(3, 0)).conflict).toBe(false);
  });

  it('reports either spare voters or missing voters, never both', async () => {
    const shops = fc
      .integer({ min: 1, max: 9 })
      .chain((size) => fc.tuple(fc.constant(size), fc.nat(size - 1)));
    await fc.assert(
      fc.property(shops, ([size, reached]) => {
        const { mayFail, waitingFor, mode } = computeHealth(inputs(size, reached));
        const majority = Math.floor(size / 2) + 1;
        expect(reached + 1 - mayFail >= majority).toBe(waitingFor === null);
        if (waitingFor === null) return;
        expect(mayFail).toBe(0);
        expect(mode).toBe('readOnly');
        expect(reached + 1 + waitingFor.count).toBe(majority);
        expect(waitingFor.names).toHaveLength(size - reached - 1);
      }),
    );
  });
});

it('measures lag against the cluster commit index, not the local log', () => {
  const base = inputs(3, 2);
  const { members, details } = computeHealth({ ...base, status: { ...base.status, lag: 500 } });
  expect([members.find(({ self }) => self)?.lag, details.waiting.apply]).toEqual([500, 0]);
});

describe('a workstation too far behind to accept writes', () => {
  const behind = (overrides: Partial<HealthInputs['status']> = {}) => {
    const base = inputs(3, 2);
    return computeHealth({ ...base, status: { ...base.status, behindMs: 7_000, ...overrides } });
  };

  it('is read-only and reports the reason and staleness', () => {
    expect(behind()).toMatchObject({ mode: 'readOnly', warnings: [{ code: 'behind' }], staleMs: 7_000 });
  });

  it('is no trouble on any workstation while it has only just come back', () => {
    const base = inputs(3, 2);
    const kindsOf = (isRejoining: boolean) => {
      const own = { ...base, status: { ...base.status, behindMs: 20_000, isRejoining } };
      const other = { ...base, reported: new Map([['n-2', warningsToReport(own)]]) };
      return [own, other].map((seen) => workstationItems(computeHealth(seen)).map(({ kind }) => kind));
    };
    expect(kindsOf(true)).toEqual([[], []]);
    expect(kindsOf(false)).toEqual([['readOnly', 'warning'], ['warning']]);
    expect(behind({ isRejoining: true })).toMatchObject({
      mode: 'readOnly',
      warnings: [{ code: 'rejoining' }],
    });
  });

  it('does not reduce fault tolerance', () => {
    expect(behind().mayFail).toBe(1);
  });

  it.each([{ stalled: true }, { forked: true }, { split: true }, { reachableVoters: 1 }])(
    'does not report catching up if it cannot: %o',
    (worse) => expect(behind(worse).warnings).not.toContainEqual({ code: 'behind' }),
  );
});

it('asks only a shop of one computer for another place for its backups', () => {
  const warnings = [{ code: 'backupSameDisk' }] as const;
  expect(computeHealth({ ...inputs(1, 0), warnings }).warnings).toEqual(warnings);
  expect(computeHealth({ ...inputs(2, 1), warnings }).warnings).toEqual([]);
});

describe('the warnings of other members', () => {
  const backup = { code: 'backupFailed', reason: 'The folder is gone.' } as const;
  const clock = { code: 'clockImplausible', name: 'N-2', problem: 'unset', leader: true } as const;

  it('are shown for as long as the member is connected', () => {
    const reported = new Map([2, 3].map((n) => [`n-${n}`, [backup]]));
    expect(computeHealth({ ...inputs(3, 1), reported }).warnings).toEqual([
      { code: 'member', id: 'n-2', name: 'N-2', warning: backup },
    ]);
  });

  it('do not repeat what this workstation has noticed too', () => {
    const old = { code: 'oldShopRunning' as const, names: ['Attic'] };
    const warnings = [{ ...clock, aheadMs: null }, old];
    const reported = new Map([['n-2', [{ ...clock, aheadMs: -5 }, old]]]);
    expect(computeHealth({ ...inputs(3, 2), warnings, reported }).warnings).toEqual(warnings);
  });

  it("do not include this workstation's view of the leader's clock", () => {
    expect(warningsToReport({ ...inputs(3, 2), warnings: [{ ...clock, aheadMs: null }, backup] })).toEqual([
      backup,
    ]);
  });
});

describe('members with another version', () => {
  /** n-1 has no leader, and reaches `reached` peers in its own version. The last members answer in `versions`. */
  function during(size: number, reached: number, versions: OtherVersion[], core: object = {}) {
    const base = inputs(size, reached, { leader: false, leaderlessMs: 5_000, settled: false });
    return computeHealth({
      ...base,
      status: { ...base.status, core: { ...base.status.core, provisional: true, ...core } },
      otherVersions: new Map(versions.map((version, n) => [`n-${size - n}`, version])),
    });
  }
  const voters = (...ids: string[]) => ({ configuration: { voters: ids, outgoing: [], learners: [] } });
  const update = (count: number, ...names: string[]) => ({
    mode: 'readOnly',
    waitingFor: { count, names, update: true },
  });

  it('are named as the ones to update next', () => {
    expect(during(3, 0, ['older', 'older'])).toMatchObject(update(1, 'N-2', 'N-3'));
    expect(during(5, 0, ['older', 'older', 'older'])).toMatchObject(update(2, 'N-3', 'N-4', 'N-5'));
  });

  it('are only the voters, unless none of those answers', () => {
    expect(during(3, 0, ['older', 'older'], voters('n-2'))).toMatchObject(update(1, 'N-2'));
    expect(during(3, 0, ['older'], voters('n-2'))).toMatchObject(update(1, 'N-3'));
  });

  it('are still awaited if the updated majority cannot elect a leader', () => {
    expect(during(3, 1, ['older'])).toMatchObject(update(1, 'N-3'));
  });

  it('make this workstation the one to update if they are newer', () => {
    expect(during(3, 0, ['newer', 'older'])).toMatchObject({
      ...update(1, 'N-1'),
      warnings: [
        { code: 'outdated', names: ['N-3'] },
        { code: 'peerOutdated', names: ['N-2'] },
      ],
    });
  });

  it('are only a warning once the majority carries on', () => {
    expect(computeHealth({ ...inputs(3, 1), otherVersions: new Map([['n-3', 'older']]) })).toMatchObject({
      mode: 'degraded',
      waitingFor: null,
      members: [{}, {}, { reachable: false, otherVersion: 'older' }],
      warnings: [{ code: 'peerOutdated', names: ['N-3'] }],
    });
  });
});

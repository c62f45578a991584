import { describe, expect, it } from 'vitest';
import type { Configuration, CoreView, Progress } from '../raft/types.ts';
import type { MembershipChange } from './policy/types.ts';
import { EMPTY_PRESENCE, addSample } from './roster/presence.ts';
import { EMPTY_ROSTER, type MemberRow, type Roster } from './roster/types.ts';
import { VoterManager } from './voter-manager.ts';

const LAST_INDEX = 100;
const TERM = 2;

function row(id: string): MemberRow {
  const rest = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };
  return { id, name: id, key: `key-of-${id}-0123456789`, ...rest };
}

/** A shop led by A, with all members online and caught up. */
class Shop {
  now = 1_000_000;
  readonly damaged = new Set<string>();
  readonly stalled = new Set<string>();
  readonly changes: MembershipChange[] = [];
  readonly samples: string[] = [];
  readonly transfers: string[] = [];
  presence = EMPTY_PRESENCE;
  /** Increases with every policy evaluation. */
  evaluations = 0;
  readonly voterManager: VoterManager;
  #online: readonly string[];
  /** The applied term and roster, if the leader has not applied its whole log. */
  #applied: { term: number; roster: Roster } | null = null;

  constructor(voters: string, learners: string) {
    const ids = Array.from(voters + learners);
    this.#online = ids.filter((id) => id !== 'A');
    const learnerIds = Array.from(learners);
    const configuration = { voters: Array.from(voters), outgoing: [], learners: learnerIds };
    const roster = { ...EMPTY_ROSTER, members: ids.map(row) };
    this.voterManager = new VoterManager({
      self: 'A',
      view: () => view(configuration),
      appliedTerm: () => {
        this.evaluations += 1;
        return this.#applied?.term ?? TERM;
      },
      roster: () =>
        this.#applied?.roster ??
        (this.presence === roster.presence ? roster : { ...roster, presence: this.presence }),
      connected: () => new Set(this.#online),
      damaged: (peer) => this.damaged.has(peer),
      stalled: (peer) => this.stalled.has(peer),
      reconfigure: (change) => void this.changes.push(change),
      transferLeadership: (to) => void this.transfers.push(to),
      sample: (online) => void this.samples.push([...online].sort().join('')),
      now: () => this.now,
    });
    this.advance(60_000);
  }

  setApplied(term: number, members: string, facts: Partial<MemberRow> = {}): void {
    this.#applied = {
      term,
      roster: { ...EMPTY_ROSTER, members: Array.from(members, (id) => ({ ...row(id), ...facts })) },
    };
  }

  disconnect(id: string): void {
    this.#online = this.#online.filter((other) => other !== id);
  }

  advance(ms: number): void {
    for (const end = this.now + ms; this.now < end; this.now += 250) this.voterManager.tick();
  }

  /** The voters in the latest change. */
  get voters(): string {
    return [...(this.changes.at(-1)?.voters ?? [])].sort().join('');
  }
}

function view(configuration: Configuration): CoreView {
  const members = [...configuration.voters, ...configuration.learners];
  const progress = (): Progress => ({
    state: 'replicate',
    match: LAST_INDEX,
    next: LAST_INDEX + 1,
    silentTicks: 0,
  });
  return {
    id: 'A',
    role: 'leader',
    term: TERM,
    vote: 'A',
    leader: 'A',
    commit: LAST_INDEX,
    applied: LAST_INDEX,
    firstIndex: 1,
    lastIndex: LAST_INDEX,
    lastTerm: TERM,
    stable: LAST_INDEX,
    configuration,
    configurationIndex: 7,
    configurationCommitted: true,
    committedInTerm: true,
    provisional: false,
    transferringTo: null,
    damaged: false,
    progress: new Map(members.map((id) => [id, progress()])),
  };
}

describe('VoterManager', () => {
  it('swaps an offline voter for a caught-up learner', () => {
    const shop = new Shop('ABC', 'DE');
    shop.disconnect('C');
    shop.advance(59_000);
    expect(shop.voters).toBe('');
    shop.advance(2_000);
    expect(shop.voters).toBe('ABD');
  });

  it('swaps a voter with a stalled disk in the same way', () => {
    const shop = new Shop('ABC', 'DE');
    shop.advance(601_000);
    shop.stalled.add('C');
    shop.advance(59_000);
    expect(shop.voters).toBe('');
    shop.advance(2_000);
    expect(shop.voters).toBe('ABD');
  });

  it('does not penalise a brief disk stall', () => {
    const shop = new Shop('ABC', 'D');
    shop.stalled.add('D');
    shop.advance(5_000);
    shop.stalled.clear();
    shop.advance(1_000);
    shop.voterManager.setQuitting('C', true);
    shop.advance(250);
    expect(shop.voters).toBe('ABD');
  });

  it('evaluates less often when idle', () => {
    const shop = new Shop('ABC', 'DE');
    const evaluationsIn = (ms: number) => {
      shop.evaluations = 0;
      shop.advance(ms);
      return shop.evaluations;
    };
    const initially = evaluationsIn(20_000);
    shop.advance(60_000);
    expect(evaluationsIn(20_000)).toBe(initially / 20);
  });

  it('reacts just as quickly after a long idle period', () => {
    const silent = new Shop('ABC', 'DE');
    const quitting = new Shop('ABC', 'DE');
    for (const shop of [silent, quitting]) shop.advance(601_000);
    silent.disconnect('C');
    silent.advance(60_250);
    expect(silent.voters).toBe('ABD');
    quitting.voterManager.setQuitting('C', true);
    quitting.advance(250);
    expect(quitting.voters).toBe('ABD');
  });

  it('does not promote a learner with a damaged log', () => {
    const shop = new Shop('ABC', 'DE');
    shop.damaged.add('D');
    shop.disconnect('C');
    shop.advance(61_000);
    expect(shop.voters).toBe('ABE');
    const alone = new Shop('ABC', 'D');
    alone.damaged.add('D');
    alone.disconnect('C');
    alone.advance(600_000);
    expect(alone.changes).toEqual([]);
  });

  it('promotes a damaged learner once it is repaired', () => {
    const shop = new Shop('ABC', 'D');
    shop.damaged.add('D');
    shop.disconnect('C');
    shop.advance(120_000);
    shop.damaged.delete('D');
    shop.advance(1_000);
    expect(shop.voters).toBe('ABD');
  });

  it('transfers leadership for a repaired voter, pausing between retries', () => {
    const shop = new Shop('ABC', '');
    shop.damaged.add('B');
    shop.advance(9_000);
    expect(shop.transfers).toEqual(['C']);
    shop.advance(9_000);
    expect(shop.transfers).toEqual(['C', 'C']);
    shop.damaged.delete('B');
    shop.advance(60_000);
    expect(shop.transfers).toHaveLength(2);
  });

  it('retries a transfer without pausing when quitting', () => {
    const shop = new Shop('ABC', '');
    shop.voterManager.setQuitting('A', true);
    shop.advance(1_000);
    expect(shop.transfers.length).toBeGreaterThan(2);
  });

  it('promotes the learner with the highest presence', () => {
    const shop = new Shop('ABC', 'DE');
    const members = ['A', 'B', 'C', 'D', 'E'];
    shop.presence = addSample(EMPTY_PRESENCE, { hour: 0, online: ['E'], members });
    shop.disconnect('C');
    shop.advance(61_000);
    expect(shop.voters).toBe('ABE');
  });

  it('samples presence after the grace period and then hourly', () => {
    const shop = new Shop('ABC', 'D');
    expect(shop.samples).toEqual(['ABCD']);
    shop.disconnect('D');
    shop.advance(3_600_000);
    expect(shop.samples).toEqual(['ABCD', 'ABC']);
  });
});

describe('a leader that has not applied its whole log', () => {
  it.each([
    ['does not drop members that joined later', 'A'],
    ['does not restore members that were removed later', 'ABCDX'],
  ])('%s', (_, members) => {
    const shop = new Shop('ABC', 'D');
    shop.setApplied(TERM - 1, members);
    shop.advance(60_000);
    expect(shop.changes).toEqual([]);
  });

  it('proceeds once it has applied an entry of its own term, since under load it may never apply everything', () => {
    const shop = new Shop('ABC', 'D');
    shop.setApplied(TERM, 'ABCDE');
    shop.advance(250);
    expect(shop.changes).toMatchObject([{ learners: ['D', 'E'] }]);
  });

  it('still transfers leadership when quitting', () => {
    const shop = new Shop('ABC', 'D');
    shop.setApplied(TERM - 1, 'ABC');
    shop.voterManager.setQuitting('A', true);
    shop.advance(250);
    expect(shop.transfers).toHaveLength(1);
  });
});

describe('a member that the leader cannot reach', () => {
  it.each([
    ['stays connected to it', ['A', 'C'], ['B']],
    ['loses it a moment later', ['A'], []],
  ])('moves the leadership only if necessary when another voter %s', (_, peers, transfers) => {
    const shop = new Shop('ABC', '');
    shop.voterManager.setPeersOf('B', ['A', 'C']);
    shop.disconnect('C');
    shop.advance(2_000);
    shop.voterManager.setPeersOf('B', peers);
    shop.advance(2_000);
    expect(shop.transfers).toEqual(transfers);
  });

  it.each([
    ['has abandoned its join if it never started', { admittedAt: 1 }, ['B']],
    ['is kept if it has ever started', { admittedAt: 1, boot: { counter: 1, nonce: 'n' } }, []],
    ['is kept if it comes from a cluster file', {}, []],
  ])('%s', (_, facts, abandoned) => {
    const shop = new Shop('A', 'B');
    shop.setApplied(TERM, 'AB', facts);
    shop.disconnect('B');
    shop.advance(29_000);
    expect(shop.voterManager.abandonedJoiners).toEqual([]);
    shop.advance(2_000);
    expect(shop.voterManager.abandonedJoiners).toEqual(abandoned);
  });
});

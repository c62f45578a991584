import { describe, expect, it } from 'vitest';
import type { Configuration, CoreView, Progress } from '../raft/types.ts';
import { RULES_VERSION } from '../../shared/domain/versions.ts';
import type { MembershipChange } from './policy/types.ts';
import { EMPTY_PRESENCE, sampled } from './roster/presence.ts';
import { EMPTY_ROSTER, type MemberRow, type Roster } from './roster/types.ts';
import { Steward } from './steward.ts';

const LAST = 100;
const TERM = 2;

function row(id: string): MemberRow {
  const rest = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };
  return { id, name: id, key: `key-of-${id}-0123456789`, ...rest };
}

/** A shop that A leads; everybody is there and has everything. */
class Shop {
  now = 1_000_000;
  readonly damaged = new Set<string>();
  readonly stalled = new Set<string>();
  readonly changes: MembershipChange[] = [];
  readonly samples: string[] = [];
  readonly handedOver: string[] = [];
  inForce = RULES_VERSION;
  readonly known = new Map<string, number>();
  readonly raised: number[] = [];
  presence = EMPTY_PRESENCE;
  /** Goes up with every look that the steward takes. */
  asked = 0;
  readonly steward: Steward;
  #online: readonly string[];
  /** Where it has not applied everything: how far it has come, and who belonged then. */
  #past: { term: number; roster: Roster } | null = null;

  constructor(voters: string, learners: string) {
    const ids = Array.from(voters + learners);
    this.#online = ids.filter((id) => id !== 'A');
    const learning = Array.from(learners);
    const configuration = { voters: Array.from(voters), outgoing: [], learners: learning };
    const roster = { ...EMPTY_ROSTER, members: ids.map(row) };
    this.steward = new Steward({
      self: 'A',
      view: () => view(configuration),
      appliedTerm: () => this.#past?.term ?? TERM,
      roster: () =>
        this.#past?.roster ??
        (this.presence === roster.presence ? roster : { ...roster, presence: this.presence }),
      connected: () => new Set(this.#online),
      damaged: (peer) => this.damaged.has(peer),
      stalled: (peer) => this.stalled.has(peer),
      reconfigure: (change) => void this.changes.push(change),
      handOver: (to) => void this.handedOver.push(to),
      versions: () => {
        this.asked += 1;
        return { inForce: this.inForce, known: this.known, age: 0 };
      },
      raise: (to) => void this.raised.push(to),
      sample: (online) => void this.samples.push([...online].sort().join('')),
      now: () => this.now,
    });
    this.pass(60_000);
  }

  hasApplied(term: number, members: string): void {
    this.#past = { term, roster: { ...EMPTY_ROSTER, members: Array.from(members, row) } };
  }

  goes(id: string): void {
    this.#online = this.#online.filter((other) => other !== id);
  }

  pass(ms: number): void {
    for (const end = this.now + ms; this.now < end; this.now += 250) this.steward.tick();
  }

  /** Who is to vote by the newest change. */
  get voters(): string {
    return [...(this.changes.at(-1)?.voters ?? [])].sort().join('');
  }
}

function view(configuration: Configuration): CoreView {
  const members = [...configuration.voters, ...configuration.learners];
  const progress = (): Progress => ({ state: 'replicate', match: LAST, next: LAST + 1, silentTicks: 0 });
  return {
    id: 'A',
    role: 'leader',
    term: TERM,
    vote: 'A',
    leader: 'A',
    commit: LAST,
    applied: LAST,
    firstIndex: 1,
    lastIndex: LAST,
    lastTerm: TERM,
    stable: LAST,
    configuration,
    configurationIndex: 7,
    configurationCommitted: true,
    committedInTerm: true,
    transferringTo: null,
    damaged: false,
    progress: new Map(members.map((id) => [id, progress()])),
  };
}

describe('The leader', () => {
  it('swaps a silent voter for a learner that has everything', () => {
    const shop = new Shop('ABC', 'DE');
    shop.goes('C');
    shop.pass(59_000);
    expect(shop.voters).toBe('');
    shop.pass(2_000);
    expect(shop.voters).toBe('ABD');
  });

  it('swaps one whose disk hangs just so', () => {
    const shop = new Shop('ABC', 'DE');
    shop.pass(601_000);
    shop.stalled.add('C');
    shop.pass(59_000);
    expect(shop.voters).toBe('');
    shop.pass(2_000);
    expect(shop.voters).toBe('ABD');
  });

  it('does not hold it against anybody that a disk hung for a moment', () => {
    const shop = new Shop('ABC', 'D');
    shop.stalled.add('D');
    shop.pass(5_000);
    shop.stalled.clear();
    shop.pass(1_000);
    shop.steward.quits('C', true);
    shop.pass(250);
    expect(shop.voters).toBe('ABD');
  });

  it('looks rarely once nothing has happened for a while', () => {
    const shop = new Shop('ABC', 'DE');
    const askedIn = (ms: number) => {
      shop.asked = 0;
      shop.pass(ms);
      return shop.asked;
    };
    const atFirst = askedIn(20_000);
    shop.pass(60_000);
    expect(askedIn(20_000)).toBe(atFirst / 20);
  });

  it('is as quick as ever when something happens after a long rest', () => {
    const [silent, quitting] = [new Shop('ABC', 'DE'), new Shop('ABC', 'DE')];
    for (const shop of [silent, quitting]) shop.pass(601_000);
    silent.goes('C');
    silent.pass(60_250);
    expect(silent.voters).toBe('ABD');
    quitting.steward.quits('C', true);
    quitting.pass(250);
    expect(quitting.voters).toBe('ABD');
  });

  it('gives no vote to one whose disk has forgotten something, however much it seems to hold', () => {
    const shop = new Shop('ABC', 'DE');
    shop.damaged.add('D');
    shop.goes('C');
    shop.pass(61_000);
    expect(shop.voters).toBe('ABE');
    const alone = new Shop('ABC', 'D');
    alone.damaged.add('D');
    alone.goes('C');
    alone.pass(600_000);
    expect(alone.changes).toEqual([]);
  });

  it('gives it one as soon as it says that it has everything back', () => {
    const shop = new Shop('ABC', 'D');
    shop.damaged.add('D');
    shop.goes('C');
    shop.pass(120_000);
    shop.damaged.delete('D');
    shop.pass(1_000);
    expect(shop.voters).toBe('ABD');
  });

  it('lets another lead for one that has everything back, and where that fails tries again after a pause', () => {
    const shop = new Shop('ABC', '');
    shop.damaged.add('B');
    shop.pass(9_000);
    expect(shop.handedOver).toEqual(['C']);
    shop.pass(9_000);
    expect(shop.handedOver).toEqual(['C', 'C']);
    shop.damaged.delete('B');
    shop.pass(60_000);
    expect(shop.handedOver).toHaveLength(2);
  });

  it('about to go tries on', () => {
    const shop = new Shop('ABC', '');
    shop.steward.quits('A', true);
    shop.pass(1_000);
    expect(shop.handedOver.length).toBeGreaterThan(2);
  });

  it('gives the vote to whoever was there most of the time', () => {
    const shop = new Shop('ABC', 'DE');
    const members = ['A', 'B', 'C', 'D', 'E'];
    shop.presence = sampled(EMPTY_PRESENCE, { hour: 0, online: ['E'], members });
    shop.goes('C');
    shop.pass(61_000);
    expect(shop.voters).toBe('ABE');
  });

  it('raises the shop to newer rules once everybody knows them, and says who does not', () => {
    const shop = new Shop('ABC', 'D');
    shop.inForce = RULES_VERSION - 1;
    for (const id of 'BCD') shop.known.set(id, RULES_VERSION);
    shop.known.set('C', RULES_VERSION - 1);
    shop.pass(1_000);
    expect(shop.raised).toEqual([]);
    expect(shop.steward.reasons.map(({ sentence }) => sentence)).toContain(
      'Update PrintRaft on C to enable this version’s new features',
    );
    shop.known.set('C', RULES_VERSION);
    shop.pass(250);
    expect(shop.raised).toEqual([RULES_VERSION]);
    shop.inForce = RULES_VERSION;
    shop.pass(1_000);
    expect(shop.raised).toEqual([RULES_VERSION]);
  });

  it('gives no vote to a workstation whose program does not know the rules in force', () => {
    const shop = new Shop('ABC', 'DE');
    shop.known.set('D', RULES_VERSION - 1);
    shop.goes('C');
    shop.pass(61_000);
    expect(shop.voters).toBe('ABE');
  });

  it('has the shop remember who is there: once it knows, and every hour', () => {
    const shop = new Shop('ABC', 'D');
    expect(shop.samples).toEqual(['ABCD']);
    shop.goes('D');
    shop.pass(3_600_000);
    expect(shop.samples).toEqual(['ABCD', 'ABC']);
  });
});

describe('A leader that has not applied all of its log', () => {
  it.each([
    ['puts nobody out who came later', 'A'],
    ['takes nobody back who was removed later', 'ABCDX'],
  ])('%s', (_, members) => {
    const shop = new Shop('ABC', 'D');
    shop.hasApplied(TERM - 1, members);
    shop.pass(60_000);
    expect(shop.changes).toEqual([]);
  });

  it('does not raise the shop to rules that one who came later does not know', () => {
    const shop = new Shop('A', 'B');
    shop.inForce = RULES_VERSION - 1;
    shop.known.set('B', RULES_VERSION - 1);
    shop.hasApplied(TERM - 1, 'A');
    shop.pass(1_000);
    expect(shop.raised).toEqual([]);
  });

  it('goes on once it has come to its own term, since in a flood it may never have applied everything', () => {
    const shop = new Shop('ABC', 'D');
    shop.hasApplied(TERM, 'ABCDE');
    shop.pass(250);
    expect(shop.changes).toMatchObject([{ learners: ['D', 'E'] }]);
  });

  it('still hands over when it is about to go', () => {
    const shop = new Shop('ABC', 'D');
    shop.hasApplied(TERM - 1, 'ABC');
    shop.steward.quits('A', true);
    shop.pass(250);
    expect(shop.handedOver).toHaveLength(1);
  });
});

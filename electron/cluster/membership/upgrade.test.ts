import { describe, expect, it } from 'vitest';
import { DAY_MS } from '#shared/lib/time.ts';
import { addSample } from './roster/presence.ts';
import { EMPTY_ROSTER, type Roster } from './roster/types.ts';
import { planUpgrade } from './upgrade.ts';

const ids = ['a', 'b', 'c', 'd'];
const member = (id: string): Roster['members'][number] => ({
  id,
  name: `Desk ${id}`,
  key: `key-of-${id}-0123456789`,
  addresses: [],
  http: null,
  admittedAt: 0,
  pinned: false,
  leaving: null,
  boot: null,
});
const seen = (...online: string[]) => addSample(EMPTY_ROSTER.presence, { hour: 5, online, members: ids });
const shop = (presence = seen(...ids)): Roster => ({ ...EMPTY_ROSTER, members: ids.map(member), presence });

const upgrade = (known: Record<string, number>, roster = shop(), age = 15 * DAY_MS) =>
  planUpgrade({
    self: 'a',
    own: 3,
    configuration: { voters: ['a', 'b', 'c'], outgoing: [], learners: ['d'] },
    roster,
    known: new Map(Object.entries(known)),
    age,
  });

describe('planUpgrade', () => {
  it('waits for every voter and every recently seen member', () => {
    expect(upgrade({ b: 3, c: 3, d: 3 })).toEqual({ to: 3, missing: [] });
    expect(upgrade({ b: 3, c: 2, d: 3 })).toEqual({ to: 2, missing: ['Desk c'] });
    expect(upgrade({ b: 3, c: 3 })).toEqual({ to: 0, missing: ['Desk d'] });
    expect(upgrade({ b: 4, c: 5, d: 4 }).to).toBe(3);
  });

  it('ignores learners that are leaving or have been offline for 14 days', () => {
    expect(upgrade({ b: 3, c: 3 }, shop(seen('a', 'b', 'c')))).toEqual({ to: 3, missing: [] });
    const leaving = {
      ...shop(),
      members: ids.map((id) => ({ ...member(id), ...(id === 'd' && { leaving: 'left' as const }) })),
    };
    expect(upgrade({ b: 3, c: 3 }, leaving as Roster).missing).toEqual([]);
  });

  it('waits for unseen voters and recently admitted members', () => {
    expect(upgrade({ b: 3, d: 3 }, shop(seen('a', 'b', 'd'))).missing).toEqual(['Desk c']);
    expect(upgrade({ b: 3, c: 3 }, shop(seen('a', 'b', 'c')), 13 * DAY_MS).missing).toEqual(['Desk d']);
  });

  it('upgrades a single-member shop immediately', () => {
    const alone = planUpgrade({
      self: 'a',
      own: 3,
      configuration: { voters: ['a'], outgoing: [], learners: [] },
      roster: { ...EMPTY_ROSTER, members: [member('a')] },
      known: new Map(),
      age: 0,
    });
    expect(alone).toEqual({ to: 3, missing: [] });
  });
});

import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { presenceOf } from './presence.ts';
import { applyRoster, applyConfiguration, findMember, needsCaRotation } from './roster.ts';
import { EMPTY_ROSTER, MAX_MEMBERS, Roster, RosterCommand } from './types.ts';
import { toMembershipMessage } from '#shared/contract/membership-messages.ts';

const KEY = (id: string) => `key-of-${id}-0123456789`;
const approval = { kind: 'approval', by: 'a' } as const;

/** Applies schema-validated commands to a roster. */
class Shop {
  roster: Roster = {
    ...EMPTY_ROSTER,
    members: [row('a', 'Office')],
    authorities: [{ generation: 0, certificate: 'MII', tombstones: 0 }],
  };
  age = 0;
  configuration = ['a'];

  apply(command: RosterCommand): string {
    const { roster, answer } = applyRoster(this.roster, RosterCommand.parse(command), this.#context());
    // The result must pass the same validation as a snapshot.
    expect(Roster.parse(roster)).toEqual(roster);
    this.roster = roster;
    return answer.ok ? 'ok' : answer.refusal.code;
  }

  admit(
    id: string,
    name = id,
    consent: Extract<RosterCommand, { type: 'roster.admit' }>['consent'] = approval,
  ) {
    return this.apply({ type: 'roster.admit', member: { id, name, key: KEY(id), addresses: [] }, consent });
  }

  configure(...ids: string[]): void {
    this.configuration = ids;
    this.roster = applyConfiguration(this.roster, this.#context());
  }

  arrive(id: string, counter: number, nonce: string): string {
    return this.apply({ type: 'roster.register', id, boot: { counter, nonce }, addresses: [], http: null });
  }

  invite(id: string, uses: number | null, forMs: number): string {
    return this.apply({
      type: 'roster.invite',
      id,
      label: '',
      kind: 'invitation',
      verifier: 'v',
      uses,
      forMs,
    });
  }

  get names(): string[] {
    return this.roster.members.map(({ name }) => name);
  }

  #context() {
    return { age: this.age, isConfigured: (id: string) => this.configuration.includes(id) };
  }
}

function row(id: string, name: string) {
  const rest = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };
  return { id, name, key: KEY(id), ...rest };
}

describe('roster.admit', () => {
  it('is idempotent', () => {
    const shop = new Shop();
    expect([shop.admit('b'), shop.admit('b')]).toEqual(['ok', 'ok']);
    expect(shop.names).toEqual(['Office', 'b']);
  });

  it('appends a number to a duplicate name', () => {
    const shop = new Shop();
    shop.admit('b', 'office');
    shop.admit('c', 'Office');
    expect(shop.names).toEqual(['Office', 'office 2', 'Office 3']);
    shop.admit('d', 'x'.repeat(80));
    shop.admit('e', 'x'.repeat(80));
    expect(shop.names.at(-1)).toBe(`${'x'.repeat(78)} 2`);
  });

  it('refuses a reused ID, a reused key and approval by a non-member', () => {
    const shop = new Shop();
    shop.admit('b');
    const other = { id: 'b', name: 'b', key: KEY('x'), addresses: [] };
    expect(shop.apply({ type: 'roster.admit', member: other, consent: approval })).toBe('idTaken');
    const twice = { id: 'c', name: 'c', key: KEY('b'), addresses: [] };
    expect(shop.apply({ type: 'roster.admit', member: twice, consent: approval })).toBe('keyTaken');
    expect(shop.admit('d', 'd', { kind: 'approval', by: 'stranger' })).toBe('notAMember');
    expect(shop.names).toEqual(['Office', 'b']);
  });

  it('never readmits a removed ID', () => {
    const shop = new Shop();
    shop.admit('b');
    shop.apply({ type: 'roster.remove', id: 'b', reason: 'removed' });
    expect(shop.admit('b')).toBe('removedId');
  });

  it('refuses once the roster is full', () => {
    const shop = new Shop();
    for (let n = 1; n < MAX_MEMBERS; n++) shop.admit(`m${n}`);
    expect(shop.admit('one-too-many')).toBe('shopFull');
  });
});

describe('an invitation', () => {
  it('uses up one use per new member', () => {
    const shop = new Shop();
    shop.invite('i', 2, 60_000);
    const by = { kind: 'invitation', id: 'i' } as const;
    expect([shop.admit('b', 'b', by), shop.admit('b', 'b', by)]).toEqual(['ok', 'ok']);
    expect(shop.admit('c', 'c', by)).toBe('ok');
    expect(shop.admit('d', 'd', by)).toBe('invitationUsedUp');
  });

  it('expires by log age and is unknown once revoked', () => {
    const shop = new Shop();
    const by = { kind: 'invitation', id: 'i' } as const;
    shop.invite('i', null, 60_000);
    shop.age = 60_000;
    expect(shop.admit('b', 'b', by)).toBe('ok');
    shop.age = 60_001;
    expect(shop.admit('c', 'c', by)).toBe('invitationExpired');
    shop.invite('j', null, 60_000);
    shop.apply({ type: 'roster.revoke', id: 'j' });
    expect(shop.admit('d', 'd', { kind: 'invitation', id: 'j' })).toBe('unknownInvitation');
    expect(shop.apply({ type: 'roster.revoke', id: 'j' })).toBe('unknownInvitation');
  });

  it('is revoked when a member is removed, but not when one leaves', () => {
    const by = { kind: 'invitation', id: 'i' } as const;
    const reasons = ['removed', 'left'] as const;
    const after = reasons.map((reason) => {
      const shop = new Shop();
      shop.admit('b');
      shop.invite('i', null, 60_000);
      shop.apply({ type: 'roster.remove', id: 'b', reason });
      return shop.admit('c', 'c', by);
    });
    expect(after).toEqual(['unknownInvitation', 'ok']);
  });

  it('frees its slot once expired', () => {
    const shop = new Shop();
    for (let n = 0; n < 100; n++) expect(shop.invite(`i${n}`, 1, 1_000)).toBe('ok');
    expect(shop.invite('more', 1, 1_000)).toBe('tooManyInvitations');
    shop.age = 1_001;
    expect(shop.invite('more', 1, 1_000)).toBe('ok');
    expect(shop.roster.invitations).toHaveLength(1);
  });
});

describe('roster.register', () => {
  it('records the boot of a member', () => {
    const shop = new Shop();
    expect(shop.arrive('a', 1, 'x')).toBe('ok');
    expect(shop.arrive('a', 2, 'y')).toBe('ok');
    expect(shop.arrive('stranger', 1, 'x')).toBe('notAMember');
    expect(findMember(shop.roster, 'a')?.boot).toEqual({ counter: 2, nonce: 'y' });
  });
});

it('keeps one warning per divergence until it is cleared', () => {
  const shop = new Shop();
  for (const id of ['x', 'y', 'y'])
    shop.apply({ type: 'roster.reportDivergence', divergence: { id, name: 'A', file: id } });
  expect(shop.apply({ type: 'roster.clearWarning', id: 'x' })).toBe('ok');
  expect(shop.apply({ type: 'roster.clearWarning', id: 'x' })).toBe('unknownWarning');
  expect(shop.roster.divergences).toMatchObject([{ id: 'y' }]);
});

describe('removing a member', () => {
  it('creates the tombstone once the member has left the configuration', () => {
    const shop = new Shop();
    shop.admit('b');
    shop.configure('a', 'b');
    shop.apply({ type: 'roster.remove', id: 'b', reason: 'left' });
    expect(findMember(shop.roster, 'b')?.leaving).toBe('left');
    expect(shop.roster.tombstones).toEqual([]);
    shop.configure('a');
    expect(shop.names).toEqual(['Office']);
    expect(shop.roster.tombstones).toMatchObject([{ id: 'b', name: 'b', reason: 'left' }]);
  });

  it('is immediate if the member is not in the configuration', () => {
    const shop = new Shop();
    shop.admit('b');
    shop.apply({ type: 'roster.remove', id: 'b', reason: 'removed' });
    expect(shop.roster.tombstones).toMatchObject([{ id: 'b', reason: 'removed' }]);
  });

  it('is refused for the last remaining member', () => {
    const shop = new Shop();
    expect(shop.apply({ type: 'roster.remove', id: 'a', reason: 'left' })).toBe('lastMember');
    shop.admit('b');
    shop.configure('a', 'b');
    expect(shop.apply({ type: 'roster.remove', id: 'a', reason: 'left' })).toBe('ok');
    expect(shop.apply({ type: 'roster.remove', id: 'b', reason: 'left' })).toBe('lastMember');
  });

  it('passes its name and pin to a replacement', () => {
    const shop = new Shop();
    shop.admit('b', 'CNC-PC');
    shop.admit('c', 'New-PC');
    shop.configure('a', 'b', 'c');
    shop.apply({ type: 'roster.pin', id: 'b', pinned: true });
    expect(shop.apply({ type: 'roster.replace', id: 'b', by: 'c' })).toBe('ok');
    expect(findMember(shop.roster, 'c')).toMatchObject({ name: 'CNC-PC', pinned: true });
    shop.configure('a', 'c');
    expect(shop.roster.tombstones).toMatchObject([{ id: 'b', reason: 'replaced' }]);
    expect(shop.apply({ type: 'roster.replace', id: 'c', by: 'c' })).toBe('notAMember');
  });

  it('requires exactly one CA rotation', () => {
    const shop = new Shop();
    shop.admit('b');
    shop.apply({ type: 'roster.remove', id: 'b', reason: 'removed' });
    expect(needsCaRotation(shop.roster)).toBe(true);
    const next = {
      type: 'roster.rotateAuthority',
      generation: 1,
      certificate: 'MII',
      tombstones: 1,
    } as const;
    expect([shop.apply(next), shop.apply(next)]).toEqual(['ok', 'staleAuthority']);
    expect(needsCaRotation(shop.roster)).toBe(false);
  });
});

describe('roster.rename', () => {
  it('keeps names unique, ignoring case', () => {
    const shop = new Shop();
    shop.admit('b', 'CNC-PC');
    expect(shop.apply({ type: 'roster.rename', id: 'b', name: 'OFFICE' })).toBe('nameTaken');
    expect(shop.apply({ type: 'roster.rename', id: 'b', name: 'cnc-pc' })).toBe('ok');
    expect(shop.names).toEqual(['Office', 'cnc-pc']);
  });

  it.each([
    ['control characters', 'a\u0007'],
    ['nothing', '  '],
    ['10,000 characters', 'x'.repeat(10_000)],
  ])('rejects a name made of %s', (_, name) => {
    expect(RosterCommand.safeParse({ type: 'roster.rename', id: 'a', name }).success).toBe(false);
  });
});

it('formats a refusal as a sentence', () => {
  const { message } = toMembershipMessage({ code: 'keyTaken', params: { name: 'CNC-PC' } });
  expect(message).toContain('CNC-PC');
  expect(message).toMatch(/\.$/);
});

describe('roster.recordPresence', () => {
  it('records presence by hour of log age', () => {
    const shop = new Shop();
    shop.admit('b');
    for (const online of [['a'], ['a', 'b'], ['a']]) {
      shop.age += HOUR_MS;
      expect(shop.apply({ type: 'roster.recordPresence', online })).toBe('ok');
    }
    const { presence } = shop.roster;
    expect(presence.hour).toBe(3);
    expect(presenceOf(presence, 'a')).toBe(3 * presenceOf(presence, 'b'));
    expect(presenceOf(presence, 'b')).toBeGreaterThan(0);
  });

  it('ignores non-members and drops removed members', () => {
    const shop = new Shop();
    shop.admit('b');
    shop.configure('a', 'b');
    shop.apply({ type: 'roster.recordPresence', online: ['a', 'b', 'x'] });
    expect(shop.roster.presence.members.map(([id]) => id)).toEqual(['a', 'b']);
    shop.apply({ type: 'roster.remove', id: 'b', reason: 'removed' });
    shop.configure('a');
    shop.apply({ type: 'roster.recordPresence', online: ['a', 'b'] });
    expect(shop.roster.presence.members.map(([id]) => id)).toEqual(['a']);
  });
});

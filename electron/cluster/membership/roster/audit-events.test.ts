import { expect, it } from 'vitest';
import { type MembershipAuditEvent, toAuditEvent } from './audit-events.ts';
import { applyRoster } from './roster.ts';
import { EMPTY_ROSTER, type Roster, type RosterCommand } from './types.ts';

const member = (id: string, name: string) => ({ id, name, key: `key-of-${id}-0123456789`, addresses: [] });
const context = { age: 0, isConfigured: () => true };

it('creates one audit event per user action, and none for automatic or repeated commands', () => {
  const first = applyRoster(
    { ...EMPTY_ROSTER, members: [] },
    { type: 'roster.invite', id: 'i-0', label: '', kind: 'keyFile', verifier: 'v', uses: null, forMs: 9_000 },
    context,
  ).roster;
  const consent = { kind: 'invitation', id: 'i-0' } as const;
  const boot = { counter: 1, nonce: 'n' };
  const steps: readonly (readonly [RosterCommand, MembershipAuditEvent | null])[] = [
    [
      { type: 'roster.admit', member: member('a', 'Office'), consent },
      { action: 'member.join', about: 'Office', at: 'Office' },
    ],
    [{ type: 'roster.admit', member: member('a', 'Office'), consent }, null],
    [
      { type: 'roster.admit', member: member('b', 'office'), consent },
      { action: 'member.join', about: 'office 2', at: 'office 2' },
    ],
    [{ type: 'roster.register', id: 'a', boot, addresses: [], http: null }, null],
    [
      { type: 'roster.rename', id: 'b', name: 'Laser-PC' },
      { action: 'member.rename', about: 'office 2 → Laser-PC' },
    ],
    [{ type: 'roster.rename', id: 'b', name: 'Laser-PC' }, null],
    [
      { type: 'roster.pin', id: 'a', pinned: true },
      { action: 'member.pin', about: 'Office' },
    ],
    [{ type: 'roster.pin', id: 'a', pinned: true }, null],
    [
      { type: 'roster.pin', id: 'a', pinned: false },
      { action: 'member.unpin', about: 'Office' },
    ],
    [
      {
        type: 'roster.invite',
        id: 'i-1',
        label: 'Ben',
        kind: 'invitation',
        verifier: 'v',
        uses: 1,
        forMs: 9_000,
      },
      { action: 'member.invite', about: 'Ben' },
    ],
    [
      { type: 'roster.revoke', id: 'i-1' },
      { action: 'member.revoke', about: 'Ben' },
    ],
    [{ type: 'roster.recordPresence', online: ['a'] }, null],
    [
      { type: 'roster.replace', id: 'b', by: 'a' },
      { action: 'member.replace', about: 'Laser-PC' },
    ],
    [{ type: 'roster.remove', id: 'b', reason: 'removed' }, null],
  ];
  let roster: Roster = first;
  for (const [command, event] of steps) {
    const { roster: next } = applyRoster(roster, command, context);
    expect([command.type, toAuditEvent(roster, next, command)]).toEqual([command.type, event]);
    roster = next;
  }
  const approval = { kind: 'approval', by: 'a' } as const;
  const admitted: RosterCommand = { type: 'roster.admit', member: member('c', 'CNC'), consent: approval };
  const three = applyRoster(roster, admitted, context).roster;
  expect(toAuditEvent(roster, three, admitted)).toEqual({ action: 'member.admit', about: 'CNC' });
  const left: RosterCommand = { type: 'roster.remove', id: 'c', reason: 'left' };
  expect(toAuditEvent(three, applyRoster(three, left, context).roster, left)).toEqual({
    action: 'member.leave',
    about: 'CNC',
  });
});

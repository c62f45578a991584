import { describe, expect, it } from 'vitest';
import type { MembershipAction } from '#shared/contract/membership.ts';
import { manageMember } from './member-actions.ts';
import { EMPTY_ROSTER, RosterCommand } from '../membership/roster/types.ts';

/** @param other state of the shop's other workstation */
function setup(requests: readonly string[] = [], other: 'on' | 'off' | 'leaving' = 'on') {
  const submitted: RosterCommand[] = [];
  const decided: string[] = [];
  const rest = { addresses: [], http: null, admittedAt: 0, pinned: false, boot: null };
  const members = ['a', 'b'].map((id) => ({
    id,
    name: id,
    key: `key-of-${id}-0123456`,
    ...rest,
    leaving: id === 'b' && other === 'leaving' ? ('left' as const) : null,
  }));
  const ports: Parameters<typeof manageMember>[0] = {
    self: 'a',
    roster: () => ({ ...EMPTY_ROSTER, members }),
    isConnected: () => other !== 'off',
    find: (_id, { host }) => Promise.resolve(host === '10.0.0.2'),
    submit: (command) => {
      submitted.push(RosterCommand.parse(command));
      return Promise.resolve(
        'name' in command
          ? { ok: false, refusal: { code: 'nameTaken', params: { name: command.name } } }
          : { ok: true, id: 'x', activityRange: [4, 5] },
      );
    },
    decide: (id, approved) => {
      decided.push(`${id} ${approved}`);
      return requests.includes(id);
    },
    createInvitation: () => ({
      verifier: 'what proves it',
      invitation: { id: 'i-1', text: 'PR1-SECRET', qr: null },
    }),
  };
  return { submitted, decided, manage: (action: MembershipAction) => manageMember(ports, action) };
}

describe('manageMember', () => {
  it('approves and declines join requests, and reports unknown ones', async () => {
    const { manage, decided } = setup(['n-1']);
    expect(await manage({ action: 'approve', id: 'n-1' })).toMatchObject({ ok: true });
    expect(await manage({ action: 'decline', id: 'n-2' })).toMatchObject({ ok: false, code: 'noRequest' });
    expect(decided).toEqual(['n-1 true', 'n-2 false']);
  });

  it('returns the range of the activity that the change logged', async () => {
    expect(await setup().manage({ action: 'pin', id: 'b', pinned: true })).toMatchObject({
      activityRange: [4, 5],
    });
  });

  it('probes a member at an address without writing to the log', async () => {
    const { manage, submitted } = setup([], 'off');
    const find = (id: string, host: string) => manage({ action: 'find', id, address: { host, port: 7100 } });
    expect(await find('b', '10.0.0.2')).toMatchObject({ ok: true });
    expect(await find('b', 'fd00::3')).toMatchObject({
      code: 'notResponding',
      message: expect.stringContaining('b is not responding at [fd00::3]:7100.') as string,
    });
    expect(await find('c', '10.0.0.2')).toMatchObject({ code: 'notAMember' });
    expect(submitted).toEqual([]);
  });

  it('returns an invitation once and stores only its verifier', async () => {
    const { manage, submitted } = setup();
    const action = { action: 'invite', label: 'CNC', kind: 'invitation', uses: 2, hours: 1 } as const;
    expect(await manage(action)).toEqual({
      ok: true,
      activityRange: [4, 5],
      invitation: { id: 'i-1', text: 'PR1-SECRET', qr: null },
    });
    expect(submitted).toMatchObject([
      { type: 'roster.invite', forMs: 3_600_000, verifier: 'what proves it' },
    ]);
    expect(JSON.stringify(submitted)).not.toContain('SECRET');
  });

  it.each<[MembershipAction, Partial<RosterCommand>]>([
    [{ action: 'pin', id: 'b', pinned: true }, { type: 'roster.pin' }],
    [
      { action: 'remove', id: 'b' },
      { type: 'roster.remove', reason: 'removed' },
    ],
    [{ action: 'replace', id: 'b', by: 'a' }, { type: 'roster.replace' }],
    [{ action: 'leave' }, { type: 'roster.remove', id: 'a', reason: 'left' }],
    [{ action: 'revoke', id: 'i-1' }, { type: 'roster.revoke' }],
  ])('submits %o to the log', async (action, command) => {
    const { manage, submitted } = setup();
    expect(await manage(action)).toMatchObject({ ok: true });
    expect(submitted).toMatchObject([command]);
  });

  it('returns a refusal with a message', async () => {
    const result = await setup().manage({ action: 'rename', id: 'b', name: 'Office' });
    expect(result).toEqual({
      ok: false,
      code: 'nameTaken',
      message: 'Another computer is already named "Office".',
      reason: { code: 'nameTaken', params: { name: 'Office' } },
    });
  });

  it('refuses to leave unless a remaining member is online', async () => {
    const { manage, submitted } = setup([], 'off');
    expect(await manage({ action: 'leave' })).toMatchObject({ ok: false, code: 'noPeerOnline' });
    expect(submitted).toEqual([]);
  });

  it('refuses a leaving member as a replacement', async () => {
    const { manage, submitted } = setup([], 'leaving');
    expect(await manage({ action: 'replace', id: 'c', by: 'b' })).toMatchObject({ code: 'notAMember' });
    expect(submitted).toEqual([]);
  });

  it('refuses to remove itself or create a second shop', async () => {
    const { manage, submitted } = setup();
    expect(await manage({ action: 'remove', id: 'a' })).toMatchObject({ code: 'self' });
    expect(await manage({ action: 'replace', id: 'a', by: 'b' })).toMatchObject({ code: 'self' });
    expect(await manage({ action: 'create', shop: 'Other', name: 'X' })).toMatchObject({ code: 'inShop' });
    expect(submitted).toEqual([]);
  });
});

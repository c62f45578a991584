import { describe, expect, it } from 'vitest';
import { MembershipAction, OpenInvitation } from './membership.ts';

describe('invitation label', () => {
  const invite = (label: string) =>
    MembershipAction.safeParse({ action: 'invite', label, kind: 'invitation', uses: 1, hours: 24 });

  it('is trimmed and may be empty', () => {
    expect(invite(' Ben, Büro 2 ').data).toMatchObject({ label: 'Ben, Büro 2' });
    expect(invite('').data).toMatchObject({ label: '' });
  });

  it.each([
    ['contains a bidirectional override', 'Ben\u202eneB'],
    ['has several lines', 'Ben\nApproved'],
    ['contains a control character', 'Ben\u0007'],
    ['contains a lone surrogate', 'Ben\ud83e'],
    ['is too long', 'x'.repeat(81)],
  ])('is rejected if it %s', (_what, label) => expect(invite(label).success).toBe(false));

  it('is not revalidated once stored', () => {
    const old = { id: 'i-1', label: 'Ben\u202eneB', kind: 'invitation', usesLeft: 1, leftMs: 1 };
    expect(OpenInvitation.parse(old)).toEqual(old);
  });
});

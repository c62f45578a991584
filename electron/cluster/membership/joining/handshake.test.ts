import { beforeAll, describe, expect, it } from 'vitest';
import { signAsAuthority } from './authority-proof.ts';
import type { JoinCredential } from './joiner.ts';
import type { Applicant, HostContext, HostInput } from './host.ts';
import { MAX_PARTS, PART_BYTES } from './protocol.ts';
import type { RejectionReason } from './rejection.ts';
import { TestShop } from './testing/shop.ts';
import { Handshake } from './testing/handshake.ts';

const digits: JoinCredential = { way: 'digits', clusterId: null };

let shop: TestShop;
beforeAll(async () => {
  shop = await TestShop.create();
});

const startHandshake = (credential: JoinCredential) =>
  new Handshake(shop.hostContext(), shop.joinerContext(credential)).start();
const applicantOf = ({ host }: Handshake): Applicant => {
  expect(host.admissions).toHaveLength(1);
  return host.admissions[0]!.applicant;
};

/** Completes the admission and sends the grant. */
async function completeAdmission(handshake: Handshake, members = 1): Promise<Handshake> {
  const admission = await shop.admit(applicantOf(handshake), members);
  return handshake.onHost({ type: 'admitted', admission });
}

describe('joining with digits', () => {
  it('shows the same six digits on both sides, and the shop to the joiner', () => {
    const { host, joiner } = startHandshake(digits);
    expect(joiner.digits).toMatch(/^\d{6}$/);
    expect(host.digits).toBe(joiner.digits);
    expect(joiner.state).toMatchObject({ at: 'comparing', terms: { shop: 'Workshop', member: 'CNC-PC' } });
  });

  it.each([
    ['the member first', ['approve', 'confirm']],
    ['the joiner first', ['confirm', 'approve']],
  ])('requires the consent of both sides, %s', async (_, order) => {
    const handshake = startHandshake(digits);
    for (const action of order) {
      expect(handshake.host.admissions).toEqual([]);
      if (action === 'approve') handshake.onHost({ type: 'approve', by: 'n-0' });
      else handshake.onJoiner({ type: 'confirm' });
    }
    expect(handshake.host.admissions).toMatchObject([{ consent: { kind: 'approval', by: 'n-0' } }]);
    await completeAdmission(handshake);
    expect(handshake.joiner.saves).toHaveLength(1);
    handshake.onJoiner({ type: 'saved' });
    expect(handshake.joiner.state).toMatchObject({ outcome: { ok: true, grant: { name: 'Laser-PC' } } });
    expect(handshake.host.state).toMatchObject({ outcome: { ok: true, way: 'digits', acknowledged: true } });
  });

  it('requests admission once despite repeated approvals and confirmations', () => {
    const handshake = startHandshake(digits);
    handshake.onHost({ type: 'approve', by: 'n-0' }).onHost({ type: 'approve', by: 'n-9' });
    handshake.onJoiner({ type: 'confirm' }).onJoiner({ type: 'confirm' });
    handshake.onHost({ type: 'approve', by: 'n-9' });
    expect(handshake.host.admissions).toMatchObject([{ consent: { by: 'n-0' } }]);
  });

  it.each<[string, HostInput, RejectionReason]>([
    ['the member declines', { type: 'decline' }, 'declined'],
    ['the request times out', { type: 'timeout' }, 'timedOut'],
  ])('ends on both sides when %s', (_, input, code) => {
    const handshake = startHandshake(digits).onHost(input);
    expect([handshake.host.refusal, handshake.joiner.refusal]).toEqual([code, code]);
  });

  it('ends on both sides when the joining user cancels', () => {
    const handshake = startHandshake(digits)
      .onHost({ type: 'approve', by: 'n-0' })
      .onJoiner({ type: 'cancel' });
    expect([handshake.host.refusal, handshake.joiner.refusal]).toEqual(['cancelled', 'cancelled']);
    expect(handshake.host.admissions).toEqual([]);
  });

  it('rejects a shop other than the selected one', () => {
    expect(startHandshake({ way: 'digits', clusterId: shop.clusterId }).joiner.digits).toMatch(/^\d{6}$/);
    const other = startHandshake({ way: 'digits', clusterId: 'another-shop' });
    expect([other.joiner.refusal, other.host.refusal]).toEqual(['otherShop', 'otherShop']);
    expect(other.sent.map(({ frame }) => frame.type)).toEqual(['hello', 'terms', 'refusal']);
  });

  it('binds the digits to the name and ID of the joiner', () => {
    const host = shop.hostContext();
    const joiner = shop.joinerContext(digits);
    const baseline = new Handshake(host, joiner).start().host.digits;
    expect(new Handshake(host, { ...joiner, name: 'Laser-PC 2' }).start().host.digits).not.toBe(baseline);
    expect(new Handshake(host, { ...joiner, node: 'n-2' }).start().host.digits).not.toBe(baseline);
  });
});

describe('joining with an invitation or key file', () => {
  it('needs no user interaction', async () => {
    const invitation = shop.invite();
    const handshake = startHandshake(invitation);
    expect(handshake.host.admissions).toMatchObject([{ consent: { kind: 'invitation', id: invitation.id } }]);
    await completeAdmission(handshake);
    handshake.onJoiner({ type: 'saved' });
    expect(handshake.joiner.state).toMatchObject({ outcome: { ok: true } });
    expect(handshake.host.state).toMatchObject({ outcome: { ok: true, way: 'secret', acknowledged: true } });
  });

  it('rejects an unknown invitation or a wrong secret', () => {
    const invitation = shop.invite();
    const unknown = startHandshake({ ...invitation, id: 'i-none' });
    expect([unknown.host.refusal, unknown.joiner.refusal]).toEqual(Array(2).fill('unknownInvitation'));
    const wrong = startHandshake({ ...invitation, secret: shop.invite().secret });
    expect([wrong.host.refusal, wrong.joiner.refusal]).toEqual(['invalidInvitation', 'invalidInvitation']);
  });

  it('sends no proof to another shop', async () => {
    const invitation = shop.invite();
    const other = await TestShop.create();
    for (const credential of [invitation, { ...invitation, clusterId: shop.clusterId }]) {
      const handshake = new Handshake(other.hostContext(), other.joinerContext(credential)).start();
      expect([handshake.joiner.refusal, handshake.host.refusal]).toEqual(['otherShop', 'otherShop']);
      expect(handshake.sent.map(({ frame }) => frame.type)).not.toContain('proof');
    }
  });

  it('sends no proof to a host that has the CA certificates but not the key', async () => {
    const invitation = shop.invite();
    const other = await TestShop.create();
    const handshake = new Handshake(
      shop.hostContext({ sign: other.hostContext().sign }),
      shop.joinerContext(invitation),
    ).start();
    expect(handshake.joiner.refusal).toBe('otherShop');
  });

  it('accepts the shop after CA rotations, but not a removed member', async () => {
    const shop = await TestShop.create();
    const stale = shop.hostContext();
    await shop.rotateCa();
    const invitation = shop.invite();
    for (let n = 0; n < 3; n++) await shop.rotateCa();
    const refusalOf = (host: HostContext) => {
      const handshake = new Handshake(host, shop.joinerContext(invitation)).start();
      expect(handshake.host.admissions).toHaveLength(handshake.joiner.refusal === null ? 1 : 0);
      return handshake.joiner.refusal;
    };
    expect(refusalOf(shop.hostContext())).toBeNull();
    // A removed member has the old CA key, with either the old or the full chain.
    const attacker = await TestShop.create();
    const [first] = shop.authorities;
    const sign: HostContext['sign'] = (transcript) => signAsAuthority(first!.privateKey, transcript);
    expect(refusalOf({ ...stale, sign })).toBe('otherShop');
    expect(refusalOf({ ...shop.hostContext(), sign })).toBe('otherShop');
    // Or it appends its own CA, which no CA of the shop has signed.
    const { authorities } = shop.terms();
    const forged = [...authorities, attacker.newest.certificate];
    expect(refusalOf({ ...attacker.hostContext(), authorities: forged, clusterId: shop.clusterId })).toBe(
      'malformed',
    );
  });

  it.each<[RejectionReason, RejectionReason]>([
    ['expired', 'expired'],
    ['usedUp', 'usedUp'],
    ['noMajority', 'noMajority'],
    ['removedId', 'removedId'],
    // The invitation still existed when the proof was checked.
    ['unknownInvitation', 'revoked'],
  ])('reports the refusal %s to both sides', (code, reported) => {
    const handshake = startHandshake(shop.invite()).onHost({
      type: 'admitted',
      admission: { ok: false, code },
    });
    expect([handshake.host.refusal, handshake.joiner.refusal]).toEqual([reported, reported]);
  });

  it('distinguishes a member without the newest CA key from another shop', () => {
    const handshake = new Handshake(
      shop.hostContext({ sign: () => null }),
      shop.joinerContext(shop.invite()),
    ).start();
    expect([handshake.host.refusal, handshake.joiner.refusal]).toEqual(['failed', 'failed']);
  });

  it('reports how long to wait after too many attempts', () => {
    const host = shop.hostContext({ attempt: () => ({ code: 'tooManyAttempts', waitMs: 90_000 }) });
    const handshake = new Handshake(host, shop.joinerContext(shop.invite())).start();
    expect(handshake.host.admissions).toEqual([]);
    expect(handshake.joiner.state).toMatchObject({
      outcome: { refusal: { code: 'tooManyAttempts', waitMs: 90_000 } },
    });
  });
});

describe('the grant', () => {
  it('is not sent if it exceeds the size limit', async () => {
    const handshake = startHandshake(shop.invite());
    const { grant } = await shop.admit(applicantOf(handshake));
    const bootstrap = 'x'.repeat(PART_BYTES * MAX_PARTS);
    handshake.onHost({ type: 'admitted', admission: { ok: true, grant: { ...grant, bootstrap } } });
    expect([handshake.host.refusal, handshake.joiner.refusal]).toEqual(['failed', 'failed']);
  });

  it('is split into small frames', async () => {
    const handshake = await completeAdmission(startHandshake(shop.invite()), 100);
    const parts = handshake.sent.filter(({ frame }) => frame.type === 'grant');
    expect(parts.length).toBeGreaterThan(15);
    for (const { frame } of parts)
      expect(frame.type === 'grant' && frame.bytes.length).toBeLessThanOrEqual(PART_BYTES);
    expect(handshake.joiner.saves).toMatchObject([{ grant: { members: { length: 100 } } }]);
  });

  it('is rejected if it is for another node, key or shop', async () => {
    const other = await TestShop.create();
    const handshake = startHandshake(shop.invite());
    const { grant } = await shop.admit(applicantOf(handshake));
    const foreign = (await other.admit(applicantOf(handshake))).grant;
    const forAnother = (await shop.admit({ ...applicantOf(handshake), node: 'n-2' })).grant;
    for (const wrong of [
      foreign,
      { ...grant, leaf: foreign.leaf },
      { ...grant, leaf: forAnother.leaf },
      { ...grant, chain: foreign.chain },
      { ...grant, authorityKey: foreign.authorityKey },
      { ...grant, leaf: 'AAAA' },
      { ...grant, chain: ['AAAA'] },
    ]) {
      const attempt = startHandshake(shop.invite()).onHost({
        type: 'admitted',
        admission: { ok: true, grant: wrong },
      });
      expect(attempt.joiner.refusal).toBe('malformed');
      expect(attempt.joiner.saves).toEqual([]);
    }
  });

  it('may be signed by a CA created during the handshake', async () => {
    const shop = await TestShop.create();
    const handshake = new Handshake(shop.hostContext(), shop.joinerContext(shop.invite())).start();
    await shop.rotateCa();
    handshake.onHost({ type: 'admitted', admission: await shop.admit(applicantOf(handshake)) });
    expect(handshake.joiner.saves).toHaveLength(1);
  });

  it('takes effect once complete, even if the connection then fails', async () => {
    const handshake = await completeAdmission(startHandshake(shop.invite()));
    handshake.onHost({ type: 'closed' });
    for (const type of ['closed', 'timeout', 'cancel', 'confirm'] as const) handshake.joiner.step({ type });
    handshake.joiner.step({ type: 'unreadable', code: 'malformed' });
    handshake.joiner.step({ type: 'saved' });
    expect(handshake.joiner.state).toMatchObject({ outcome: { ok: true } });
    expect(handshake.host.state).toMatchObject({ outcome: { ok: true, acknowledged: false } });
  });

  it('is not acknowledged if saving fails', async () => {
    const handshake = (await completeAdmission(startHandshake(shop.invite()))).onJoiner({ type: 'notSaved' });
    expect(handshake.joiner.refusal).toBe('notSaved');
    expect(handshake.host.state).toMatchObject({ outcome: { ok: true, acknowledged: false } });
  });
});

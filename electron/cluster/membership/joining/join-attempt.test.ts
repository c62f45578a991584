/** Tests joining over real TLS sockets and the real transport. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { JoinDialError } from '../../transport/join-socket.ts';
import { createTlsTransport } from '../../transport/tls-transport.ts';
import type { Address } from '../../transport/types.ts';
import { signAsAuthority } from './authority-proof.ts';
import type { JoinCredential } from './joiner.ts';
import { JoinServer, type JoinServerPorts } from './join-server.ts';
import { type JoinAttempt, startJoin } from './join-attempt.ts';
import { MAX_PARTS, PART_BYTES } from './protocol.ts';
import { TestShop } from './testing/shop.ts';

let shop: TestShop;
beforeAll(async () => {
  shop = await TestShop.create();
});

/** Starts a member that accepts join connections. */
async function startMember(
  admit: JoinServerPorts['admit'] = (applicant) => shop.admit(applicant, 100),
): Promise<{ server: JoinServer; address: Address; requested: Promise<void> }> {
  let onRequest: () => void = () => undefined;
  const requested = new Promise<void>((resolve) => (onRequest = resolve));
  const server = new JoinServer({
    shop: () => shop.terms(),
    sign: (transcript) => signAsAuthority(shop.newest.privateKey, transcript),
    verifierOf: (id) => shop.verifiers.get(id) ?? null,
    admit,
    changed: () => onRequest(),
    ended: () => undefined,
    now: () => performance.now(),
  });
  const { certificate, privateKey } = shop.member;
  const transport = createTlsTransport({
    self: () => ({
      clusterId: shop.clusterId,
      epoch: 0,
      node: 'n-0',
      name: 'CNC-PC',
      http: null,
      boot: { counter: 1, nonce: 'boot' },
      quitting: false,
    }),
    identity: { certificate, privateKey, chain: [] },
    listen: { host: '127.0.0.1', port: 0 },
    peers: () => [],
    verify: () => ({ ok: false, code: 'otherShop', message: 'Nobody links here.' }),
    decode: () => null,
    onJoin: (socket) => server.accept(socket),
  });
  onTestFinished(async () => {
    server.stop();
    await transport.stop();
  });
  const noop = () => undefined;
  const address = await transport.start({ message: noop, up: noop, down: noop, refused: noop });
  return { server, address, requested };
}

async function join(address: Address, credential: JoinCredential) {
  const recorded = {
    shown: [] as string[],
    saved: [] as unknown[],
  };
  const attempt: JoinAttempt = await startJoin(address, shop.joiner, {
    node: 'n-1',
    name: 'Laser-PC',
    addresses: [],
    credential,
    save: (grant) => {
      recorded.saved.push(grant.bootstrap);
      return Promise.resolve();
    },
    showDigits: ({ digits }) => recorded.shown.push(digits),
  });
  return { attempt, ...recorded };
}

describe('joining over TLS', () => {
  it('admits a joiner with an invitation and delivers the full grant', async () => {
    const { address } = await startMember();
    const { attempt, saved } = await join(address, shop.invite());
    expect(await attempt.outcome).toMatchObject({ ok: true, grant: { members: { length: 100 } } });
    expect(saved).toEqual([{ clusterId: shop.clusterId, shop: 'Workshop' }]);
  });

  it('delivers a grant of the maximum size', async () => {
    const bootstrap = 'x'.repeat(PART_BYTES * (MAX_PARTS - 1));
    const { address } = await startMember(async (applicant) => {
      const { grant } = await shop.admit(applicant);
      return { ok: true, grant: { ...grant, bootstrap } };
    });
    const { attempt, saved } = await join(address, shop.invite());
    expect((await attempt.outcome).ok).toBe(true);
    expect(saved[0]).toHaveLength(bootstrap.length);
  });

  it('admits a joiner with digits', async () => {
    const { server, address, requested } = await startMember();
    const { attempt, shown } = await join(address, { way: 'digits', clusterId: shop.clusterId });
    await requested;
    const [request] = server.requests.list();
    server.requests.approve(request!.id, 'n-0');
    // The member's opening is still in flight, so wait for the digits before confirming.
    await expect.poll(() => shown).toEqual([request!.digits]);
    attempt.confirm();
    expect(await attempt.outcome).toMatchObject({ ok: true });
  });

  it('delivers a rejection to the joiner', async () => {
    const { address } = await startMember();
    const { attempt } = await join(address, { ...shop.invite(), id: 'i-unknown' });
    expect(await attempt.outcome).toEqual({ ok: false, refusal: { code: 'unknownInvitation' } });
  });

  it('still admits joiners after a burst over the connection limit', async () => {
    const { address } = await startMember();
    const credential = shop.invite();
    const outcomes = await Promise.all(
      Array.from({ length: 30 }, async () => {
        try {
          const outcome = await (await join(address, credential)).attempt.outcome;
          return outcome.ok ? 'ok' : outcome.refusal.code;
        } catch (error) {
          return error instanceof JoinDialError ? 'closed' : 'thrown';
        }
      }),
    );
    expect(outcomes).toContain('ok');
    expect(
      outcomes.filter((outcome) => !['ok', 'busy', 'closed', 'connectionLost'].includes(outcome)),
    ).toEqual([]);
    const { attempt } = await join(address, credential);
    expect(await attempt.outcome).toMatchObject({ ok: true });
  });

  it('rejects with JoinDialError if nothing is listening', async () => {
    await expect(join({ host: '127.0.0.1', port: 1 }, shop.invite())).rejects.toThrow(JoinDialError);
  });
});

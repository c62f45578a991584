/** Tests the join protocol against a man in the middle, replays and malformed input. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { type JoinerContext, type JoinerInput, type JoinCredential, stepJoiner } from './joiner.ts';
import { type HostContext, type HostInput, stepHost } from './host.ts';
import type { Frame } from './protocol.ts';
import { TestShop } from './testing/shop.ts';
import { JoinerSide, HostSide, toInput, Handshake } from './testing/handshake.ts';

const digits: JoinCredential = { way: 'digits', clusterId: null };
const seeded = (text: string) => createHash('sha256').update(text).digest('base64url');

let shop: TestShop;
/** An attacker with its own keys and CA. */
let mallory: TestShop;
beforeAll(async () => {
  [shop, mallory] = await Promise.all([TestShop.create(), TestShop.create()]);
});

/** The keys that each side sees with a man in the middle. */
const seenByJoiner = { joiner: seeded('joiner'), member: seeded('mallory as a member') };
const seenByMember = { joiner: seeded('mallory as a joiner'), member: seeded('member') };

/** Returns the last frame of the given type. */
function last<T extends Frame['type']>(frames: readonly Frame[], type: T): Extract<Frame, { type: T }> {
  const found = frames.findLast((frame): frame is Extract<Frame, { type: T }> => frame.type === type);
  if (found === undefined) throw new Error(`no ${type}`);
  return found;
}

describe('a man in the middle', () => {
  it('that relays frames is detected by the joiner, which aborts', () => {
    for (const credential of [digits, shop.invite()]) {
      const current = new Handshake(
        shop.hostContext({ keys: seenByMember }),
        shop.joinerContext(credential, { keys: seenByJoiner }),
      ).start();
      expect([current.joiner.refusal, current.host.refusal]).toEqual(['otherShop', 'otherShop']);
      expect(current.sent.map(({ frame }) => frame.type)).toEqual(['hello', 'terms', 'refusal']);
    }
  });

  it('that impersonates the shop never receives the proof of a secret', () => {
    const invitation = shop.invite();
    const impostor = { ...mallory.hostContext({ keys: seenByJoiner }), ...shop.terms() };
    const current = new Handshake(impostor, shop.joinerContext(invitation, { keys: seenByJoiner })).start();
    expect(current.joiner.refusal).toBe('otherShop');
    expect(current.sent.map(({ frame }) => frame.type)).not.toContain('proof');
  });

  /** Impersonates each side to the other and returns the digits that each displays. */
  function intercept(seed: number): { joiner: string; member: string } {
    const terms = { clusterId: 'the-shop', member: 'CNC-PC' };
    const own = (side: string) => ({
      nonce: seeded(`nonce ${side} ${seed}`),
      opening: seeded(`${side} ${seed}`),
    });
    const toJoiner = new Handshake(
      mallory.hostContext({ ...terms, ...own('m1'), keys: seenByJoiner }),
      shop.joinerContext(digits, { ...own('joiner'), keys: seenByJoiner }),
    ).start();
    const toMember = new Handshake(
      shop.hostContext({ ...terms, ...own('member'), keys: seenByMember }),
      mallory.joinerContext(digits, { ...own('m2'), keys: seenByMember }),
    ).start();
    return { joiner: toJoiner.joiner.digits!, member: toMember.host.digits! };
  }

  it('causes different digits, which match per position only by chance', () => {
    let matches = 0;
    const runs = 300;
    // Fixed seeds keep the test deterministic.
    for (let seed = 0; seed < runs; seed++) {
      const { joiner, member } = intercept(seed);
      expect(joiner).not.toBe(member);
      matches += Array.from(joiner).filter((digit, at) => digit === member[at]).length;
    }
    // Expect a tenth of 1,800 positions: 180, with a standard deviation of 12.7.
    expect(Math.abs(matches - 180)).toBeLessThan(3 * 12.7);
  });

  it('cannot change its opening after seeing the other one', async () => {
    const joiner = new JoinerSide(shop.joinerContext(digits));
    const host = new HostSide(shop.hostContext());
    const terms = host.step(toInput(joiner.step({ type: 'start' })[0]));
    const theirs = joiner.step(toInput(terms[0]));
    const ours = host.step(toInput(theirs[0]));
    // Each side now accepts only the opening that matches the commitment.
    joiner.step(toInput(ours[0]));
    const waitingJoiner = joiner.state;
    const waitingMember = host.state;
    expect([waitingJoiner.at, waitingMember.at]).toEqual(['opened', 'committed']);
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 32, maxLength: 32 }), (bytes) => {
        const opening = Buffer.from(bytes).toString('base64url');
        const input = toInput({ type: 'opening', nonce: opening });
        const refusal = { outcome: { refusal: { code: 'interference' } } };
        expect(stepJoiner(joiner.context, waitingJoiner, input).state).toMatchObject(refusal);
        const hostStep = stepHost(host.context, waitingMember, input);
        expect(hostStep.state).toMatchObject(refusal);
        expect(hostStep.effects.map(({ type }) => type)).toEqual(['send']);
      }),
    );
  });

  it('cannot reflect a commitment and opening back to their sender', () => {
    const joiner = new JoinerSide(shop.joinerContext(digits));
    const host = new HostSide(shop.hostContext());
    const terms = host.step(toInput(joiner.step({ type: 'start' })[0]));
    const commitment = joiner.step(toInput(terms[0]));
    const opening = joiner.step(toInput(commitment[0]));
    joiner.step(toInput(opening[0]));
    expect(joiner.refusal).toBe('interference');
    const echoed = host.step(toInput(commitment[0]));
    const other = new HostSide(host.context);
    other.step(toInput(shopHello()));
    other.step(toInput(echoed[0]));
    other.step(toInput({ type: 'opening', nonce: other.context.opening }));
    expect(other.refusal).toBe('interference');
  });

  const shopHello = () => new JoinerSide(shop.joinerContext(digits)).step({ type: 'start' })[0];
});

describe('a replayed handshake', () => {
  it('is not admitted', async () => {
    const invitation = shop.invite();
    const recorded = new Handshake(shop.hostContext(), shop.joinerContext(invitation)).start();
    const [admission] = recorded.host.admissions;
    recorded.onHost({ type: 'admitted', admission: await shop.admit(admission!.applicant) });
    const joinerFrames = recorded.sent.flatMap(({ by, frame }) => (by === 'candidate' ? [frame] : []));
    const replayed = new HostSide(shop.hostContext());
    for (const frame of joinerFrames) replayed.step(toInput(frame));
    expect(replayed.admissions).toEqual([]);
    expect(replayed.refusal).toBe('invalidInvitation');
  });

  it('fails with another member or from another machine', () => {
    const invitation = shop.invite();
    const context = shop.hostContext();
    const recorded = new Handshake(context, shop.joinerContext(invitation)).start();
    const joinerFrames = recorded.sent.flatMap(({ by, frame }) => (by === 'candidate' ? [frame] : []));
    // Even if the member generated the same nonce.
    for (const keys of [seenByMember, { ...context.keys, member: seeded('other') }]) {
      const other = new HostSide({ ...context, keys });
      for (const frame of joinerFrames) other.step(toInput(frame));
      expect([other.refusal, other.admissions]).toEqual(['invalidInvitation', []]);
    }
  });

  it('cannot impersonate the shop', () => {
    const invitation = shop.invite();
    const recorded = new Handshake(shop.hostContext(), shop.joinerContext(invitation)).start();
    const terms = last(
      recorded.sent.map(({ frame }) => frame),
      'terms',
    );
    const victim = new JoinerSide(shop.joinerContext(invitation));
    victim.step({ type: 'start' });
    const answer = victim.step(toInput(terms));
    expect(victim.refusal).toBe('otherShop');
    expect(answer.map(({ type }) => type)).toEqual(['refusal']);
  });
});

/** Valid frames from several handshakes, to be sent out of context. */
async function honestFrames(): Promise<Frame[]> {
  const invitation = shop.invite();
  const handshakes = [
    new Handshake(shop.hostContext(), shop.joinerContext(digits)).start().onJoiner({ type: 'confirm' }),
    new Handshake(shop.hostContext(), shop.joinerContext(invitation)).start(),
    new Handshake(mallory.hostContext(), mallory.joinerContext(mallory.invite())).start(),
  ];
  const applicant = { node: 'n-1', name: 'Laser-PC', key: shop.joiner.key, addresses: [] };
  handshakes[1]!.onHost({ type: 'admitted', admission: await shop.admit(applicant) });
  return [
    ...handshakes.flatMap(({ sent }) => sent.map(({ frame }) => frame)),
    { type: 'acknowledgement' },
    { type: 'refusal', code: 'declined' },
  ];
}

describe('reordered, duplicated, foreign and malformed frames', () => {
  let pool: Frame[];
  beforeAll(async () => {
    pool = await honestFrames();
  });

  /** A frame from this or another connection, possibly corrupted, or any JSON value. */
  const anyFrame = (own: readonly Frame[]) =>
    fc.oneof(
      { weight: 4, arbitrary: fc.nat().map((n): unknown => pool[n % pool.length]) },
      { weight: 4, arbitrary: fc.nat().map((n): unknown => own[n % own.length]) },
      fc
        .tuple(fc.nat(), fc.string(), fc.jsonValue())
        .map(([n, key, value]): unknown => ({ ...pool[n % pool.length], [key]: value })),
      fc.jsonValue() as fc.Arbitrary<unknown>,
    );

  /** Runs a valid handshake and returns the frames that each side received. */
  function runHandshake(host: HostContext, joiner: JoinerContext) {
    const current = new Handshake(host, joiner).start();
    const [toHost, toJoiner] = (['candidate', 'host'] as const).map((side) =>
      current.sent.flatMap(({ by, frame }) => (by === side ? [frame] : [])),
    );
    return { toHost: toHost!, toCandidate: toJoiner! };
  }

  it('never cause an admission without consent, or a second one', async () => {
    const context = shop.hostContext();
    const invitation = shop.invite();
    for (const credential of [digits, invitation]) {
      const { toHost } = runHandshake(context, shop.joinerContext(credential));
      const localInput = fc.constantFrom<HostInput>(
        { type: 'approve', by: 'n-0' },
        { type: 'decline' },
        { type: 'timeout' },
        { type: 'closed' },
        { type: 'admitted', admission: { ok: false, code: 'noMajority' } },
      );
      const input = fc.oneof(
        { weight: 3, arbitrary: anyFrame(toHost).map((value): HostInput => toInput(value)) },
        localInput,
      );
      await fc.assert(
        fc.property(fc.nat(toHost.length), fc.array(input, { maxLength: 12 }), (prefix, inputs) => {
          const host = new HostSide(context);
          for (const frame of toHost.slice(0, prefix)) host.step(toInput(frame));
          const wholeProof = prefix === toHost.length && credential.way === 'secret';
          for (const current of inputs) {
            const before = host.state;
            host.step(current);
            if (before.at === 'ended') expect(host.state).toBe(before);
          }
          // Only a proof for this connection, sent in the right state, is accepted.
          const wasRequested = host.admissions.length > 0;
          expect(host.admissions.length).toBeLessThanOrEqual(1);
          if (credential.way === 'digits' && wasRequested) {
            expect(inputs.some(({ type }) => type === 'approve')).toBe(true);
            expect(
              inputs.some((current) => current.type === 'frame' && current.frame.type === 'confirmation'),
            ).toBe(true);
          }
          if (wholeProof) expect(wasRequested).toBe(true);
          for (const current of host.admissions)
            expect(current.consent).toEqual(
              credential.way === 'digits'
                ? { kind: 'approval', by: 'n-0' }
                : { kind: 'invitation', id: invitation.id },
            );
        }),
        { numRuns: fuzzRuns(400) },
      );
    }
  });

  it('never make a joiner save an unconfirmed grant or leak its proof', async () => {
    const invitation = shop.invite();
    for (const credential of [digits, invitation]) {
      const context = shop.joinerContext(credential);
      const { toCandidate: toJoiner } = runHandshake(shop.hostContext(), context);
      const localInput = fc.constantFrom<JoinerInput>(
        { type: 'cancel' },
        { type: 'timeout' },
        { type: 'closed' },
        { type: 'saved' },
        { type: 'notSaved' },
      );
      const input = fc.oneof(
        { weight: 4, arbitrary: anyFrame(toJoiner).map((value): JoinerInput => toInput(value)) },
        localInput,
      );
      await fc.assert(
        fc.property(fc.nat(toJoiner.length), fc.array(input, { maxLength: 12 }), (prefix, inputs) => {
          const joiner = new JoinerSide(context);
          joiner.step({ type: 'start' });
          for (const frame of toJoiner.slice(0, prefix)) joiner.step(toInput(frame));
          for (const current of inputs) {
            const before = joiner.state;
            joiner.step(current);
            if (before.at === 'ended') expect(joiner.state).toBe(before);
          }
          // The user never confirmed.
          if (credential.way === 'digits') expect(joiner.saves).toEqual([]);
          expect(joiner.saves.length).toBeLessThanOrEqual(1);
          const proofs = joiner.effects.filter(
            (effect) => effect.type === 'send' && effect.frame.type === 'proof',
          );
          const recorded = inputs.flatMap((current) =>
            current.type === 'frame' && current.frame.type === 'terms' ? [current.frame.nonce] : [],
          );
          const genuine = last(toJoiner, 'terms').nonce;
          const sawGenuineTerms = prefix > 0 || recorded.includes(genuine);
          expect(proofs.length).toBeLessThanOrEqual(credential.way === 'secret' && sawGenuineTerms ? 1 : 0);
        }),
        { numRuns: fuzzRuns(400) },
      );
    }
  });

  it('reach the late protocol states', () => {
    // Otherwise the two properties above would be vacuous.
    const { toHost, toCandidate: toJoiner } = runHandshake(shop.hostContext(), shop.joinerContext(digits));
    expect(toHost.map(({ type }) => type)).toEqual(['hello', 'commitment', 'opening']);
    expect(toJoiner.map(({ type }) => type)).toEqual(['terms', 'commitment', 'opening']);
    expect(pool.map(({ type }) => type)).toEqual(expect.arrayContaining(['proof', 'grant', 'confirmation']));
  });
});

/** A test shop with real keys and certificates, and contexts for both sides of the join protocol. */
import { randomBytes } from 'node:crypto';
import { type Authority, createAuthority, issueLeaf, createSelfSigned } from '../../identity/authority.ts';
import { fingerprintOf } from '../../identity/fingerprint.ts';
import { createKeyPair, type KeyPair, publicKeyOf } from '../../identity/keys.ts';
import { signAsAuthority } from '../authority-proof.ts';
import type { JoinerContext, JoinCredential } from '../joiner.ts';
import type { Admission, Applicant, HostContext } from '../host.ts';
import type { Grant } from '../protocol.ts';
import { deriveInvitationId, SECRET_BYTES, deriveVerifier } from '../secrets.ts';

const nonce = () => randomBytes(32).toString('base64url');

/** A key pair with its fingerprint and TLS certificate. */
export type TestIdentity = KeyPair & Readonly<{ key: string; certificate: string }>;

export class TestShop {
  readonly clusterId: string;
  readonly name = 'Workshop';
  /** Admitted joiners, in order. */
  readonly admitted: Applicant[] = [];
  readonly authorities: Authority[];
  readonly joiner: TestIdentity;
  /** Signed by the first CA. */
  readonly member: TestIdentity;
  readonly verifiers = new Map<string, string>();

  private constructor(clusterId: string, first: Authority, member: TestIdentity, joiner: TestIdentity) {
    this.clusterId = clusterId;
    this.authorities = [first];
    this.member = member;
    this.joiner = joiner;
  }

  static async create(): Promise<TestShop> {
    const clusterId = randomBytes(16).toString('hex');
    const [member, joiner] = await Promise.all([createKeyPair(), createKeyPair()]);
    const first = await createAuthority({ clusterId, generation: 0 });
    const { publicKey } = member;
    const leaf = await issueLeaf(first, { clusterId, epoch: 0, node: 'n-0', publicKey });
    const selfSignedLeaf = await createSelfSigned(joiner.privateKey);
    return new TestShop(clusterId, first, identity(member, leaf), identity(joiner, selfSignedLeaf));
  }

  get memberKey(): string {
    return this.member.key;
  }

  get newest(): Authority {
    const newest = this.authorities.at(-1);
    if (newest === undefined) throw new Error('the shop has no CA');
    return newest;
  }

  /** Rotates the CA, as after a removal. */
  async rotateCa(): Promise<void> {
    const parent = this.newest;
    const generation = parent.generation + 1;
    this.authorities.push(await createAuthority({ clusterId: this.clusterId, generation, parent }));
  }

  /** Issues the credential of an invitation or key file under the current CA. */
  invite(clusterId: string | null = null): Extract<JoinCredential, { way: 'secret' }> {
    const secret = randomBytes(SECRET_BYTES);
    const id = deriveInvitationId(secret);
    this.verifiers.set(id, deriveVerifier(secret));
    return { way: 'secret', clusterId, authority: keyOf(publicKeyOf(this.newest.privateKey)), id, secret };
  }

  /** The shop details sent to joiners. */
  terms(): Pick<HostContext, 'clusterId' | 'shop' | 'member' | 'authorities'> {
    const authorities = this.authorities.map(({ certificate }) => certificate);
    return { clusterId: this.clusterId, shop: this.name, member: 'CNC-PC', authorities };
  }

  hostContext(overrides: Partial<HostContext> = {}): HostContext {
    return {
      ...this.terms(),
      keys: { joiner: this.joiner.key, member: this.memberKey },
      nonce: nonce(),
      opening: nonce(),
      sign: (transcript) => signAsAuthority(this.newest.privateKey, transcript),
      verifierOf: (id) => this.verifiers.get(id) ?? null,
      attempt: () => null,
      ...overrides,
    };
  }

  joinerContext(credential: JoinCredential, overrides: Partial<JoinerContext> = {}): JoinerContext {
    return {
      node: 'n-1',
      name: 'Laser-PC',
      addresses: [{ host: '192.168.1.7', port: 7100 }],
      keys: { joiner: this.joiner.key, member: this.memberKey },
      credential,
      nonce: nonce(),
      opening: nonce(),
      ...overrides,
    };
  }

  /**
   * Issues a grant, as after a committed admission.
   * @param members number of members to list in it
   */
  async admit(applicant: Applicant, members = 1): Promise<Admission & { ok: true }> {
    this.admitted.push(applicant);
    const { clusterId, newest } = this;
    const { publicKey } = this.joiner;
    const leaf = await issueLeaf(newest, { clusterId, epoch: 0, node: applicant.node, publicKey });
    const grant: Grant = {
      name: applicant.name,
      leaf,
      chain: this.authorities.map(({ certificate }) => certificate),
      authorityKey: { generation: newest.generation, key: newest.privateKey },
      bootstrap: { clusterId, shop: this.name },
      members: Array.from({ length: members }, (_, n) => ({
        id: `n-${n}`,
        addresses: Array.from({ length: 8 }, () => ({ host: 'h'.repeat(255), port: 7100 })),
      })),
    };
    return { ok: true, grant };
  }
}

function identity(keys: KeyPair, certificate: string): TestIdentity {
  return { ...keys, key: keyOf(keys.publicKey), certificate };
}

function keyOf(publicKey: string): string {
  return fingerprintOf(Buffer.from(publicKey, 'base64'));
}

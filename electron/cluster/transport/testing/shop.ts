/** Issues and verifies certificates for a test shop. */
import { type Authority, createAuthority, issueLeaf } from '../../membership/identity/authority.ts';
import { verifyCertificate } from '../../membership/identity/verify-certificate.ts';
import { createKeyPair } from '../../membership/identity/keys.ts';
import type { PeerVerifier, TlsIdentity } from '../types.ts';

type Ids = Readonly<{ clusterId: string; epoch: number }>;

const IDS: Ids = { clusterId: 'cluster-1', epoch: 0 };

export class TestShop {
  /** IDs of removed nodes. */
  readonly removed = new Set<string>();
  /** Boot nonces to reject as clones. */
  readonly clones = new Set<string>();
  readonly #authority: Promise<Authority>;
  #authorities: readonly Authority[] = [];

  constructor() {
    this.#authority = createAuthority({ clusterId: IDS.clusterId, generation: 0 });
  }

  /** Creates a key and a certificate for the node. */
  async issueIdentity(node: string, { clusterId, epoch }: Ids = IDS): Promise<TlsIdentity> {
    const authority = await this.#authority;
    this.#authorities = [authority];
    const { privateKey, publicKey } = await createKeyPair();
    const certificate = await issueLeaf(authority, { clusterId, epoch, node, publicKey });
    return { certificate, privateKey, chain: [authority.certificate] };
  }

  readonly verify: PeerVerifier = (leaf, chain, hello) => {
    const authorities = this.#authorities;
    const trust = { ...IDS, authorities, memberKeys: new Map<string, string>(), tombstones: this.removed };
    const verdict = verifyCertificate({ leaf, chain }, trust);
    if (verdict.ok && hello !== null && this.clones.has(hello.boot.nonce))
      return { ok: false, code: 'copy', message: 'it is a copy' };
    if (verdict.ok) return verdict;
    const { reason, message } = verdict;
    const code = reason === 'removed' ? 'removed' : reason.startsWith('other') ? 'otherShop' : 'refused';
    return { ok: false, code, message };
  };
}

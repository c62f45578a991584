import { X509Certificate } from 'node:crypto';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import {
  type Authority,
  CertificateError,
  createAuthority,
  issueLeaf,
  createSelfSigned,
} from './authority.ts';
import { fingerprintOf } from './fingerprint.ts';
import {
  verifyCertificate,
  MAX_CHAIN,
  type PresentedCertificates,
  type TrustStore,
} from './verify-certificate.ts';
import { createKeyPair, type KeyPair } from './keys.ts';

const CLUSTER = 'cluster-of-this-shop';
const der = (text: string) => Buffer.from(text, 'base64');
const keyOf = ({ publicKey }: KeyPair) => fingerprintOf(der(publicKey));

/** Creates a chain of CAs, each signed by the previous one. */
async function createChain(count: number, clusterId = CLUSTER, root?: Authority): Promise<Authority[]> {
  const chain = root === undefined ? [await createAuthority({ clusterId, generation: 0 })] : [root];
  while (chain.length < count) {
    const parent = chain.at(-1)!;
    chain.push(await createAuthority({ clusterId, generation: parent.generation + 1, parent }));
  }
  return chain;
}

let authorities: Authority[];
let keys: KeyPair;
beforeAll(async () => {
  authorities = await createChain(5);
  keys = await createKeyPair();
});

const createLeaf = async (generation: number, node = 'n-1', epoch = 0, signer = authorities) =>
  der(await issueLeaf(signer[generation]!, { clusterId: CLUSTER, epoch, node, publicKey: keys.publicKey }));

/** By default presents the full chain, as an up-to-date peer would. */
const present = (leaf: Buffer, chain = authorities): PresentedCertificates => ({
  leaf,
  chain: chain.map(({ certificate }) => certificate),
});

const trust = (known: number, overrides: Partial<TrustStore> = {}): TrustStore => ({
  clusterId: CLUSTER,
  epoch: 0,
  authorities: authorities.slice(0, known),
  memberKeys: new Map(),
  tombstones: new Set(),
  ...overrides,
});

const reason = (presented: PresentedCertificates, known: TrustStore) => {
  const verdict = verifyCertificate(presented, known);
  return verdict.ok ? 'ok' : verdict.reason;
};

describe('a certificate signed by the newest CA', () => {
  it('is accepted for known members and for nodes not yet in the roster', async () => {
    const presented = present(await createLeaf(4));
    const accepted = { ok: true, node: 'n-1', key: keyOf(keys) };
    expect(verifyCertificate(presented, trust(5))).toEqual(accepted);
    expect(verifyCertificate(presented, trust(5, { memberKeys: new Map([['n-1', keyOf(keys)]]) }))).toEqual(
      accepted,
    );
  });

  it('is rejected if the member with that ID has a different key', async () => {
    const memberKeys = new Map([['n-1', keyOf(await createKeyPair())]]);
    expect(reason(present(await createLeaf(4)), trust(5, { memberKeys }))).toBe('otherKey');
  });

  it('is rejected once its ID is revoked, whichever CA signed it', async () => {
    const tombstones = new Set(['n-1']);
    expect(reason(present(await createLeaf(4)), trust(5, { tombstones }))).toBe('removed');
    expect(reason(present(await createLeaf(1)), trust(5, { tombstones }))).toBe('removed');
    expect(reason(present(await createLeaf(4)), trust(2, { tombstones }))).toBe('removed');
  });

  it('is rejected for another shop or epoch', async () => {
    expect(reason(present(await createLeaf(4)), trust(5, { clusterId: 'another-shop' }))).toBe('otherShop');
    expect(reason(present(await createLeaf(4, 'n-1', 1)), trust(5))).toBe('otherEpoch');
  });
});

describe('a certificate signed by an older CA', () => {
  it('is accepted only while its key is in the roster', async () => {
    const presented = present(await createLeaf(1));
    expect(reason(presented, trust(5, { memberKeys: new Map([['n-1', keyOf(keys)]]) }))).toBe('ok');
    expect(reason(presented, trust(5))).toBe('oldAuthority');
    expect(reason(presented, trust(2))).toBe('ok');
  });
});

describe('a certificate signed by a CA that is not yet known', () => {
  it('is accepted if it chains to the newest known CA', async () => {
    const presented = present(await createLeaf(4));
    for (const known of [1, 2, 3, 4]) expect(reason(presented, trust(known))).toBe('ok');
    // Presenting only the new part of the chain is enough.
    expect(reason({ ...presented, chain: presented.chain.slice(2) }, trust(2))).toBe('ok');
  });

  it('is rejected if the chain has a gap or is out of order', async () => {
    const leaf = await createLeaf(4);
    for (const gap of [1, 2, 3, 4])
      expect(
        reason(
          present(
            leaf,
            authorities.filter(({ generation }) => generation !== gap),
          ),
          trust(1),
        ),
      ).toBe('unknownAuthority');
    expect(reason(present(leaf, [...authorities].reverse()), trust(1))).toBe('unknownAuthority');
    expect(reason(present(leaf, []), trust(4))).toBe('unknownAuthority');
  });

  it('is rejected if a removed member forked the chain from an older CA', async () => {
    const rogue = await createChain(3, CLUSTER, authorities[0]);
    const leaf = await createLeaf(2, 'n-9', 0, rogue);
    expect(reason(present(leaf, rogue), trust(2))).toBe('unknownAuthority');
    expect(reason(present(await createLeaf(1, 'n-9', 0, rogue), rogue), trust(2))).toBe('unknownAuthority');
  });

  it('is rejected if it was signed with a member key instead of a CA key', async () => {
    const self = { generation: 4, privateKey: keys.privateKey };
    const parent = { generation: 0, privateKey: keys.privateKey };
    const forged = await createAuthority({ clusterId: CLUSTER, generation: 1, parent });
    expect(reason(present(await createLeaf(0, 'n-9', 0, [{ ...self, certificate: '' }])), trust(5))).toBe(
      'unknownAuthority',
    );
    const asChain = [authorities[0]!, forged];
    expect(reason(present(await createLeaf(1, 'n-9', 0, asChain), asChain), trust(1))).toBe(
      'unknownAuthority',
    );
  });

  it('is accepted across at most 64 rotations', async () => {
    const chain = await createChain(MAX_CHAIN + 2);
    const known = { ...trust(1), authorities: chain.slice(0, 1) };
    const far = await createLeaf(MAX_CHAIN, 'n-1', 0, chain);
    expect(reason(present(far, chain.slice(1, -1)), known)).toBe('ok');
    const tooFar = await createLeaf(MAX_CHAIN + 1, 'n-1', 0, chain);
    expect(reason(present(tooFar, chain.slice(2)), known)).toBe('unknownAuthority');
    expect(reason(present(tooFar, chain.slice(1)), known)).toBe('unknownAuthority');
  });
});

describe('an invalid certificate', () => {
  it('is rejected if self-signed, from another shop with the same ID, or a CA certificate', async () => {
    const other = await createChain(1);
    expect(reason(present(await createLeaf(0, 'n-1', 0, other), other), trust(1))).toBe('unknownAuthority');
    expect(reason(present(der(await createSelfSigned(keys.privateKey))), trust(1))).toBe('malformed');
    expect(reason(present(der(authorities[0]!.certificate)), trust(1))).toBe('malformed');
    expect(reason(present(await createLeaf(0)), trust(0))).toBe('unknownAuthority');
  });

  it('is rejected if its alternative name cannot be decoded', async () => {
    const leaf = Buffer.from(await createLeaf(4));
    // Overwrites the tag of the sequence that holds the URI.
    leaf[leaf.indexOf('printraft:') - 4] = 0;
    expect(reason(present(leaf), trust(5))).toBe('malformed');
  });

  it('never throws or changes identity, whatever its bytes', async () => {
    const good = await createLeaf(4);
    const mutated = fc
      .array(fc.tuple(fc.nat(good.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 })
      .map((changes) => {
        const copy = Buffer.from(good);
        for (const [at, byte] of changes) copy[at] = byte;
        return copy;
      });
    const truncated = fc.nat(good.length - 1).map((length) => good.subarray(0, length));
    const noise = fc.uint8Array({ maxLength: 6_000 }).map((bytes) => Buffer.from(bytes));
    const chain = fc.array(fc.oneof(fc.string(), fc.constantFrom(...present(good).chain)), { maxLength: 70 });
    await fc.assert(
      fc.property(
        fc.oneof(mutated, truncated, noise),
        chain,
        fc.integer({ min: 1, max: 5 }),
        (leaf, presented, n) => {
          const verdict = verifyCertificate({ leaf, chain: presented }, trust(n));
          // Only changes outside the signed part can pass, and those leave the identity intact.
          if (verdict.ok) expect(verdict).toEqual({ ok: true, node: 'n-1', key: keyOf(keys) });
        },
      ),
      { numRuns: fuzzRuns(400) },
    );
  });
});

describe('certificate fields', () => {
  it('round-trip any characters', async () => {
    const id = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 64 }).filter((text) => {
      return text.length <= 64 && text.isWellFormed();
    });
    await fc.assert(
      fc.property(id, id, fc.nat(), async (clusterId, node, epoch) => {
        const authority = await createAuthority({ clusterId, generation: 0 });
        const leaf = der(await issueLeaf(authority, { clusterId, epoch, node, publicKey: keys.publicKey }));
        const known = { ...trust(0), clusterId, epoch, authorities: [authority] };
        expect(verifyCertificate({ leaf, chain: [] }, known)).toMatchObject({ ok: true, node });
      }),
      { numRuns: fuzzRuns(60) },
    );
  });

  it('are rejected if a name, key or generation is invalid', async () => {
    const [authority] = authorities;
    const request = { clusterId: CLUSTER, epoch: 0, node: 'n-1', publicKey: keys.publicKey };
    await expect(issueLeaf(authority!, { ...request, node: '\ud800' })).rejects.toThrow(CertificateError);
    await expect(issueLeaf(authority!, { ...request, publicKey: 'AAAA' })).rejects.toThrow(CertificateError);
    await expect(createSelfSigned('AAAA')).rejects.toThrow(CertificateError);
    await expect(createAuthority({ clusterId: CLUSTER, generation: 1 })).rejects.toThrow(CertificateError);
    await expect(createAuthority({ clusterId: CLUSTER, generation: 2, parent: authority! })).rejects.toThrow(
      CertificateError,
    );
  });
});

it('issues non-CA leaves for client and server use, backdated and valid for 20 years', async () => {
  const leaf = new X509Certificate(await createLeaf(0));
  expect(leaf.ca).toBe(false);
  expect(leaf.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2']);
  expect(new Date(leaf.validFrom).getUTCFullYear()).toBe(2000);
  expect(new Date(leaf.validTo).getUTCFullYear()).toBeGreaterThanOrEqual(new Date().getUTCFullYear() + 20);
});

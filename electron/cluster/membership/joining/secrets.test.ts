import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { Invitation } from '../roster/types.ts';
import { deriveInvitationId, verifyProof, createProof, SECRET_BYTES, deriveVerifier } from './secrets.ts';

const secret = fc.uint8Array({ minLength: SECRET_BYTES, maxLength: SECRET_BYTES });
const sample = randomBytes(SECRET_BYTES);
const transcript = Buffer.from('who, with whom, and when');

describe('invitation secrets', () => {
  it('produce a proof that is valid for one transcript only', async () => {
    await fc.assert(
      fc.property(secret, fc.uint8Array({ minLength: 1 }), fc.nat(), (key, message, position) => {
        const proof = createProof(key, message);
        const other = Uint8Array.from(message);
        other[position % message.length]! ^= 1;
        expect(verifyProof(deriveVerifier(key), message, proof)).toBe(true);
        expect(verifyProof(deriveVerifier(key), other, proof)).toBe(false);
      }),
      { numRuns: fuzzRuns(50) },
    );
  });

  it('cannot be proved with another secret', () => {
    expect(
      verifyProof(deriveVerifier(sample), transcript, createProof(randomBytes(SECRET_BYTES), transcript)),
    ).toBe(false);
  });

  it('cannot be proved from the data in the roster', () => {
    const verifier = deriveVerifier(sample);
    const point = Buffer.from(verifier, 'base64url');
    for (const stolen of [point, point.subarray(1, 17), Buffer.from(deriveInvitationId(sample))])
      expect(verifyProof(verifier, transcript, createProof(stolen, transcript))).toBe(false);
  });

  it('derive a stable verifier and ID that fit the roster schema', () => {
    const row = {
      id: deriveInvitationId(sample),
      label: '',
      kind: 'keyFile',
      usesLeft: null,
      until: 0,
    } as const;
    expect(Invitation.safeParse({ ...row, verifier: deriveVerifier(sample) }).success).toBe(true);
    expect(deriveVerifier(Uint8Array.from(sample))).toBe(deriveVerifier(sample));
    expect(deriveInvitationId(Uint8Array.from(sample))).toBe(deriveInvitationId(sample));
  });

  it('reject malformed proofs and verifiers', () => {
    const proof = createProof(sample, transcript);
    for (const garbage of ['', 'AAAA', '!', 'A'.repeat(86), 'A'.repeat(10_000)]) {
      expect(verifyProof(deriveVerifier(sample), transcript, garbage)).toBe(false);
      expect(verifyProof(garbage, transcript, proof)).toBe(false);
    }
    expect(verifyProof(Buffer.alloc(65, 4).toString('base64url'), transcript, proof)).toBe(false);
  });
});

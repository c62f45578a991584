/**
 * The six digits that users compare: a short authentication string (Vaudenay, "Secure Communications over
 * Insecure Channels Based on Short Authenticated Strings", CRYPTO 2005). Both sides commit to a nonce before
 * either reveals it, so a man in the middle cannot choose the digits and gets one guess in a million. A
 * commitment includes its sender's role, to prevent reflection.
 */
import { type Binding, hashTranscript, encodeTranscript } from './transcript.ts';

export type Side = 'joiner' | 'member';

/** @param opening 256 random bits, base64url */
export function createCommitment(opening: string, by: Side, binding: Binding): string {
  return hashTranscript(encodeTranscript(binding, { purpose: 'commitment', by, opening })).toString(
    'base64url',
  );
}

/** Whether `opening` matches the other side's commitment. */
export function verifyOpening(opening: string, commitment: string, by: Side, binding: Binding): boolean {
  return createCommitment(opening, by, binding) === commitment;
}

/** Derives the six digits shown on both screens. */
export function deriveDigits(joinerOpening: string, memberOpening: string, binding: Binding): string {
  const hash = hashTranscript(encodeTranscript(binding, { purpose: 'digits', joinerOpening, memberOpening }));
  return (BigInt(`0x${hash.toString('hex')}`) % 1_000_000n).toString().padStart(6, '0');
}

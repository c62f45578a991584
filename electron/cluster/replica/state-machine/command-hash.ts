/**
 * Distinguishes a retry from a different command under the same idempotency key. The hash is replicated
 * state, and outlives an update.
 */
import { createHash, hash } from 'node:crypto';
import { canonical } from '#shared/domain/canonical.ts';
import type { Batch } from '#shared/domain/commands.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';

/** SHA-256 of the canonical command, in hexadecimal. */
export function commandHash(command: object): string {
  return hash('sha256', canonical(command));
}

/** Computes `commandHash` of a batch with defaults omitted, yielding after each command. */
export function* batchHashSteps({ commands }: Batch): Generator<undefined, string> {
  const sha256 = createHash('sha256').update('{"commands":[');
  for (const [position, command] of commands.entries()) {
    sha256.update((position === 0 ? '' : ',') + canonical(omitDefaults(command)));
    yield;
  }
  return sha256.update('],"type":"batch"}').digest('hex');
}

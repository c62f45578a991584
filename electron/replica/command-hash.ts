/** What tells a command that is repeated under its key from another one (`keys.ts`). The same in every version: it is part of the state. */
import { createHash, hash } from 'node:crypto';
import { canonical } from '../../shared/domain/canonical.ts';
import type { Batch } from '../../shared/domain/commands.ts';
import { lean } from '../../shared/domain/lean.ts';

/** SHA-256 of the canonical command, in hexadecimal. */
export function commandHash(command: object): string {
  return hash('sha256', canonical(command));
}

/** `commandHash(lean(batch))` in steps, one a command. */
export function* batchHashSteps({ commands }: Batch): Generator<undefined, string> {
  const sha256 = createHash('sha256').update('{"commands":[');
  for (const [position, command] of commands.entries()) {
    sha256.update((position === 0 ? '' : ',') + canonical(lean(command)));
    yield;
  }
  return sha256.update('],"type":"batch"}').digest('hex');
}

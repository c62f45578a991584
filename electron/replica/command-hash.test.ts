import { hash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical } from '../../shared/domain/canonical.ts';
import { lean } from '../../shared/domain/lean.ts';
import { commandLogs } from '../../shared/domain/testing/commands.ts';
import { batchHashSteps, commandHash } from './command-hash.ts';
import { jsonBytes } from './json-bytes.ts';

const batches = commandLogs.map((log) => ({
  type: 'batch' as const,
  commands: log.filter((command) => command.type !== 'batch'),
}));

describe('the hash of a batch', () => {
  it('is that of its canonical text', () => {
    fc.assert(
      fc.property(batches, (batch) => {
        expect(commandHash(lean(batch))).toBe(hash('sha256', canonical(lean(batch))));
      }),
    );
  });

  it('is the same in a step for each command, whatever is put into words in between', () => {
    fc.assert(
      fc.property(batches, (batch) => {
        const steps = batchHashSteps(batch);
        for (const command of batch.commands) {
          expect(steps.next().done).toBe(false);
          jsonBytes().value(command);
        }
        expect(steps.next()).toEqual({ done: true, value: commandHash(lean(batch)) });
      }),
    );
  });
});

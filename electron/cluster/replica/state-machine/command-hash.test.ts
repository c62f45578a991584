import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical } from '#shared/domain/canonical.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { batchHashSteps, commandHash } from './command-hash.ts';

const batches = commandLogs.map((log) => ({
  type: 'batch' as const,
  commands: log.filter((command) => command.type !== 'batch'),
}));

describe('batch hash', () => {
  it('equals the hash of the canonical text', async () => {
    await fc.assert(
      fc.property(batches, (batch) => {
        expect(commandHash(omitDefaults(batch))).toBe(hash('sha256', canonical(omitDefaults(batch))));
      }),
    );
  });

  it('is the same when computed one command at a time', async () => {
    await fc.assert(
      fc.property(batches, (batch) => {
        const steps = batchHashSteps(batch);
        batch.commands.forEach(() => expect(steps.next().done).toBe(false));
        expect(steps.next()).toEqual({ done: true, value: commandHash(omitDefaults(batch)) });
      }),
    );
  });
});

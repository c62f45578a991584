/** Both decoders must agree, or replicas would diverge. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';
import { drain } from '#shared/domain/steps.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { decodeEnvelope, decodeEnvelopeInSteps, isReadable } from './envelope.ts';
import { NewerEntryError } from '../errors.ts';

const weigh = { type: 'spool.weigh', id: 'S-1', remainingMg: 1_000 };

/** Encodes a batch entry, with field overrides for the envelope and the body. */
function batch(commands: unknown, envelope: object = {}, body: object = {}): string {
  const run = { type: 'run', session: 'a:1', seq: 1, low: 1, command: { type: 'batch', commands }, ...body };
  return JSON.stringify({ at: 1, age: 2, body: run, ...envelope });
}

/** @returns whether the entry could be decoded */
function expectDecodersAgree(data: string): boolean {
  const inSteps = () => drain(decodeEnvelopeInSteps(data));
  if (isReadable(data)) expect(inSteps()).toStrictEqual(decodeEnvelope(data));
  else for (const decode of [inSteps, () => decodeEnvelope(data)]) expect(decode).toThrow(NewerEntryError);
  return isReadable(data);
}

describe('decodeEnvelopeInSteps', () => {
  it('takes one step per command of a batch', () => {
    expect([...decodeEnvelopeInSteps(batch([weigh, weigh, weigh]))]).toHaveLength(3);
  });

  it('matches decodeEnvelope', async () => {
    const read = new Set<boolean>();
    await fc.assert(
      fc.property(commandLogs, (log) => {
        for (const commands of [log, log.slice(0, 3).map(omitDefaults)])
          read.add(expectDecodersAgree(batch(commands)));
        for (const command of log.slice(0, 3)) expectDecodersAgree(batch([], {}, { command }));
      }),
    );
    expect(read.size).toBe(2);
  });

  it('matches decodeEnvelope for arbitrary field values', async () => {
    const name = fc.constantFrom(
      'at',
      'age',
      'type',
      'session',
      'seq',
      'low',
      'key',
      'operator',
      'id',
      'more',
    );
    await fc.assert(
      fc.property(name, fc.jsonValue({ maxDepth: 1 }), (field, value) => {
        const override = { [field]: value };
        expectDecodersAgree(batch([weigh], override));
        expectDecodersAgree(batch([weigh], {}, override));
        expectDecodersAgree(batch([weigh, { ...weigh, ...override }]));
        expectDecodersAgree(batch([value]));
        expectDecodersAgree(batch(value));
      }),
    );
  });

  it('rejects a batch that is empty, too long, nested or contains a standalone command', () => {
    const many = (length: number) => Array.from({ length }, () => weigh);
    expect(expectDecodersAgree(batch(many(MAX_BATCH)))).toBe(true);
    const inner = { type: 'batch', commands: [weigh] };
    for (const commands of [[], many(MAX_BATCH + 1), [inner], [weigh, { type: 'activity.undo', id: '1' }]])
      expect(expectDecodersAgree(batch(commands))).toBe(false);
  });
});

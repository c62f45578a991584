/** Workstations that read an entry otherwise than others would come to other records. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '../../shared/domain/commands.ts';
import { lean } from '../../shared/domain/lean.ts';
import { drain } from '../../shared/domain/steps.ts';
import { commandLogs } from '../../shared/domain/testing/commands.ts';
import { RULES_VERSION } from '../../shared/domain/versions.ts';
import { decodeEnvelope, decodeEnvelopeInSteps } from './envelope.ts';
import { NewerEntryError } from './errors.ts';

const weigh = { type: 'spool.weigh', id: 'S-1', remainingMg: 1_000 };

/** The text of an entry with a batch; the others are put over its envelope and its body. */
function batch(commands: unknown, envelope: object = {}, body: object = {}): string {
  const run = { type: 'run', session: 'a:1', seq: 1, low: 1, command: { type: 'batch', commands }, ...body };
  return JSON.stringify({ v: RULES_VERSION, at: 1, age: 2, body: run, ...envelope });
}

/** @returns whether it could be read */
function expectTheSame(data: string): boolean {
  const atOnce = decodeEnvelope(data);
  expect(drain(decodeEnvelopeInSteps(data))).toStrictEqual(atOnce);
  return atOnce !== null;
}

describe('an entry that is read in steps', () => {
  it('takes one for each command of a batch', () => {
    expect([...decodeEnvelopeInSteps(batch([weigh, weigh, weigh]))]).toHaveLength(3);
  });

  it('is what it is when it is read at once', () => {
    const read = new Set<boolean>();
    fc.assert(
      fc.property(commandLogs, (log) => {
        for (const commands of [log, log.slice(0, 3).map(lean)]) read.add(expectTheSame(batch(commands)));
        for (const command of log.slice(0, 3)) expectTheSame(batch([], {}, { command }));
      }),
    );
    expect(read.size).toBe(2);
  });

  it('is so whatever stands in a field', () => {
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
    fc.assert(
      fc.property(name, fc.jsonValue({ maxDepth: 1 }), (field, value) => {
        const odd = { [field]: value };
        expectTheSame(batch([weigh], odd));
        expectTheSame(batch([weigh], {}, odd));
        expectTheSame(batch([weigh, { ...weigh, ...odd }]));
        expectTheSame(batch([value]));
        expectTheSame(batch(value));
      }),
    );
  });

  it('is passed over where a batch is empty, too long, within another, or holds what has to come alone', () => {
    const many = (length: number) => Array.from({ length }, () => weigh);
    expect(expectTheSame(batch(many(MAX_BATCH)))).toBe(true);
    const inner = { type: 'batch', commands: [weigh] };
    for (const commands of [[], many(MAX_BATCH + 1), [inner], [weigh, { type: 'activity.undo', id: '1' }]])
      expect(expectTheSame(batch(commands))).toBe(false);
  });

  it('stops who does not know its rules', () => {
    const newer = batch([weigh], { v: RULES_VERSION + 1 });
    expect(() => drain(decodeEnvelopeInSteps(newer))).toThrow(NewerEntryError);
  });
});

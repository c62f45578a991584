import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { decodeBody, encodeFrame, HEADER_BYTES } from '../transport/frames.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';
import { FORWARD_WRITES, splitIntoMessages, parseWire, rejectionFor } from './wire.ts';

const type = fc.constantFrom('raft', 'open', 'forward', 'refused', 'status', 'other');
const almostValid = fc.record(
  {
    type,
    session: fc.anything(),
    message: fc.anything(),
    writes: fc.oneof(fc.anything(), fc.array(fc.record({ seq: fc.anything(), attempt: fc.anything() }))),
    applied: fc.anything(),
    last: fc.anything(),
  },
  { requiredKeys: ['type'] },
);

describe('wire messages', () => {
  it('parses any input to a message or null', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.anything({ withNullPrototype: true }), almostValid), (value) => {
        const message = parseWire(value);
        if (message !== null) expect(parseWire(message)).toEqual(message);
      }),
      { numRuns: fuzzRuns(1_000) },
    );
  });

  it('round-trips forwarded writes and their rejection', async () => {
    const writes = commandLogs.map((commands) =>
      commands
        .slice(0, FORWARD_WRITES)
        .map((command, n) => ({ seq: n + 1, attempt: 1, low: 1, key: 'key-0001', operator: 'Ada', command })),
    );
    await fc.assert(
      fc.property(writes, (some) => {
        const message = { type: 'forward' as const, session: 'a:1', writes: some };
        const short = some.map((write) => ({ ...write, command: omitDefaults(write.command) }));
        const decoded = decodeBody(encodeFrame({ ...message, writes: short }).subarray(HEADER_BYTES));
        expect(decoded.ok && parseWire(decoded.value)).toEqual(message);
        expect(parseWire(rejectionFor(message))).toEqual(rejectionFor(message));
      }),
      { numRuns: fuzzRuns(30) },
    );
  });

  it.each([1, 32])('fits jobs with maximum-length fields and %i materials in a frame', (materials) => {
    const wide = '😀';
    const command = {
      type: 'job.create' as const,
      id: wide.repeat(64),
      printer: wide.repeat(64),
      spool: wide.repeat(64),
      file: wide.repeat(1_024),
      materials: Array.from({ length: materials }, () => ({ weightMg: 1, colour: wide.repeat(80) })),
      note: wide.repeat(500),
      copies: 10_000,
      priority: -9,
      dueAt: 7_000_000_000_000,
      estimateSeconds: 10_000_000,
      customer: wide.repeat(80),
      material: wide.repeat(40),
      colour: wide.repeat(80),
      nozzleUm: 5_000,
      plate: wide.repeat(40),
      widthMm: 10_000,
      depthMm: 10_000,
      heightMm: 10_000,
      tags: Array.from({ length: 20 }, (_, n) => `${wide.repeat(38)}${10 + n}`),
    };
    const write = {
      seq: 2 ** 50,
      attempt: 1,
      low: 2 ** 50,
      key: wide.repeat(64),
      operator: wide.repeat(80),
      principal: { kind: 'token', id: 'T-0001', via: 'v1' } as const,
      command,
    };
    const message = {
      type: 'forward',
      session: wide.repeat(160),
      writes: Array.from({ length: FORWARD_WRITES }, () => write),
    };
    expect(parseWire(message)).not.toBeNull();
    for (const writes of splitIntoMessages(message.writes))
      expect(encodeFrame({ ...message, writes }).length).toBeLessThan(1024 * 1024);
    expect(parseWire({ ...message, writes: Array.from({ length: 129 }, () => write) })).toBeNull();
  });

  it.each([0, 32, 33, 60, 200])('fits job cancellations with %i prints each in a frame', (prints) => {
    const id = '😀'.repeat(64);
    const used = Array.from({ length: prints }, () => ({ print: id, usedMg: 1_000_000 }));
    const command = { type: 'job.cancel' as const, id, used };
    const due = Array.from({ length: 200 }, (_, n) => ({
      seq: n + 1,
      attempt: 1,
      low: 1,
      key: id,
      operator: '😀'.repeat(80),
      command,
    }));
    const messages = [...splitIntoMessages(due)];
    expect(messages.flat()).toEqual(due);
    for (const writes of messages) {
      expect(encodeFrame({ type: 'forward', session: id, writes }).length).toBeLessThan(1024 * 1024);
    }
  });
});

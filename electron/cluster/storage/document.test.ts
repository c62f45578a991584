import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import type { Entry, Payload } from '../raft/types.ts';
import { withChecksum, parseChecksummed } from './checksum.ts';
import { readLine, toDocument, toDocuments, toLine } from './document.ts';

const line = (entries: unknown) => toLine(toDocument(1, hardState, 1, [JSON.stringify(entries)]));
const hardState = { term: 3, vote: 'b', commit: 1 };
const configuration = { voters: ['a', 'b'], outgoing: ['a'], learners: ['c'] };
const entry = { index: 1, term: 3, payload: { kind: 'configuration', configuration, data: 'x' } };

describe('a configuration', () => {
  it('round-trips with its outgoing voters', () => {
    expect(readLine(line(entry))).toMatchObject({ entries: [entry] });
  });
});

describe('othersVote', () => {
  it.each([hardState, { ...hardState, othersVote: true as const }])('round-trips: %o', (written) => {
    const text = toLine(toDocument(1, written, 1, []));
    expect(readLine(text)).toMatchObject({ hardState: written });
    expect((readLine(text) as { hardState: object }).hardState).toEqual(written);
  });

  it('counts as damage unless it is true or absent', () => {
    const fields = parseChecksummed(toLine(toDocument(1, hardState, 1, [])));
    expect(readLine(JSON.stringify(withChecksum({ ...fields })))).not.toBe('damaged');
    expect(readLine(JSON.stringify(withChecksum({ ...fields, others: false })))).toBe('damaged');
  });
});

describe('toDocuments', () => {
  const plain = fc.constantFrom('"', '\\', 'a', ' ', '~', '/');
  const special = fc.constantFrom('\n', '\u001f', '\u007f', '\u0085', '\u2028', '\ud800', 'é', '🖨');
  const text = fc.oneof(fc.string({ unit: plain }), fc.string({ unit: fc.oneof(plain, special) }));
  const payload = fc.oneof(
    text.map((data): Payload => ({ kind: 'command', data })),
    fc.constantFrom<Payload>({ kind: 'noop' }, { kind: 'configuration', configuration, data: '"x"' }),
  );
  const numbered = (payloads: readonly Payload[]) =>
    payloads.map((payload, n): Entry => ({ index: 7 + n, term: 3, payload }));

  it('produces checksummed documents with the entries as a JSON string', async () => {
    await fc.assert(
      fc.property(fc.array(payload), text, (payloads, vote) => {
        const entries = numbered(payloads);
        const document = withChecksum({
          _id: '0000000000000005',
          firstIndex: 7,
          n: entries.length,
          term: 3,
          vote,
          commit: 1,
          es: JSON.stringify(entries),
          v: 1,
          reset: true,
        });
        const documents = [
          ...toDocuments({ hardState: { ...hardState, vote }, firstIndex: 7, entries }, 5, true),
        ];
        expect(documents).toEqual([document]);
      }),
    );
  });

  it('keeps every entry once and in order, regardless of size and escaping', async () => {
    const long = fc
      .tuple(fc.oneof(plain, special), fc.nat(140_000))
      .map(([unit, times]): Payload => ({ kind: 'command', data: unit.repeat(times) }));
    await fc.assert(
      fc.property(fc.array(fc.oneof(long, payload)), (payloads) => {
        const entries = numbered(payloads);
        const lines = [...toDocuments({ hardState, firstIndex: 7, entries }, 5, true)].map(toLine);
        const read = lines.map((written) => readLine(written));
        expect(read).toMatchObject(lines.map((_, n) => ({ number: 5 + n, reset: n === 0 })));
        expect(read.flatMap((write) => (typeof write === 'string' ? [] : write.entries))).toEqual(entries);
      }),
      { numRuns: fuzzRuns(30) },
    );
  });
});

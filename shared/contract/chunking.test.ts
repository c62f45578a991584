import { describe, expect, it } from 'vitest';
import { MAX_MESSAGE_LENGTH } from './limits.ts';
import { createReassembler, splitIntoChunks } from './chunking.ts';

const MAX_LENGTH = 20 * MAX_MESSAGE_LENGTH;
/** Splits and reassembles a message, returning the result for each chunk. */
const roundTrip = (json: string) => {
  const receive = createReassembler(MAX_LENGTH);
  return splitIntoChunks(json).map((part) => receive(part));
};

describe('chunking', () => {
  it('sends a short message unchanged', () => {
    expect(splitIntoChunks('{"id":1}')).toEqual(['{"id":1}']);
  });

  it.each(['x', 'ü', '語', '😀', '"\\'])(
    'splits a long run of %s into chunks within the size limit and reassembles them',
    (letter) => {
      const json = JSON.stringify({ text: letter.repeat(100_000) });
      const parts = splitIntoChunks(json);
      expect(parts.length).toBeGreaterThan(1);
      for (const part of parts) expect(Buffer.byteLength(part)).toBeLessThanOrEqual(MAX_MESSAGE_LENGTH);
      const last = roundTrip(json).at(-1);
      // Avoids `toEqual`, which would print the whole text on failure.
      expect(last?.kind === 'whole' && JSON.stringify(JSON.parse(last.text)) === json).toBe(true);
    },
  );

  it('accepts a whole message between the chunks of another', () => {
    const [first = '', ...rest] = splitIntoChunks(JSON.stringify('x'.repeat(100_000)));
    const receive = createReassembler(MAX_LENGTH);
    expect(receive(first)).toEqual({ kind: 'part' });
    expect(receive('{"id":2}')).toEqual({ kind: 'whole', text: '{"id":2}' });
    expect(rest.map((part) => receive(part)).at(-1)).toMatchObject({ kind: 'whole' });
  });

  it('reports an oversized message once, discards it and accepts the next', () => {
    const receive = createReassembler(100);
    const kinds = Array.from({ length: 5 }, () => receive(`+${'x'.repeat(60)}`).kind);
    expect(kinds).toEqual(['part', 'tooLong', 'part', 'part', 'part']);
    expect(receive('.x')).toEqual({ kind: 'part' });
    expect(receive('+[1,')).toEqual({ kind: 'part' });
    expect(receive('.2]')).toEqual({ kind: 'whole', text: '[1,2]' });
    expect(receive(`.${'x'.repeat(101)}`)).toEqual({ kind: 'tooLong' });
    expect(receive('.[]')).toEqual({ kind: 'whole', text: '[]' });
  });
});

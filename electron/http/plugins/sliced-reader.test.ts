import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { readInSlices } from './sliced-reader.ts';

const BYTES = Buffer.from(Array.from({ length: 20_000 }, (_, n) => n % 251));

it('delivers all data in order, then ends', async () => {
  const stream = new PassThrough();
  const chunks: Buffer[] = [];
  readInSlices(stream.on('data', (chunk: Buffer) => chunks.push(chunk)));
  await once(stream.end(BYTES), 'end');
  expect(Buffer.concat(chunks)).toEqual(BYTES);
});

it('shares event loop turns fairly between busy streams', async () => {
  const order: number[] = [];
  let thisTurn = 0;
  let maxPerTurn = 0;
  const ends = [0, 1, 2, 3].map((n) => {
    const stream = new PassThrough().on('data', () => {
      order.push(n);
      maxPerTurn = Math.max(maxPerTurn, (thisTurn += 1));
      setImmediate(() => (thisTurn = 0));
      for (const end = performance.now() + 3; performance.now() < end;);
    });
    readInSlices(stream);
    return once(stream.end(BYTES), 'end');
  });
  await Promise.all(ends);
  expect(maxPerTurn).toBe(1);
  expect(new Set(order.slice(0, 5)).size).toBe(4);
});

it('discards buffered data when the stream is destroyed', async () => {
  const stream = new PassThrough();
  let bytes = 0;
  stream.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    stream.destroy();
  });
  const left = new Promise((resolve) => stream.on('close', () => resolve(stream.readableLength)));
  readInSlices(stream);
  stream.write(BYTES);
  stream.write(BYTES);
  expect(await left).toBe(0);
  expect(bytes).toBeLessThan(BYTES.length / 2);
});

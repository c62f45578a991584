import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { readInTurns } from './sliced-reader.ts';

const BYTES = Buffer.from(Array.from({ length: 20_000 }, (_, n) => n % 251));

it("delivers all data in order, then ends", async () => {
  const stream = new PassThrough();
  const pieces: Buffer[] = [];
  readInTurns(stream.on('data', (piece: Buffer) => pieces.push(piece)));
  await once(stream.end(BYTES), 'end');
  expect(Buffer.concat(pieces)).toEqual(BYTES);
});

it("shares event loop turns fairly between busy streams", async () => {
  const order: number[] = [];
  let [thisTurn, most] = [0, 0];
  const ends = [0, 1, 2, 3].map((n) => {
    const stream = new PassThrough().on('data', () => {
      order.push(n);
      most = Math.max(most, (thisTurn += 1));
      setImmediate(() => (thisTurn = 0));
      for (const end = performance.now() + 3; performance.now() < end;);
    });
    readInTurns(stream);
    return once(stream.end(BYTES), 'end');
  });
  await Promise.all(ends);
  expect(most).toBe(1);
  expect(new Set(order.slice(0, 5)).size).toBe(4);
});

it("discards buffered data when the stream is destroyed", async () => {
  const stream = new PassThrough();
  let bytes = 0;
  stream.on('data', (piece: Buffer) => {
    bytes += piece.length;
    stream.destroy();
  });
  const left = new Promise((resolve) => stream.on('close', () => resolve(stream.readableLength)));
  readInTurns(stream);
  stream.write(BYTES);
  expect(await left).toBe(0);
  expect(bytes).toBeLessThan(BYTES.length / 2);
});

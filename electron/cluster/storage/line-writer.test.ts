import { hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BUFFER_BYTES, LineWriter } from './line-writer.ts';

/** Writes to a sink that reads its buffer only after a delay. */
async function writeAll(slices: readonly (readonly string[])[]) {
  const pieces = [] as Buffer[];
  const memory = new Set<ArrayBufferLike>();
  const writer = new LineWriter(async (bytes) => {
    await turn();
    pieces.push(Buffer.from(bytes));
    memory.add(bytes.buffer);
  });
  for (const slice of slices) await writer.add(slice);
  return { sha256: await writer.end(), pieces, memory };
}

async function expectRoundTrip(slices: readonly (readonly string[])[]): Promise<void> {
  const { sha256, pieces } = await writeAll(slices);
  const text = slices.flatMap((slice) => slice.map((line) => `${line}\n`)).join('');
  expect(hash('sha256', Buffer.concat(pieces))).toBe(hash('sha256', text));
  expect(sha256).toBe(hash('sha256', text));
}

it('writes lines of any length and characters and returns their hash', async () => {
  const times = fc.oneof(fc.nat(3), fc.nat(BUFFER_BYTES / 2));
  const line = fc
    .tuple(fc.constantFrom('a', 'ü', '€', '🖨', '\ud800'), times)
    .map(([character, n]) => character.repeat(n));
  await fc.assert(fc.property(fc.array(fc.array(line, { maxLength: 3 }), { maxLength: 4 }), expectRoundTrip));
});

it.each([0, 1, 2, 3, 4, 5])('does not truncate a line at the buffer boundary (offset %i)', async (n) => {
  const longest = Math.floor(BUFFER_BYTES / 3);
  for (const length of [longest - 1, longest, longest + 1])
    await expectRoundTrip([['a'.repeat(n), '€'.repeat(length), '']]);
});

it('reuses one buffer and makes at most three writes per megabyte', async () => {
  const megabytes = 30;
  const segment = 'x'.repeat(2 ** 20 / 32);
  const { pieces, memory } = await writeAll(Array.from({ length: 32 * megabytes }, () => [segment]));
  expect(memory.size).toBe(1);
  expect(pieces.length).toBeLessThanOrEqual(3 * megabytes);
});

it('propagates write errors', async () => {
  const full = new Error('disk full');
  const failing = () => new LineWriter(() => Promise.reject(full));
  await expect(failing().add(['x'.repeat(BUFFER_BYTES)])).rejects.toBe(full);
  await expect(failing().add(Array.from({ length: BUFFER_BYTES }, () => 'x'))).rejects.toBe(full);
  const writer = failing();
  await writer.add(['gathered']);
  await expect(writer.end()).rejects.toBe(full);
});

import { hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { GATHERED_BYTES, LineWriter } from './line-writer.ts';

/** What reaches a disk that takes its time to look at the bytes. */
async function written(slices: readonly (readonly string[])[]) {
  const [pieces, memory] = [[] as Buffer[], new Set<ArrayBufferLike>()];
  const writer = new LineWriter(async (bytes) => {
    await turn();
    pieces.push(Buffer.from(bytes));
    memory.add(bytes.buffer);
  });
  for (const slice of slices) await writer.add(slice);
  return { sha256: await writer.end(), pieces, memory };
}

async function expectWhole(slices: readonly (readonly string[])[]): Promise<void> {
  const { sha256, pieces } = await written(slices);
  const text = slices.flatMap((slice) => slice.map((line) => `${line}\n`)).join('');
  expect(hash('sha256', Buffer.concat(pieces))).toBe(hash('sha256', text));
  expect(sha256).toBe(hash('sha256', text));
}

it('writes lines of any length and any letters, and tells their hash', async () => {
  const times = fc.oneof(fc.nat(3), fc.nat(GATHERED_BYTES / 2));
  const line = fc
    .tuple(fc.constantFrom('a', 'ü', '€', '🖨', '\ud800'), times)
    .map(([one, n]) => one.repeat(n));
  await fc.assert(
    fc.asyncProperty(fc.array(fc.array(line, { maxLength: 3 }), { maxLength: 4 }), expectWhole),
  );
});

it.each([0, 1, 2, 3, 4, 5])(
  'cuts no line short that just fits, or just does not (%i bytes before it)',
  async (n) => {
    const longest = Math.floor(GATHERED_BYTES / 3);
    for (const length of [longest - 1, longest, longest + 1])
      await expectWhole([['a'.repeat(n), '€'.repeat(length), '']]);
  },
);

it('takes one buffer and two or three writes a megabyte for a long history, however it is sliced', async () => {
  const megabytes = 30;
  const segment = 'x'.repeat(2 ** 20 / 32);
  const { pieces, memory } = await written(Array.from({ length: 32 * megabytes }, () => [segment]));
  expect(memory.size).toBe(1);
  expect(pieces.length).toBeLessThanOrEqual(3 * megabytes);
});

it('fails as the disk does, whenever it comes to write', async () => {
  const full = new Error('no room');
  const failing = () => new LineWriter(() => Promise.reject(full));
  await expect(failing().add(['x'.repeat(GATHERED_BYTES)])).rejects.toBe(full);
  await expect(failing().add(Array.from({ length: GATHERED_BYTES }, () => 'x'))).rejects.toBe(full);
  const writer = failing();
  await writer.add(['gathered']);
  await expect(writer.end()).rejects.toBe(full);
});

import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BlobStore } from './blob-store.ts';
import { gcode, sha256 } from './testing/gcode.ts';

const { signal } = new AbortController();
const ROOMY = () => Promise.resolve({ freeBytes: 1e12, floorBytes: 0 });
const FILES = Array.from({ length: 10 }, (_, n) => gcode(`file ${n}`));

async function copyAndVerify(store: BlobStore, bytes: Buffer): Promise<void> {
  const name = sha256(bytes);
  await store.download({ name, sizeBytes: bytes.length }, () => [bytes], signal);
  expect(await store.verify(name, signal)).toBe('intact');
  expect(await readFile(store.path(name))).toEqual(bytes);
}

it('allocates no large block for each small file', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'printraft-blobs-'));
  const store = new BlobStore(directory.path, ROOMY);
  const allocate = vi.spyOn(Buffer, 'allocUnsafe');
  onTestFinished(() => allocate.mockRestore());
  for (const bytes of FILES) await copyAndVerify(store, bytes);
  expect(allocate.mock.calls.filter(([size]) => size >= 1024 * 1024).length).toBeLessThan(2);
});

it('keeps files apart that are copied at the same time', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'printraft-blobs-'));
  const store = new BlobStore(directory.path, ROOMY);
  await Promise.all(FILES.map((bytes) => copyAndVerify(store, bytes)));
  expect(await store.list()).toHaveLength(FILES.length);
});

import { mkdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { runNode } from './run-node.ts';
import { readTree, createTempDir } from '../test/support/fixtures.ts';

it('refuses a data directory in a pre-release format without writing to it', async () => {
  const directory = await createTempDir();
  await writeFile(join(directory, 'shop.json'), '{"format":3}');
  // Leftovers of a crash, which a normal start cleans up.
  await writeFile(join(directory, 'printraft.pid'), '4711\n');
  await mkdir(join(directory, 'former.tmp'));
  const state = async () => [await readTree(directory), (await stat(directory)).mtimeMs];
  const before = await state();

  const starting = runNode({
    directory,
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    http: undefined,
    peerAddress: undefined,
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: () => undefined,
  });

  await expect(starting).rejects.toThrow('an earlier version of PrintRaft');
  expect(await state()).toEqual(before);
});

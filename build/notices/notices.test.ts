import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { formatNotices } from './notices.ts';

/** Creates a package nested in another one, and returns the id of one of its modules. */
async function moduleOf(name: string, manifest: object, files: Record<string, string> = {}): Promise<string> {
  const directory = join(await createTempDir(), 'node_modules', 'outer', 'node_modules', name);
  await mkdir(directory, { recursive: true });
  const all = { ...files, 'package.json': JSON.stringify({ name, version: '1.2.3', ...manifest }) };
  for (const [file, text] of Object.entries(all)) await writeFile(join(directory, file), text);
  return join(directory, 'lib', 'index.js');
}

it('lists each bundled package once, with its licence and NOTICE', async () => {
  const install = () => moduleOf('@a/b', { license: 'Apache-2.0' }, { LICENSE: 'Terms', NOTICE: 'Credits' });
  const text = formatNotices([
    await install(),
    await install(),
    '/src/own.ts',
    '\0/node_modules/virtual/a.js',
  ]);
  expect(text.split(/\n\n-+\n\n/).slice(1)).toEqual(['@a/b 1.2.3 (Apache-2.0)\n\nTerms\n\nCredits\n']);
});

it('names the author and licence of a package without a licence file', async () => {
  const id = await moduleOf('bare', { license: 'MIT', author: { name: 'Ada' } });
  expect(formatNotices([id])).toContain('bare 1.2.3 (MIT)\n\nBy Ada.');
});

it('rejects a package that states no licence', async () => {
  const id = await moduleOf('closed', {});
  expect(() => formatNotices([id])).toThrow('closed is bundled, but states no licence.');
});

/** Installs a small package that has our `prepare` script from a git URL, with the real npm. */
import { execFile } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { createTempDir } from '#electron/test/support/fixtures.ts';

const BUILD = `import { writeFileSync } from 'node:fs';
writeFileSync('bin.js', '#!/usr/bin/env node\\nconsole.log("built")');`;

it('gives a working command with --global, also in place of an earlier installation', async () => {
  const root = await createTempDir();
  const repository = join(root, 'repository');
  const run = (file: string, ...args: string[]) => promisify(execFile)(file, args, { cwd: repository });
  await mkdir(join(repository, 'build'), { recursive: true });
  for (const name of ['prepare.mjs', 'install.mjs'])
    await copyFile(new URL(name, import.meta.url), join(repository, 'build', name));
  const manifest = {
    name: 'tool',
    version: '1.0.0',
    bin: 'bin.js',
    engines: { node: '>=26' },
    scripts: { prepare: 'node build/prepare.mjs' },
  };
  await writeFile(join(repository, 'package.json'), JSON.stringify(manifest));
  await writeFile(join(repository, 'build/build.mjs'), `import './install.mjs';\n${BUILD}`);
  await run('git', 'init');
  await run('git', 'add', '.');
  await run(
    'git',
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@example.com',
    'commit',
    '-m',
    'Add the tool',
  );

  const options = [
    '--global',
    '--allow-git=all',
    '--prefix',
    root,
    '--cache',
    join(root, 'cache'),
    '--no-audit',
    '--no-update-notifier',
  ];
  for (let round = 0; round < 2; round += 1) {
    await run('npm', 'install', ...options, `git+file://${repository}`);
    expect((await run(join(root, 'bin/tool'))).stdout).toBe('built\n');
  }
});

/** Runs install.mjs with the real npm, in a temporary project whose registry is a server on this computer. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdir, readFile, utimes, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { RunningProcess } from '#electron/test/support/running-process.ts';

const INSTALLING = 'Installing the packages that PrintRaft needs\n';

async function createProject(node = '>=26') {
  const root = await createTempDir();
  const write = (path: string, value: unknown) => writeFile(join(root, path), JSON.stringify(value));
  for (const folder of ['build', 'package']) await mkdir(join(root, folder));
  await copyFile(new URL('install.mjs', import.meta.url), join(root, 'build/install.mjs'));
  const registry = createServer((_, response) =>
    response.end(execFileSync('tar', ['-cz', 'package'], { cwd: root })),
  ).listen(0, '127.0.0.1');
  await once(registry, 'listening');
  onTestFinished(() => void registry.close());
  const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;

  async function lock(version: string): Promise<void> {
    const devDependencies = { tool: version };
    await write('package/package.json', { name: 'tool', version });
    await write('package.json', { engines: { node }, devDependencies });
    const packages = {
      '': { devDependencies },
      'node_modules/tool': { version, resolved: `${url}/tool-${version}.tgz`, dev: true },
    };
    await write('package-lock.json', { lockfileVersion: 3, packages });
  }

  async function install() {
    const env = { npm_config_registry: url, npm_config_cache: join(root, 'cache'), NO_PROXY: '127.0.0.1' };
    const run = new RunningProcess(process.execPath, [join(root, 'build/install.mjs')], { env });
    const { code } = await run.ended;
    return { code, stdout: run.stdout, stderr: run.stderr };
  }

  await lock('1.0.0');
  const installed = () => readFile(join(root, 'node_modules/tool/package.json'), 'utf8');
  return { root, registry, lock, install, installed };
}

it('installs only what is missing or out of date, and keeps the packages if there is no network', async () => {
  const { root, registry, lock, install, installed } = await createProject();
  expect(await install()).toEqual({ code: 0, stdout: '', stderr: INSTALLING });
  expect(await installed()).toContain('1.0.0');

  await utimes(join(root, 'node_modules/.package-lock.json'), 0, 0);
  expect(await install()).toEqual({ code: 0, stdout: '', stderr: '' });

  await lock('2.0.0');
  expect(await install()).toEqual({ code: 0, stdout: '', stderr: INSTALLING });
  expect(await installed()).toContain('2.0.0');

  registry.close();
  await lock('3.0.0');
  expect(await install()).toEqual({
    code: 69,
    stdout: '',
    stderr: `${INSTALLING}The packages cannot be downloaded, so check your internet connection and try again.\n`,
  });
  expect(await installed()).toContain('2.0.0');
});

it('says that Node.js is too old', async () => {
  const { install } = await createProject('>=100');
  expect(await install()).toEqual({
    code: 69,
    stdout: '',
    stderr: `PrintRaft needs Node.js 100 or later from https://nodejs.org, but this is ${process.version}.\n`,
  });
});

import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const VITE = join(root, 'node_modules/vite/bin/vite.js');

it('builds the console that shops get, whatever NODE_ENV says', async () => {
  const out = await mkdtemp(join(tmpdir(), 'printraft-console-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  await promisify(execFile)(
    process.execPath,
    [VITE, 'build', '--config', 'build/vite.renderer.ts', '--outDir', out],
    { cwd: root, env: { ...process.env, NODE_ENV: 'development' } },
  );
  const scripts = (await readdir(out, { recursive: true })).filter((name) => name.endsWith('.js'));
  const code = (await Promise.all(scripts.map((name) => readFile(join(out, name), 'utf8')))).join('\n');
  expect([...new Set(code.match(/jsxDEV|Minified React error/g))]).toEqual(['Minified React error']);
});

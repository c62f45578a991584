/** Runs build.mjs in a temporary project with stand-ins for the installer and the bundler. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';

const BUNDLER = `console.log('building');
require('node:fs').writeFileSync('dist/renderer/index.html', '');`;
const BUILT = { status: 0, stdout: '', stderr: 'building\n' };
const SKIPPED = { status: 0, stdout: '', stderr: '' };

let root: string;
const write = (path: string, text: string) => writeFileSync(join(root, path), text);
const build = () => spawnSync(process.execPath, [join(root, 'build/build.mjs')], { encoding: 'utf8' });

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'printraft build-'));
  const outputs = ['dist/node', 'dist/renderer', 'dist/desktop/icons'];
  for (const folder of ['electron', 'renderer', 'shared', 'build', ...outputs]) {
    mkdirSync(join(root, folder), { recursive: true });
  }
  write('build/install.mjs', '');
  copyFileSync(new URL('build.mjs', import.meta.url), join(root, 'build/build.mjs'));
  write('package.json', '{}');
  write('build/bundle.ts', BUNDLER);
  write('electron/a.ts', '');
  expect(build()).toMatchObject(BUILT);
  return () => rmSync(root, { recursive: true, force: true });
});

it('skips the build if only a test has changed', () => {
  write('electron/a.test.ts', '// new');
  expect(build()).toMatchObject(SKIPPED);
});

it.each([
  ['a source file changes', () => write('electron/a.ts', '// changed')],
  ['a source file is deleted', () => rmSync(join(root, 'electron/a.ts'))],
  ['the lockfile changes', () => write('package-lock.json', '{}')],
  ['an output is deleted', () => rmSync(join(root, 'dist/renderer/index.html'))],
])('rebuilds after %s', (_, change) => {
  change();
  expect(build()).toMatchObject(BUILT);
});

it('exits with 70 if the build fails, and tries again the next time', () => {
  write('build/bundle.ts', 'process.exit(1)');
  expect([build().status, build().status]).toEqual([70, 70]);
});

import { mkdir, mkdtemp, readdir, readFile, realpath, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stageElectron } from './electron-layout.ts';
import { isPosix } from '#shared/testing/platform.ts';

/** Creates a fake unpacked Electron and an app. */
async function setup() {
  const root = await realpath(await mkdtemp(join(tmpdir(), 'printraft-layout-')));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  const [runtime, app, directory] = ['runtime', 'project', 'out/app'].map((name) => join(root, name));
  await mkdir(join(runtime!, 'resources'), { recursive: true });
  await mkdir(join(runtime!, 'locales'));
  await mkdir(app!);
  await writeFile(join(runtime!, 'electron'), 'program', { mode: 0o755 });
  await writeFile(join(runtime!, 'locales', 'en.pak'), 'words');
  await writeFile(join(runtime!, 'resources', 'default_app.asar'), 'another app');
  if (isPosix) await symlink('electron', join(runtime!, 'alias'));
  await writeFile(join(app!, 'package.json'), '{}');
  return { root, runtime: runtime!, app: app!, directory: directory! };
}

it.runIf(isPosix)('copies the runtime and replaces its default app', async () => {
  const { runtime, app, directory } = await setup();
  const program = await stageElectron(runtime, app, directory, 'linux');
  expect(program).toBe(join(directory, 'electron'));
  expect((await stat(program)).mode & 0o111).toBe(0o111);
  expect(await readFile(join(directory, 'locales', 'en.pak'), 'utf8')).toBe('words');
  expect(await readdir(join(directory, 'resources'))).toEqual(['app']);
  expect(await realpath(join(directory, 'resources', 'app'))).toBe(app);
  expect(await realpath(join(directory, 'alias'))).toBe(program);
});

it('leaves the runtime unchanged and no temporary files behind', async () => {
  const { runtime, app, directory } = await setup();
  await stageElectron(runtime, app, directory, 'linux');
  expect(await readdir(join(runtime, 'resources'))).toEqual(['default_app.asar']);
  expect(await readdir(join(directory, '..'))).toEqual(['app']);
});

it('keeps an up-to-date layout, which may be in use', async () => {
  const { runtime, app, directory } = await setup();
  await stageElectron(runtime, app, directory, 'linux');
  await writeFile(join(directory, 'mark'), '');
  await stageElectron(runtime, app, directory, 'linux');
  expect(await readdir(directory)).toContain('mark');
});

it.each(['runtime', 'app'] as const)('rebuilds the layout for a different %s', async (which) => {
  const { root, runtime, app, directory } = await setup();
  await stageElectron(runtime, app, directory, 'linux');
  const other = join(root, 'other');
  await mkdir(join(other, 'resources'), { recursive: true });
  await writeFile(join(other, 'electron'), 'a newer program', { mode: 0o755 });
  const now = { runtime, app, [which]: other };
  await stageElectron(now.runtime, now.app, directory, 'linux');
  expect(await readFile(join(directory, 'electron'), 'utf8')).toBe(
    which === 'runtime' ? 'a newer program' : 'program',
  );
  expect(await realpath(join(directory, 'resources', 'app'))).toBe(now.app);
});

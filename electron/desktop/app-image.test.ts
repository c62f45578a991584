import { mkdir, realpath, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { findAppImage } from './app-image.ts';
import { isPosix } from '#shared/testing/platform.ts';

const APPIMAGE = '/home/ada/PrintRaft.AppImage';

it.runIf(isPosix)('detects an executable inside the AppImage mount, even through a symlink', async () => {
  const dir = await realpath(await createTempDir());
  const APPDIR = join(dir, 'mounted');
  await mkdir(APPDIR);
  await symlink(dir, join(dir, 'tmp'));
  const program = join(APPDIR, 'printraft');
  expect(findAppImage({ APPIMAGE, APPDIR }, program)).toBe(APPIMAGE);
  expect(findAppImage({ APPIMAGE, APPDIR: join(dir, 'tmp', 'mounted') }, program)).toBe(APPIMAGE);
});

it('ignores variables inherited from another AppImage, mounted or not', async () => {
  const APPDIR = await createTempDir();
  expect(findAppImage({ APPIMAGE, APPDIR }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(findAppImage({ APPIMAGE, APPDIR }, `${APPDIR}-2/printraft`)).toBeNull();
  await rm(APPDIR, { recursive: true });
  expect(findAppImage({ APPIMAGE, APPDIR }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(findAppImage({ APPIMAGE }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(findAppImage({}, '/opt/PrintRaft/printraft')).toBeNull();
});

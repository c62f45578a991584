import { mkdir, realpath, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { emptyPlace } from '../testing/place.ts';
import { appImageOf } from './app-image.ts';

const APPIMAGE = '/home/ada/PrintRaft.AppImage';

it("detects an executable inside the AppImage mount, even through a symlink", async () => {
  const place = await realpath(await emptyPlace());
  const APPDIR = join(place, 'mounted');
  await mkdir(APPDIR);
  await symlink(place, join(place, 'tmp'));
  const program = join(APPDIR, 'printraft');
  expect(appImageOf({ APPIMAGE, APPDIR }, program)).toBe(APPIMAGE);
  expect(appImageOf({ APPIMAGE, APPDIR: join(place, 'tmp', 'mounted') }, program)).toBe(APPIMAGE);
});

it("ignores variables inherited from another AppImage, mounted or not", async () => {
  const APPDIR = await emptyPlace();
  expect(appImageOf({ APPIMAGE, APPDIR }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(appImageOf({ APPIMAGE, APPDIR }, `${APPDIR}-2/printraft`)).toBeNull();
  await rm(APPDIR, { recursive: true });
  expect(appImageOf({ APPIMAGE, APPDIR }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(appImageOf({ APPIMAGE }, '/opt/PrintRaft/printraft')).toBeNull();
  expect(appImageOf({}, '/opt/PrintRaft/printraft')).toBeNull();
});

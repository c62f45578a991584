import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fillDisk, canMount, mount } from '../test/support/disks.ts';
import { createTempDir } from '../test/support/fixtures.ts';
import { ensureProfileDir } from './profile.ts';
import { isPosix } from '#shared/testing/platform.ts';

function expectTemporary(profile: string): void {
  onTestFinished(() => rmSync(profile, { recursive: true }));
  expect(dirname(profile)).toBe(tmpdir());
  expect(readdirSync(profile)).toEqual([]);
}

describe('ensureProfileDir', () => {
  it('creates a private folder in the data directory and preserves its contents', async () => {
    const data = await createTempDir();
    const profile = ensureProfileDir(data);
    expect(profile).toBe(join(data, 'desktop'));
    if (isPosix) expect(statSync(profile).mode & 0o777).toBe(0o700);
    writeFileSync(join(profile, 'kept'), 'x');
    expect(ensureProfileDir(data)).toBe(profile);
    expect(readdirSync(profile)).toEqual(['kept']);
  });

  it('falls back to a temporary folder if the path is a file', async () => {
    const data = await createTempDir();
    writeFileSync(join(data, 'desktop'), 'a file');
    expectTemporary(ensureProfileDir(data));
  });

  it.runIf(canMount)('falls back to a temporary folder if the disk is full', async () => {
    const data = await createTempDir();
    mount(data, 'size=1m');
    await fillDisk(data);
    expectTemporary(ensureProfileDir(data));
  });
});

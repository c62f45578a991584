import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fill, mayMount, mount } from '../testing/disks.ts';
import { emptyPlace } from '../testing/place.ts';
import { profileIn } from './profile.ts';

function forThisStart(profile: string): void {
  onTestFinished(() => rmSync(profile, { recursive: true }));
  expect(dirname(profile)).toBe(tmpdir());
  expect(readdirSync(profile)).toEqual([]);
}

describe("ensureProfileDir", () => {
  it("creates a private folder in the data directory and preserves its contents", async () => {
    const data = await emptyPlace();
    const profile = profileIn(data);
    expect(profile).toBe(join(data, 'desktop'));
    expect(statSync(profile).mode & 0o777).toBe(0o700);
    writeFileSync(join(profile, 'kept'), 'x');
    expect(profileIn(data)).toBe(profile);
    expect(readdirSync(profile)).toEqual(['kept']);
  });

  it("falls back to a temporary folder if the path is a file", async () => {
    const data = await emptyPlace();
    writeFileSync(join(data, 'desktop'), 'a file');
    forThisStart(profileIn(data));
  });

  it.runIf(mayMount)("falls back to a temporary folder if the disk is full", async () => {
    const data = await emptyPlace();
    mount(data, 'size=1m');
    await fill(data);
    forThisStart(profileIn(data));
  });
});

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { chooseElectron, electronPaths, NoDesktopError } from './choose-electron.ts';
import type { ElectronEffects } from './choose-electron.ts';

const ROOT = join('/src', 'printraft');
const PACKAGE_DIST = join(ROOT, 'node_modules', 'electron', 'dist');
const TOOL = join('/src', 'shared', 'tools', 'get-electron');
const UNPACKED = join(ROOT, '.electron', 'runtime');

/** A fake machine with these files. `unpacks` controls whether `TOOL` succeeds. */
function fakeMachine(
  files: readonly string[],
  fields: Partial<ElectronEffects> & { unpacks?: boolean } = {},
): ElectronEffects & { unpacked: string[] } {
  const { unpacks = true, ...rest } = fields;
  const existing = new Set(files);
  const unpacked: string[] = [];
  return {
    platform: 'linux',
    env: {},
    root: ROOT,
    exists: (path) => existing.has(path),
    unpack: (program, directory) => {
      unpacked.push(`${program} ${directory}`);
      if (!unpacks) return Promise.reject(new Error('no network'));
      existing.add(join(directory, 'electron'));
      return Promise.resolve();
    },
    unpacked,
    ...rest,
  };
}

describe('chooseElectron', () => {
  it('prefers ELECTRON_DIST', async () => {
    const files = [join('/opt/e', 'electron'), join(PACKAGE_DIST, 'electron'), TOOL];
    const effects = fakeMachine(files, { env: { ELECTRON_DIST: '/opt/e' } });
    expect(await chooseElectron(effects)).toBe('/opt/e');
    expect(effects.unpacked).toEqual([]);
  });

  it('does not fall back if ELECTRON_DIST contains no Electron', async () => {
    const effects = fakeMachine([join(PACKAGE_DIST, 'electron'), TOOL], { env: { ELECTRON_DIST: '/opt/e' } });
    await expect(chooseElectron(effects)).rejects.toThrow(/ELECTRON_DIST is set to \/opt\/e/);
  });

  it('prefers the npm package download to the unpack tool', async () => {
    const effects = fakeMachine([join(PACKAGE_DIST, 'electron'), TOOL]);
    expect(await chooseElectron(effects)).toBe(PACKAGE_DIST);
    expect(effects.unpacked).toEqual([]);
  });

  it('uses the unpack tool if it exists', async () => {
    const effects = fakeMachine([TOOL], { env: { ELECTRON_DIST: '' } });
    expect(await chooseElectron(effects)).toBe(UNPACKED);
    expect(effects.unpacked).toEqual([`${TOOL} ${UNPACKED}`]);
  });

  it('rejects with the cause if the tool fails', async () => {
    const failure = chooseElectron(fakeMachine([TOOL], { unpacks: false }));
    await expect(failure).rejects.toThrow(NoDesktopError);
    await expect(failure).rejects.toThrow(/no network/);
  });

  it.each(['linux', 'darwin', 'win32'] as const)(
    'rejects with installation advice on a bare %s',
    async (platform) => {
      await expect(chooseElectron(fakeMachine([], { platform }))).rejects.toThrow(
        /Electron was not found.*ELECTRON_DIST/,
      );
    },
  );

  it('does not run the Linux tool on another platform', async () => {
    const effects = fakeMachine([TOOL], { platform: 'darwin' });
    await expect(chooseElectron(effects)).rejects.toThrow(NoDesktopError);
    expect(effects.unpacked).toEqual([]);
  });

  it('uses the executable name of each platform', async () => {
    for (const platform of ['darwin', 'win32'] as const) {
      const effects = fakeMachine([join(PACKAGE_DIST, electronPaths(platform).executable)], { platform });
      expect(await chooseElectron(effects)).toBe(PACKAGE_DIST);
    }
  });
});

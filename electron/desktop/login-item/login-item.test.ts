import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { createXdgAutostart, autostartPaths } from './xdg-autostart.ts';
import { unavailableLoginItem } from './login-item.ts';
import { createNativeLoginItem } from './native.ts';
import { isPosix } from '#shared/testing/platform.ts';

const isOn = async (login: ReturnType<typeof createXdgAutostart>) => (await login.getStatus(ENGLISH)).on;

describe.runIf(isPosix)('on Linux', () => {
  let folder = '';
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'printraft-login-'));
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  const environment = () => ({
    env: { XDG_CONFIG_HOME: join(folder, 'own'), XDG_CONFIG_DIRS: join(folder, 'everybody') },
    home: '/nowhere',
  });
  const login = (...command: string[]) => createXdgAutostart({ ...environment(), command });
  const own = () => readFile(autostartPaths(environment())[0] ?? '', 'utf8');
  const install = async () => {
    const [, systemWide = ''] = autostartPaths(environment());
    await mkdir(dirname(systemWide), { recursive: true });
    await writeFile(systemWide, await readFile('build/package/autostart.desktop', 'utf8'));
  };

  it('looks for entries in the XDG locations', () => {
    expect(autostartPaths({ env: { XDG_CONFIG_HOME: 'relative' }, home: '/home/ada' })).toEqual([
      '/home/ada/.config/autostart/printraft.desktop',
      '/etc/xdg/autostart/printraft.desktop',
    ]);
  });

  it('adds and removes a user entry that starts an unpackaged app in the tray', async () => {
    const program = login('/opt/Print "Raft"/100%/printraft', '--data', '/srv/shop');
    expect(await isOn(program)).toBe(false);
    await program.set(true);
    expect(await isOn(program)).toBe(true);
    expect(await own()).toContain(
      '\nExec="/opt/Print \\\\"Raft\\\\"/100%%/printraft" --data /srv/shop --hidden\n',
    );
    await program.set(false);
    expect(await isOn(program)).toBe(false);
    await expect(own()).rejects.toThrow(/ENOENT/);
  });

  it('overrides a system-wide entry for the user and restores it', async () => {
    await install();
    const program = login('/usr/bin/printraft');
    expect(await isOn(program)).toBe(true);
    await program.set(false);
    expect(await isOn(program)).toBe(false);
    expect(await own()).toContain('\nHidden=true\n');
    await program.set(true);
    expect(await isOn(program)).toBe(true);
    await expect(own()).rejects.toThrow(/ENOENT/);
  });

  it('rejects if the entry cannot be written', async () => {
    await writeFile(join(folder, 'own'), 'in the way');
    await expect(login('/usr/bin/printraft').set(true)).rejects.toThrow(/ENOTDIR|EEXIST/);
  });
});

describe('on Windows', () => {
  const adapter = (items: object) => ({
    getLoginItemSettings: () => ({ openAtLogin: false, ...items }),
    setLoginItemSettings: vi.fn(),
  });

  it('reports the machine-wide entry from the installer as read-only', async () => {
    const systemWide = { launchItems: [{ scope: 'machine', enabled: true }] };
    const german = createTranslator({ language: 'de', locale: 'de' });
    const status = await createNativeLoginItem(adapter(systemWide), 'win32').getStatus(german);
    expect(status).toMatchObject({ on: true, fixed: true });
    expect(status.message).toMatch(/alle/);
  });

  it('registers a per-user entry that starts in the tray if there is no machine-wide one', async () => {
    const own = adapter({ launchItems: [] });
    const login = createNativeLoginItem(own, 'win32');
    expect(await login.getStatus(ENGLISH)).toEqual({ on: false, fixed: false, message: null });
    await login.set(true);
    expect(own.setLoginItemSettings).toHaveBeenCalledWith({ openAtLogin: true, args: ['--hidden'] });
  });
});

it('reports pending approval on macOS', async () => {
  const adapter = {
    getLoginItemSettings: () => ({ openAtLogin: false, status: 'requires-approval' }),
    setLoginItemSettings: vi.fn(),
  };
  const status = await createNativeLoginItem(adapter, 'darwin').getStatus(ENGLISH);
  expect(status).toMatchObject({ on: false, fixed: false });
  expect(status.message).toContain('Login Items');
});

it('is unavailable when running from source', async () => {
  expect(await unavailableLoginItem.getStatus(ENGLISH)).toMatchObject({ on: false, fixed: true });
  await expect(unavailableLoginItem.set(true)).rejects.toThrow();
});

/**
 * Validates electron-builder.yml with electron-builder itself, including targets that cannot be built on this
 * machine.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getConfig, validateConfiguration } from 'app-builder-lib/out/util/config/config.js';
import { DebugLogger } from 'builder-util';
import { beforeAll, describe, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

type Configuration = Awaited<ReturnType<typeof getConfig>>;

let config: Configuration;
beforeAll(async () => {
  config = await getConfig(ROOT, null, null);
});

const validate = (candidate: Configuration) => validateConfiguration(candidate, new DebugLogger(false));

describe('electron-builder.yml', () => {
  it('matches the electron-builder schema', async () => {
    await expect(validate(config)).resolves.toBeUndefined();
  });

  it.each(['nsis', 'mac', 'deb', 'rpm', 'electronFuses'] as const)(
    'fails validation with an unknown key in %s',
    async (part) => {
      await expect(validate({ ...config, [part]: { ...config[part], perMachina: true } })).rejects.toThrow(
        `configuration.${part} `,
      );
    },
  );

  it('defines installers for every platform', () => {
    const both = ['x64', 'arm64'];
    expect(config.win?.target).toEqual([{ target: 'nsis', arch: both }]);
    expect(config.mac?.target).toEqual(['dmg', 'zip'].map((target) => ({ target, arch: both })));
    expect(config.linux?.target).toEqual(['AppImage', 'deb', 'rpm']);
  });

  it('registers the URL scheme for invitations', () => {
    expect(config.protocols).toEqual([{ name: 'PrintRaft invitation', schemes: ['printraft'] }]);
  });

  it('references only files that exist', () => {
    const hooks = [config.beforeBuild, config.afterExtract].map(String);
    const referenced = [
      config.nsis?.include,
      config.rpm?.afterRemove,
      config.mac?.entitlements,
      config.mac?.entitlementsInherit,
      ...hooks,
    ];
    const autostartFiles = [config.deb, config.rpm]
      .flatMap((item) => item?.fpm ?? [])
      .map((item) => item.split('=')[0]);
    for (const file of [...referenced, ...autostartFiles]) {
      expect(file).toBeTruthy();
      expect(existsSync(join(ROOT, file ?? '')), `${file} exists`).toBe(true);
    }
  });
});

describe('Windows installer', () => {
  it('gives its shortcut the ID under which the app sends notifications', async () => {
    const source = await readFile(join(ROOT, 'electron/desktop/run.ts'), 'utf8');
    expect(source).toContain(`setAppUserModelId('${config.appId}')`);
  });

  it('deletes no user data', async () => {
    expect(config.nsis?.deleteAppDataOnUninstall).toBe(false);
    const script = await readFile(join(ROOT, config.nsis?.include ?? ''), 'utf8');
    expect(script.match(/(?<=^\s*)(RMDir|Delete)\s.*/gim)).toEqual([
      'Delete "$SMPROGRAMS\\${PRODUCT_NAME}.lnk"',
    ]);
  });

  it('opens the firewall ports on non-public networks and removes the rules on uninstall', async () => {
    expect(config.nsis).toMatchObject({ perMachine: true, oneClick: false });
    const script = await readFile(join(ROOT, config.nsis?.include ?? ''), 'utf8');
    expect(script.match(/(add|delete) rule .*(?=')/g)).toEqual([
      'delete rule name="PrintRaft on the local network"',
      'add rule name="PrintRaft on the local network" dir=in action=allow program="$INSTDIR\\${APP_EXECUTABLE_FILENAME}" protocol=${PROTOCOL} localport=${PORTS} profile=private,domain',
    ]);
    for (const macro of ['customInstall', 'customUnInstall']) {
      const body = script.split(`!macro ${macro}\n`)[1]?.split('!macroend')[0];
      expect(body).toContain('!insertmacro printraftDropRules');
    }
  });
});

describe('macOS app', () => {
  it('declares local network use and has only the JIT entitlement', async () => {
    expect(config.mac).toMatchObject({ hardenedRuntime: true });
    expect(config.mac?.extendInfo).toMatchObject({
      NSLocalNetworkUsageDescription: expect.stringContaining('local network') as unknown,
      NSBonjourServices: ['_printraft._tcp', '_moonraker._tcp', '_octoprint._tcp', '_prusalink._tcp'],
    });
    const plist = await readFile(join(ROOT, String(config.mac?.entitlements)), 'utf8');
    const keys = [...plist.matchAll(/<key>(.*)<\/key>/g)].map(([, key]) => key);
    expect(keys).toEqual(['com.apple.security.cs.allow-jit']);
  });
});

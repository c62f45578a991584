import { describe, expect, it } from 'vitest';
import { candidatePaths } from './browser-paths.ts';
import { chooseBrowser, NoBrowserError } from './choose-browser.ts';
import type { BrowserEffects } from './choose-browser.ts';

const PLAYWRIGHT = '/cache/chromium/chrome';

type Setup = Readonly<{
  /** Files that exist initially. */
  files?: readonly string[];
  /** Files that exist but fail to run. */
  broken?: readonly string[];
  env?: Record<string, string>;
  playwright?: 'works' | 'fails';
  apt?: 'works' | 'fails' | 'not allowed';
}>;

/** A fake Linux machine that records install attempts. */
function fakeMachine({
  files = [],
  broken = [],
  env = {},
  playwright = 'fails',
  apt = 'not allowed',
}: Setup) {
  const present = new Set([...files, ...broken]);
  const done: string[] = [];
  const effects: BrowserEffects = {
    platform: 'linux',
    env: { PATH: '/usr/local/bin:/usr/bin', ...env },
    home: '/home/maker',
    exists: (path) => present.has(path),
    probe: (path) =>
      broken.includes(path) ? Promise.reject(new Error('libnss3.so is missing')) : Promise.resolve(),
    playwrightPath: () => PLAYWRIGHT,
    playwrightInstall: () => {
      done.push('playwright');
      if (playwright === 'fails') return Promise.reject(new Error('ENOTFOUND cdn.playwright.dev'));
      present.add(PLAYWRIGHT);
      return Promise.resolve();
    },
    canUseApt: () => apt !== 'not allowed',
    aptInstall: () => {
      done.push('apt');
      if (apt === 'fails') return Promise.reject(new Error('Unable to locate package chromium'));
      present.add('/usr/bin/chromium');
      return Promise.resolve();
    },
  };
  return { effects, done };
}

async function failureMessage(setup: Setup): Promise<string> {
  const failure = await chooseBrowser(fakeMachine(setup).effects).catch((cause: unknown) => cause);
  expect(failure).toBeInstanceOf(NoBrowserError);
  return (failure as NoBrowserError).message;
}

describe('chooseBrowser', () => {
  it('prefers PRINTRAFT_BROWSER', async () => {
    const { effects, done } = fakeMachine({
      files: ['/opt/mine', '/usr/bin/chromium'],
      env: { PRINTRAFT_BROWSER: '/opt/mine' },
    });
    expect(await chooseBrowser(effects)).toBe('/opt/mine');
    expect(done).toEqual([]);
  });

  it('does not fall back if PRINTRAFT_BROWSER is missing or broken', async () => {
    const env = { PRINTRAFT_BROWSER: '/opt/mine' };
    expect(await failureMessage({ files: ['/usr/bin/chromium'], env })).toMatch(
      /\/opt\/mine.*does not exist/,
    );
    expect(await failureMessage({ files: ['/usr/bin/chromium'], broken: ['/opt/mine'], env })).toContain(
      'libnss3',
    );
  });

  it('uses an installed browser without downloading', async () => {
    const { effects, done } = fakeMachine({ files: ['/usr/bin/google-chrome', PLAYWRIGHT], apt: 'works' });
    expect(await chooseBrowser(effects)).toBe('/usr/bin/google-chrome');
    expect(done).toEqual([]);
  });

  it('skips an installed browser that does not run', async () => {
    const { effects } = fakeMachine({
      broken: ['/usr/bin/chromium-browser'],
      files: ['/usr/bin/google-chrome'],
    });
    expect(await chooseBrowser(effects)).toBe('/usr/bin/google-chrome');
  });

  it('reuses a browser that Playwright installed earlier', async () => {
    const { effects, done } = fakeMachine({ files: [PLAYWRIGHT] });
    expect(await chooseBrowser(effects)).toBe(PLAYWRIGHT);
    expect(done).toEqual([]);
  });

  it('tries the Playwright installer before apt', async () => {
    const { effects, done } = fakeMachine({ playwright: 'works', apt: 'works' });
    expect(await chooseBrowser(effects)).toBe(PLAYWRIGHT);
    expect(done).toEqual(['playwright']);
  });

  it('falls back to apt if the Playwright installer fails', async () => {
    const { effects, done } = fakeMachine({ playwright: 'fails', apt: 'works' });
    expect(await chooseBrowser(effects)).toBe('/usr/bin/chromium');
    expect(done).toEqual(['playwright', 'apt']);
  });

  it('falls back to apt if the Playwright browser does not run', async () => {
    const { effects, done } = fakeMachine({ broken: [PLAYWRIGHT], apt: 'works' });
    expect(await chooseBrowser(effects)).toBe('/usr/bin/chromium');
    expect(done).toEqual(['apt']);
  });

  it('uses apt only as root on Debian', async () => {
    const { effects, done } = fakeMachine({});
    await expect(chooseBrowser(effects)).rejects.toThrow(NoBrowserError);
    expect(done).toEqual(['playwright']);
  });

  it('lists every attempt and what to install if no browser is found', async () => {
    const message = await failureMessage({
      broken: ['/usr/bin/chromium'],
      playwright: 'fails',
      apt: 'fails',
    });
    expect(message).toContain('Install Chromium or Google Chrome');
    expect(message).toContain('/usr/bin/chromium does not run (libnss3.so is missing)');
    expect(message).toContain('ENOTFOUND cdn.playwright.dev');
    expect(message).toContain('Unable to locate package chromium');
  });

  it('fails if no browser is on the PATH after apt succeeds', async () => {
    const { effects } = fakeMachine({ playwright: 'fails', apt: 'works' });
    const hidden = { ...effects, env: { PATH: '/nowhere' } };
    await expect(chooseBrowser(hidden)).rejects.toThrow(/ENOTFOUND/);
  });
});

describe('candidatePaths', () => {
  it('searches PATH on Linux', () => {
    const paths = candidatePaths({ platform: 'linux', env: { PATH: '/a::/b' }, home: '/home/maker' });
    expect(paths).toContain('/a/chromium');
    expect(paths).toContain('/b/google-chrome');
    expect(paths).toContain('/snap/bin/chromium');
    expect(paths.every((path) => path.startsWith('/'))).toBe(true);
  });

  it('searches the system and user Applications folders on macOS', () => {
    const paths = candidatePaths({ platform: 'darwin', env: {}, home: '/Users/maker' });
    expect(paths[0]).toBe('/Applications/Google Chrome.app/Contents/MacOS/Google Chrome');
    expect(paths).toContain('/Users/maker/Applications/Chromium.app/Contents/MacOS/Chromium');
  });

  it('searches the program folders on Windows, including Edge', () => {
    const env = { ProgramFiles: 'C:\\Program Files', LOCALAPPDATA: 'C:\\Users\\m\\AppData\\Local' };
    const paths = candidatePaths({ platform: 'win32', env, home: 'C:\\Users\\m' });
    expect(paths[0]).toBe('C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe');
    expect(paths).toContain('C:\\Users\\m\\AppData\\Local\\Microsoft\\Edge\\Application\\msedge.exe');
    expect(paths).toHaveLength(6);
  });
});

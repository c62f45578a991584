import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { dataDirectory } from './data-directory.ts';

const home = '/home/eva';

it.each([
  ['prefers the flag', { platform: 'linux', env: { PRINTRAFT_DATA: '/b' }, home, flag: '/a' }, '/a'],
  [
    'falls back to PRINTRAFT_DATA',
    { platform: 'linux', env: { PRINTRAFT_DATA: '/b', XDG_DATA_HOME: '/x' }, home },
    '/b',
  ],
  ['uses XDG_DATA_HOME on Linux', { platform: 'linux', env: { XDG_DATA_HOME: '/x' }, home }, '/x/printraft'],
  [
    'defaults to .local/share on Linux',
    { platform: 'linux', env: {}, home },
    '/home/eva/.local/share/printraft',
  ],
  [
    'ignores a relative XDG_DATA_HOME',
    { platform: 'linux', env: { XDG_DATA_HOME: 'x' }, home },
    '/home/eva/.local/share/printraft',
  ],
  ['on macOS', { platform: 'darwin', env: {}, home }, '/home/eva/Library/Application Support/PrintRaft'],
  [
    'on Windows',
    { platform: 'win32', env: { LOCALAPPDATA: 'D:\\Local' }, home: 'C:\\Users\\eva' },
    'D:\\Local\\PrintRaft',
  ],
  [
    'on Windows without LOCALAPPDATA',
    { platform: 'win32', env: {}, home: 'C:\\Users\\eva' },
    'C:\\Users\\eva\\AppData\\Local\\PrintRaft',
  ],
  [
    'ignores empty values',
    { platform: 'linux', env: { PRINTRAFT_DATA: '' }, home, flag: '' },
    '/home/eva/.local/share/printraft',
  ],
] as const)('dataDirectory: %s', (_name, options, expected) => {
  expect(dataDirectory(options, () => false)).toBe(expected);
});

it.each([
  ['the usual one, and makes no sibling', { '': 'shop.json' }, ''],
  ['the usual one even if it cannot be opened', { '': 'shop.json unreleased' }, ''],
  ['the newest with a shop', { '': 'shop.json', '-v1': 'shop.json', '-v2': 'shop.json' }, '-v2'],
  ['a sibling whose elders were deleted', { '-v2': 'shop.json' }, '-v2'],
  ['the one with a shop, if its sibling never had one', { '': 'shop.json', '-v1': 'desktop' }, ''],
  ['a sibling that has left its shop', { '': 'shop.json', '-v1': 'former-2027-01-04' }, '-v1'],
  ['a sibling that crashed during a recovery', { '': 'shop.json', '-v1': 'epoch.new' }, '-v1'],
  ['an empty sibling of one that cannot be opened', { '': 'shop.json unreleased', '-v1': 'desktop' }, '-v1'],
])('of the default directories, uses %s', async (_name, folders, expected) => {
  const location = { platform: process.platform, env: {}, home: await createTempDir() };
  const usual = dataDirectory(location, () => false);
  for (const [suffix, names] of Object.entries<string>(folders))
    for (const name of names.split(' ')) mkdirSync(join(usual + suffix, name), { recursive: true });
  expect(dataDirectory(location, (directory) => existsSync(join(directory, 'unreleased')))).toBe(
    usual + expected,
  );
});

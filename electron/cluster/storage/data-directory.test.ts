import { expect, it } from 'vitest';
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

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { assertCreatable, enteredPath, isInside, portableName } from './paths.ts';

it.each([
  ['win32', '"C:\\Plates"', 'C:\\Plates'],
  ['win32', ' "\\\\nas\\My plates" ', '\\\\nas\\My plates'],
  ['win32', 'C:\\My shop"', 'C:\\My shop'],
  ['win32', 'D:\\Acme Ltd.\\Backups. ', 'D:\\Acme Ltd\\Backups'],
  ['win32', '..\\.\\v1.2\\.hidden', '..\\.\\v1.2\\.hidden'],
  ['linux', '"/srv/Acme Ltd."', '/srv/Acme Ltd.'],
] as const)('on %s reads %s as %s', (platform, text, path) => {
  expect(enteredPath(text, platform)).toBe(path);
});

it.each([
  ['CON.gcode', '_CON.gcode'],
  ['lpt1', '_lpt1'],
  ['Console 2.gcode', 'Console 2.gcode'],
  ['Scale 1:2 "final"?.3mf', 'Scale 1_2 _final__.3mf'],
  ['Tür. ', 'Tür'],
])('saves %s as %s', (name, portable) => {
  expect(portableName(name)).toBe(portable);
});

it('refuses to create only what Windows could not open', () => {
  for (const path of ['D:\\aux\\shop', 'out.csv:hidden', 'NUL.csv', 'D:\\what?']) {
    expect(() => assertCreatable(path, 'win32'), path).toThrow('Windows does not allow');
    assertCreatable(path, 'linux');
  }
  for (const path of ['D:\\', 'C:/My shop/', '..\\out.csv', '\\\\nas\\share\\a', '\\\\?\\C:\\Shop'])
    assertCreatable(path, 'win32');
});

it('tells whether a path is inside a folder', () => {
  const paths = ['shop', join('shop', '..a'), 'shop2', '.'];
  expect(paths.map((path) => isInside(path, 'shop'))).toEqual([true, true, false, false]);
});

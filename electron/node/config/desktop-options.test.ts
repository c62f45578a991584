import { expect, it } from 'vitest';
import { commandArguments, parseDesktopArguments } from './desktop-options.ts';

it('finds app flags among Chromium switches', () => {
  const argv = ['--no-sandbox', '--data', 'd', '--hidden', '--name=Office', '--inspect=0'];
  expect(parseDesktopArguments(argv)).toMatchObject({ data: 'd', name: 'Office', hidden: true });
});

it('does not parse options after the -- that precedes a deep link', () => {
  const argv = ['--data', 'd', '--', 'printraft://join/PR1-0', '--hidden', '--data', 'elsewhere'];
  expect(parseDesktopArguments(argv)).toMatchObject({ data: 'd', hidden: false });
});

it('ignores unknown switches, their values, deep links and --help', () => {
  const argv = ['-psn_0_1', '--lang', 'de', '--data-path=x', '--help', 'printraft://join/x', '--data', 'd'];
  expect(parseDesktopArguments(argv)).toEqual({ auth: true, slicer: [], data: 'd', hidden: false });
});

it('still validates its own options', () => {
  expect(() => parseDesktopArguments(['--no-sandbox', '--node', 'a'])).toThrow('must be used together');
  expect(() => parseDesktopArguments(['--data', '--', '--hidden'])).toThrow('argument missing');
});

it.each(['status', 'statsu', '--data shop --json jobs list', '--help', '-V'])(
  'runs "%s" as a command',
  (line) => {
    expect(commandArguments(['--no-sandbox', ...line.split(' ')])).toEqual(line.split(' '));
  },
);

it.each([
  '',
  '--hidden --disable-gpu',
  '--name status --create jobs',
  '-- status',
  'printraft://join/x recover --yes',
])('opens the app for "%s"', (line) => {
  expect(commandArguments(line.split(' '))).toBeNull();
});

import { expect, it } from 'vitest';
import { parseDemoOptions } from './demo-options.ts';
import { UsageError } from '../../platform/flags.ts';

const DEFAULTS = {
  empty: false,
  farm: false,
  fresh: false,
  workstations: 3,
  only: null,
  kill: null,
  printer: null,
  printSeconds: 90,
  ports: { http: 5100, peer: 7100 },
};

it.each([
  ['', {}],
  ['--empty', { empty: true }],
  ['--fresh --empty', { fresh: true, empty: true }],
  ['--farm --workstations 1', { farm: true, workstations: 1 }],
  ['--only 2', { only: 2 }],
  ['--only=3', { only: 3 }],
  ['--kill Voron-24', { kill: 'Voron-24' }],
  ['--printer XL-1 runout 2', { printer: ['XL-1', 'runout', '2'] }],
  ['--print-seconds 5', { printSeconds: 5 }],
])('parses "%s"', (line, options) => {
  expect(parseDemoOptions(line.split(' ').filter(Boolean))).toEqual({ ...DEFAULTS, ...options });
});

it.each([
  ['--only', "'--only <n>' argument missing"],
  ['--only 4', '--only must be a whole number from 1 to 3, not "4".'],
  ['--only 1 --fresh', "cannot be used with option '--fresh'"],
  ['--fresh=yes', "Unknown option '--fresh=yes'"],
  ['2', 'Too many arguments'],
])('rejects "%s"', (line, message) => {
  expect(() => parseDemoOptions(line.split(' '))).toThrow(message);
});

it('reads ports from PRINTRAFT_DEMO_PORTS', () => {
  const ports = (given: string) => parseDemoOptions([], { PRINTRAFT_DEMO_PORTS: given }).ports;
  expect(ports('25100,27100')).toEqual({ http: 25100, peer: 27100 });
  expect(ports('')).toEqual(DEFAULTS.ports);
  for (const wrong of ['5100', '0,7100', '65534,7100', '5100,5102', 'a,b', '5100,7100,9100']) {
    expect(() => ports(wrong)).toThrow(UsageError);
  }
});

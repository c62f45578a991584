import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import {
  checkAddress,
  checkName,
  formatDiscoverySource,
  groupDigits,
  formatWorkstationNames,
} from './format-onboarding.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });
const named = (...names: readonly string[]) => ({
  workstations: names.map((name, n) => ({ name, address: { host: `10.0.0.${n + 1}`, port: 7100 } })),
});

it('splits the digits into two groups', () => expect(groupDigits('012345')).toBe('012 345'));

it.each([
  [[], ''],
  [['Office'], 'Office'],
  [['Office', 'CNC-PC'], 'Office and CNC-PC'],
  [['Office', 'CNC-PC', 'Laser'], 'Office, CNC-PC and Laser'],
  [['Office', 'CNC-PC', 'Laser', 'Pi', 'Mac'], 'Office, CNC-PC and 3 more'],
])('formats the workstations %j as %j', (names, expected) => {
  expect(formatWorkstationNames(ENGLISH, named(...names))).toBe(expected);
});

it('shows the workstation count and one address of a discovered shop', () => {
  expect(formatDiscoverySource(ENGLISH, named('Office'))).toBe('1 computer found at 10.0.0.1');
  expect(formatDiscoverySource(ENGLISH, named('Office', 'Pi'))).toBe('2 computers found, one at 10.0.0.1');
  expect(formatDiscoverySource(GERMAN, named('Office', 'Pi'))).toBe(
    '2 Computer gefunden, einer unter 10.0.0.1',
  );
});

describe('checkAddress', () => {
  it.each([
    ['192.168.1.7', { host: '192.168.1.7', port: 7100 }],
    [' cnc-pc.local:7101 ', { host: 'cnc-pc.local', port: 7101 }],
    ['[fe80::1]:7102', { host: 'fe80::1', port: 7102 }],
  ])('accepts %j', (address, value) => {
    expect(checkAddress(ENGLISH, address)).toEqual({ ok: true, value });
  });

  it.each(['', 'http://x', 'a b', 'x:0', 'x:70000', 'fe80::1', 'me@x', 'x:y', 'x'.repeat(300)])(
    'rejects %j with a message',
    (address) => {
      const message = 'Enter an address like 192.168.1.7 or cnc-pc:7100.';
      expect(checkAddress(ENGLISH, address)).toEqual({ ok: false, message });
    },
  );
});

describe('checkName', () => {
  it('trims whitespace, and replaces a blank name', () => {
    expect(checkName(ENGLISH, ' Büro 2 ', 'PC')).toEqual({ ok: true, value: 'Büro 2' });
    expect(checkName(ENGLISH, ' ', 'PC')).toEqual({ ok: true, value: 'PC' });
    expect(checkName(ENGLISH, 'x'.repeat(80), 'PC')).toMatchObject({ ok: true });
  });

  it.each(['x'.repeat(81), 'a\u202eb'])('rejects %j with a message', (text) => {
    const message = 'Use up to 80 letters, digits or symbols.';
    expect(checkName(ENGLISH, text, 'PC')).toEqual({ ok: false, message });
  });
});

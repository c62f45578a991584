import { describe, expect, it } from 'vitest';
import { formatDeviceAdded, formatDevices } from './devices.ts';

const lan = { origins: ['https://192.168.1.5:5443', 'https://cnc-pc.local:5443'], fingerprint: 'AB:CD' };
const device = (name: string, lastUsedDay: string | null = null) => ({
  id: '0',
  name,
  createdAt: new Date(2026, 10, 26, 9, 5).getTime(),
  lastUsedDay,
});

describe('formatDevices', () => {
  it('lists devices with the address and fingerprint', () => {
    expect(formatDevices({ lan, devices: [device('Tablet'), device('Phone \u001b[2J', '2026-11-27')] })).toBe(
      [
        'DEVICE           ADDED             LAST USED',
        'Tablet           2026-11-26 09:05  never',
        'Phone \\u{1b}[2J  2026-11-26 09:05  2026-11-27',
        '',
        'Address: https://192.168.1.5:5443, https://cnc-pc.local:5443',
        'Certificate SHA-256: AB:CD',
        '',
      ].join('\n'),
    );
  });

  it('explains how to turn on device access', () => {
    const text = formatDevices({ lan: null, devices: [] });
    expect(text).toMatch(/^No devices found\.\n\nDevice access is off\. .*--lan-http\.\n$/);
  });
});

describe('formatDeviceAdded', () => {
  const url = 'https://192.168.1.5:5443/#token=abc';

  it('shows the link, token and fingerprint', () => {
    const text = formatDeviceAdded({ device: device('Tablet'), token: 'abc', url, lan });
    for (const part of ['Added device Tablet', `  ${url}\n`, '  AB:CD\n', 'Bearer abc', 'cnc-pc.local'])
      expect(text).toContain(part);
  });

  it('omits alternative addresses if there are none', () => {
    const one = { ...lan, origins: lan.origins.slice(0, 1) };
    expect(formatDeviceAdded({ device: device('Tablet'), token: 'abc', url, lan: one })).not.toContain(
      'also',
    );
  });
});

import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { NO_SHOP } from '#shared/contract/health.ts';
import type { JoinProgress } from '#shared/contract/membership.ts';
import { formatDiagnostics, type DiagnosticsInput } from './diagnostics.ts';
import { aHealth, members } from './testing/fake-workstation.ts';

const INPUT: DiagnosticsInput = {
  at: new Date('2026-11-28T22:25:24.123Z'),
  version: '0.1.0',
  build: '0.1.0-abc',
  system: 'linux 6.1.0 x64',
  versions: { electron: '45.4.1', chrome: '152.0.7444.52', node: '24.20.0', v8: '15.2', zlib: '1' },
  language: 'de-AT',
  uptimeS: 61.4,
  memory: { rss: 200 * 1024 * 1024, heapUsed: 50 * 1024 * 1024 },
  shop: {
    health: aHealth({
      mode: 'degraded',
      members: members('Laser-PC'),
      warnings: [{ code: 'dataDamaged', detail: 'The disk is nearly full.' }],
    }),
    records: { printers: 8, jobs: 120 },
  },
  crash: 'TypeError: x is no function',
  log: ['2026-11-28T22:25:00.000Z The window’s page ended (crashed).'],
  home: '/home/ada',
};

it('includes versions, health, record counts and recent log lines', () => {
  const text = formatDiagnostics(INPUT);
  for (const part of [
    'PrintRaft 0.1.0, build 0.1.0-abc\n',
    'up for 61 s',
    'electron 45.4.1, chrome 152.0.7444.52, node 24.20.0',
    'Memory: 200 MB, heap 50 MB',
    'Health: degraded; 2 of 3 workstations reachable',
    'Records: printers 8, jobs 120',
    'Warning: A problem was found in this computer’s data: The disk is nearly full.',
    'Last crash: TypeError: x is no function',
    '2026-11-28T22:25:00.000Z The window’s page ended (crashed).',
  ])
    expect(text).toContain(part);
  expect(text).not.toContain('zlib');
});

it('includes why joining failed but never the verification code', () => {
  const reportFor = (joining: JoinProgress) => {
    const unjoined = { name: 'Laser-PC', shops: [], joining, former: null };
    return formatDiagnostics({ ...INPUT, shop: { health: { ...NO_SHOP, unjoined }, records: {} } });
  };
  expect(reportFor({ phase: 'failed', message: 'Nobody answers there.' })).toContain(
    'Shops seen: 0; joining: failed, Nobody answers there.\n',
  );
  const compared = reportFor({
    phase: 'compare',
    shop: 'Northside',
    member: 'Office',
    digits: '042917',
    confirmed: false,
  });
  expect(compared).toContain('joining: compare\n');
  expect(compared).not.toContain('042917');
});

it('reports that no workstation is running', () => {
  expect(formatDiagnostics({ ...INPUT, shop: null, crash: null })).toContain(
    'No workstation is running.\n\nLast crash: none\n',
  );
});

it('never leaks secrets, addresses or the home directory', async () => {
  const token = () => randomBytes(32).toString('base64url');
  const secrets = {
    token: token(),
    hex: randomBytes(32).toString('hex'),
    invitation: `PR1-${randomBytes(40).toString('hex').toUpperCase().match(/.{5}/g)?.join('-') ?? ''}`,
    key: `-----BEGIN PRIVATE KEY-----\n${token()}\n${token()}\n-----END PRIVATE KEY-----`,
    address: '192.168.17.23:7100',
    six: 'fd00:17::23',
    host: 'adas-laptop.local',
    home: '/home/ada/secret-project',
  };
  const words = fc.constantFrom('refused', 'at', 'with:', '(', ')', 'key=', '"', ...Object.values(secrets));
  const message = fc.array(words, { maxLength: 12 }).map((all) => all.join(' '));
  const sensitive = [
    secrets.token,
    secrets.hex,
    ...secrets.invitation.split('-').slice(1),
    ...secrets.key.split('\n').slice(1, 3),
    '192.168',
    'fd00:17',
    'adas-laptop',
    '/home/ada',
  ];
  await fc.assert(
    fc.property(fc.array(message), message, fc.array(message), (log, crash, warnings) => {
      const shop = {
        health: aHealth({ warnings: warnings.map((detail) => ({ code: 'dataDamaged', detail })) }),
        records: {},
      };
      const text = formatDiagnostics({ ...INPUT, log, crash, shop });
      expect(sensitive.filter((secret) => text.includes(secret))).toEqual([]);
    }),
  );
});

import { describe, expect, it } from 'vitest';
import type { HealthWarning } from '#shared/contract/health.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { aHealth } from '../test/support/records.ts';
import { selectAlerts } from './banner-selectors.ts';

const waitingFor = { count: 1, names: ['Workshop', 'Laser-PC'] };
const readOnly = aHealth({ mode: 'readOnly', waitingFor });
const WARNINGS: readonly HealthWarning[] = [
  { code: 'httpUnavailable', reason: 'The port is taken.' },
  { code: 'clockSkew', name: 'Laser-PC', ms: 720_000 },
  { code: 'unreachable', port: 7100, system: 'windows' },
  { code: 'peerOutdated', names: ['Laser-PC'] },
  { code: 'diskLow', freeBytes: 50 * 1024 * 1024 },
];

describe('selectAlerts', () => {
  it.each(['healthy', 'degraded', 'standalone', 'starting'] as const)(
    'returns nothing while the shop is %s',
    (mode) => {
      expect(selectAlerts(ENGLISH, aHealth({ mode }), 'connected')).toEqual([]);
    },
  );

  it('names the missing workstations and what to do', () => {
    expect(selectAlerts(ENGLISH, readOnly, 'connected')).toEqual([
      {
        key: 'shop',
        tone: 'bad',
        message: 'Read-only: waiting for Workshop or Laser-PC.',
        help: 'Turn on Workshop or Laser-PC or check the network.',
        action: 'recover',
      },
    ]);
  });

  it.each([readOnly, aHealth()])(
    'offers only to rejoin a shop recovered elsewhere, while $mode',
    (health) => {
      const warnings: HealthWarning[] = [{ code: 'recoveredElsewhere', name: 'Workshop', at: 0 }];
      expect(selectAlerts(ENGLISH, { ...health, warnings }, 'connected', true)).toMatchObject([
        { action: 'rejoin' },
      ]);
    },
  );

  it('offers printer control only in a writable shop', () => {
    expect(selectAlerts(ENGLISH, aHealth(), 'connected', true)).toMatchObject([{ action: 'printerControl' }]);
    expect(selectAlerts(ENGLISH, readOnly, 'connected', true)).toMatchObject([{ action: 'recover' }]);
  });

  it('asks the user to wait if no action is needed', () => {
    expect(selectAlerts(ENGLISH, aHealth({ mode: 'readOnly' }), 'connected')).toMatchObject(
      [{ message: /reconnecting/, help: 'This should resolve itself shortly.' }].map((alert) => ({
        ...alert,
        message: expect.stringMatching(alert.message) as unknown,
      })),
    );
  });

  it('names the computer to update next, and offers no recovery while an older one runs', () => {
    const members = [{ ...aHealth().members[0]!, reachable: false, otherVersion: 'older' } as const];
    const waiting = {
      ...readOnly,
      members,
      warnings: [{ code: 'peerOutdated' as const, names: ['Laser-PC'] }],
    };
    expect(
      selectAlerts(ENGLISH, { ...waiting, waitingFor: { ...waitingFor, update: true } }, 'connected'),
    ).toMatchObject([
      {
        message: 'Read-only: this computer is updated. Update Workshop or Laser-PC next.',
        help: 'If the update there waits for this computer, choose “Restart anyway”.',
        action: 'shop',
      },
    ]);
    expect(selectAlerts(ENGLISH, waiting, 'connected').map(({ action }) => action)).not.toContain('recover');
  });

  it('offers a reload when outdated, but not when disconnected', () => {
    expect(selectAlerts(ENGLISH, readOnly, 'outdated')).toMatchObject([{ action: 'reload' }]);
    expect(selectAlerts(ENGLISH, readOnly, 'lost')).toMatchObject([{ action: null }]);
  });

  it('includes health warnings, worst first and at most three', () => {
    const keys = (...args: Parameters<typeof selectAlerts>) => selectAlerts(...args).map(({ key }) => key);
    const healthy = aHealth({ warnings: [...WARNINGS] });
    expect(keys(ENGLISH, healthy, 'connected')).toEqual(['diskLow', 'unreachable', 'clockSkew']);
    expect(keys(ENGLISH, { ...readOnly, warnings: [...WARNINGS] }, 'connected')).toEqual([
      'shop',
      'diskLow',
      'unreachable',
    ]);
    expect(keys(ENGLISH, healthy, 'lost')).toEqual(['shop']);
  });

  it('puts a missing data folder first', () => {
    const health = aHealth({ warnings: [...WARNINGS, { code: 'folderMissing' }] });
    const [first] = selectAlerts(ENGLISH, health, 'connected');
    expect(first).toMatchObject({ key: 'folderMissing', tone: 'bad' });
    expect(first?.help).toContain('save a backup');
  });

  it('reports once, with advice, that the other workstations lost changes', () => {
    const health = aHealth({ mode: 'readOnly', warnings: [{ code: 'forked' }] });
    const messages = selectAlerts(ENGLISH, health, 'connected').map(
      ({ message, help }) => `${message} ${help}`,
    );
    expect(messages).toEqual([
      expect.stringMatching(/the others have lost\. Export everything from this computer/),
    ]);
  });

  it.each([
    [
      { code: 'diskStalled' as const },
      [/^Read-only: this computer’s disk.* PrintRaft will resume when the disk responds/],
    ],
    [
      { code: 'peerDiskStalled' as const, names: ['Laser-PC'] },
      [/too few computers can save changes\. $/, /is not responding on Laser-PC\. If this continues/],
    ],
  ])('reports a stalled disk once: %j', (warning, expected) => {
    const health = aHealth({ mode: 'readOnly', waitingFor: { count: 1, names: [] }, warnings: [warning] });
    const messages = selectAlerts(ENGLISH, health, 'connected').map(
      ({ message, help }) => `${message} ${help}`,
    );
    expect(messages).toEqual(expected.map((pattern) => expect.stringMatching(pattern) as unknown));
  });

  it('reports catching up once and suggests another workstation', () => {
    const health = aHealth({ mode: 'readOnly', warnings: [{ code: 'behind' }] });
    const messages = selectAlerts(ENGLISH, health, 'connected').map(
      ({ message, help }) => `${message} ${help}`,
    );
    expect(messages).toEqual([
      expect.stringMatching(/is catching up with the others\..* Use another computer/),
    ]);
  });

  it('says where lost changes still exist without promising recovery', () => {
    const warnings = [{ code: 'lostChanges' as const, names: ['Laser-PC'] }];
    const health = aHealth({ mode: 'readOnly', waitingFor: { count: 1, names: [] }, warnings });
    expect(selectAlerts(ENGLISH, health, 'connected')).toMatchObject([
      { message: 'Read-only: too few computers have matching data.', help: '' },
      {
        tone: 'bad',
        message: expect.stringMatching(/missing from this computer\. They are still on Laser-PC/) as unknown,
      },
    ]);
  });

  it('formats in German', () => {
    const german = createTranslator({ language: 'de', locale: 'de' });
    expect(selectAlerts(german, aHealth({ warnings: [...WARNINGS] }), 'connected')[2]).toMatchObject({
      message: 'Die Uhr dieses Computers und die von Laser-PC gehen um 12 min auseinander.',
      help: 'Die Uhr richtig stellen: Zeiten von Einträgen und Fälligkeiten hängen daran.',
    });
  });
});

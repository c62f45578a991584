import { describe, expect, it } from 'vitest';
import type { Finding } from '../../shared/contract/health.ts';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { aHealth } from '../testing/records.ts';
import { troublesOf } from './troubles.ts';

const waitingFor = { count: 1, names: ['Workshop', 'Laser-PC'] };
const readingOnly = aHealth({ mode: 'readingOnly', waitingFor });
const FOUND: readonly Finding[] = [
  { code: 'restOff', why: 'The port is taken.' },
  { code: 'clock', name: 'Laser-PC', ms: 720_000 },
  { code: 'unreachable', port: 7100 },
  { code: 'older', names: ['Laser-PC'] },
  { code: 'diskLow', freeBytes: 50 * 1024 * 1024 },
];

describe("selectAlerts", () => {
  it.each(['well', 'degraded', 'alone', 'starting'] as const)("returns nothing while the shop is %s", (mode) => {
    expect(troublesOf(ENGLISH, aHealth({ mode }), 'connected')).toEqual([]);
  });

  it("names the missing workstations and what to do", () => {
    expect(troublesOf(ENGLISH, readingOnly, 'connected')).toEqual([
      {
        key: 'shop',
        tone: 'bad',
        sentence: 'Read-only: waiting for Workshop or Laser-PC.',
        help: 'Turn on Workshop or Laser-PC or check the network.',
        way: 'shop',
      },
    ]);
  });

  it("asks the user to wait if no action is needed", () => {
    expect(troublesOf(ENGLISH, aHealth({ mode: 'readingOnly' }), 'connected')).toMatchObject(
      [{ sentence: /reconnecting/, help: 'This should resolve itself shortly.' }].map((each) => ({
        ...each,
        sentence: expect.stringMatching(each.sentence) as unknown,
      })),
    );
  });

  it("offers a reload when outdated, but not when disconnected", () => {
    expect(troublesOf(ENGLISH, readingOnly, 'outdated')).toMatchObject([{ way: 'reload' }]);
    expect(troublesOf(ENGLISH, readingOnly, 'lost')).toMatchObject([{ way: null }]);
  });

  it("includes health warnings, worst first and at most three", () => {
    const keys = (...those: Parameters<typeof troublesOf>) => troublesOf(...those).map(({ key }) => key);
    const well = aHealth({ findings: [...FOUND] });
    expect(keys(ENGLISH, well, 'connected')).toEqual(['diskLow', 'unreachable', 'clock']);
    expect(keys(ENGLISH, { ...readingOnly, findings: [...FOUND] }, 'connected')).toEqual([
      'shop',
      'diskLow',
      'unreachable',
    ]);
    expect(keys(ENGLISH, well, 'lost')).toEqual(['shop']);
  });

  it("puts a missing data folder first", () => {
    const health = aHealth({ findings: [...FOUND, { code: 'folderGone' }] });
    const [first] = troublesOf(ENGLISH, health, 'connected');
    expect(first).toMatchObject({ key: 'folderGone', tone: 'bad' });
    expect(first?.help).toContain('export everything');
  });

  it("reports once, with advice, that the other workstations lost changes", () => {
    const health = aHealth({ mode: 'readingOnly', findings: [{ code: 'forked' }] });
    const told = troublesOf(ENGLISH, health, 'connected').map(({ sentence, help }) => `${sentence} ${help}`);
    expect(told).toEqual([
      expect.stringMatching(/the others have lost\. Export everything from this workstation/),
    ]);
  });

  it.each([
    [
      { code: 'diskHangs' as const },
      [/^Read-only: this computer’s disk.* PrintRaft will resume when the disk responds/],
    ],
    [
      { code: 'disksHang' as const, names: ['Laser-PC'] },
      [/too few workstations can save changes\. $/, /is not responding on Laser-PC\. If this continues/],
    ],
  ])("reports a stalled disk once: %j", (finding, expected) => {
    const health = aHealth({ mode: 'readingOnly', waitingFor: { count: 1, names: [] }, findings: [finding] });
    const told = troublesOf(ENGLISH, health, 'connected').map(({ sentence, help }) => `${sentence} ${help}`);
    expect(told).toEqual(expected.map((pattern) => expect.stringMatching(pattern) as unknown));
  });

  it("reports catching up once and suggests another workstation", () => {
    const health = aHealth({ mode: 'readingOnly', findings: [{ code: 'behind' }] });
    const told = troublesOf(ENGLISH, health, 'connected').map(({ sentence, help }) => `${sentence} ${help}`);
    expect(told).toEqual([
      expect.stringMatching(/is catching up with the others\..* Use another workstation/),
    ]);
  });

  it("says where lost changes still exist without promising recovery", () => {
    const findings = [{ code: 'lostChanges' as const, names: ['Laser-PC'] }];
    const health = aHealth({ mode: 'readingOnly', waitingFor: { count: 1, names: [] }, findings });
    expect(troublesOf(ENGLISH, health, 'connected')).toMatchObject([
      { sentence: 'Read-only: too few workstations have matching data.', help: '' },
      {
        tone: 'bad',
        sentence: expect.stringMatching(
          /missing from this workstation\. They are still on Laser-PC/,
        ) as unknown,
      },
    ]);
  });

  it("formats in German", () => {
    const german = createWords({ language: 'de', locale: 'de' });
    expect(troublesOf(german, aHealth({ findings: [...FOUND] }), 'connected')[2]).toMatchObject({
      sentence: 'Die Uhr dieses Computers und die von Laser-PC gehen um 12 min auseinander.',
      help: 'Die Uhr richtig stellen: Zeiten von Einträgen und Fälligkeiten hängen daran.',
    });
  });
});

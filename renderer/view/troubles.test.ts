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

describe('the troubles of a shop', () => {
  it.each(['well', 'degraded', 'alone', 'starting'] as const)('are none while it is %s', (mode) => {
    expect(troublesOf(ENGLISH, aHealth({ mode }), 'connected')).toEqual([]);
  });

  it('say who is waited for, and what to do there', () => {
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

  it('say that it takes a moment, where nobody has to do anything', () => {
    expect(troublesOf(ENGLISH, aHealth({ mode: 'readingOnly' }), 'connected')).toMatchObject(
      [{ sentence: /reconnecting/, help: 'This should resolve itself shortly.' }].map((each) => ({
        ...each,
        sentence: expect.stringMatching(each.sentence) as unknown,
      })),
    );
  });

  it('offer to load another version of the page, and nothing where it would be lost', () => {
    expect(troublesOf(ENGLISH, readingOnly, 'outdated')).toMatchObject([{ way: 'reload' }]);
    expect(troublesOf(ENGLISH, readingOnly, 'lost')).toMatchObject([{ way: null }]);
  });

  it('come with those of this workstation, the worst first, three at most', () => {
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

  it('begin with a data folder that is gone', () => {
    const health = aHealth({ findings: [...FOUND, { code: 'folderGone' }] });
    const [first] = troublesOf(ENGLISH, health, 'connected');
    expect(first).toMatchObject({ key: 'folderGone', tone: 'bad' });
    expect(first?.help).toContain('export everything');
  });

  it('say once, with what to do, that the others have lost changes', () => {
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
  ])('say once whose disk hangs: %j', (finding, expected) => {
    const health = aHealth({ mode: 'readingOnly', waitingFor: { count: 1, names: [] }, findings: [finding] });
    const told = troublesOf(ENGLISH, health, 'connected').map(({ sentence, help }) => `${sentence} ${help}`);
    expect(told).toEqual(expected.map((pattern) => expect.stringMatching(pattern) as unknown));
  });

  it('say once that this workstation catches up, and where to work meanwhile', () => {
    const health = aHealth({ mode: 'readingOnly', findings: [{ code: 'behind' }] });
    const told = troublesOf(ENGLISH, health, 'connected').map(({ sentence, help }) => `${sentence} ${help}`);
    expect(told).toEqual([
      expect.stringMatching(/is catching up with the others\..* Use another workstation/),
    ]);
  });

  it('say where lost changes still are, and do not promise that the shop goes on by itself', () => {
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

  it('are told in German', () => {
    const german = createWords({ language: 'de', locale: 'de' });
    expect(troublesOf(german, aHealth({ findings: [...FOUND] }), 'connected')[2]).toMatchObject({
      sentence: 'Die Uhr dieses Computers und die von Laser-PC gehen um 12 min auseinander.',
      help: 'Die Uhr richtig stellen: Zeiten von Einträgen und Fälligkeiten hängen daran.',
    });
  });
});

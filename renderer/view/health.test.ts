import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Mode } from '../../shared/contract/health.ts';
import type { Health } from '../../shared/contract/health.ts';
import { aHealth, aMember } from '../testing/records.ts';
import { healthWords, placeOf, sentenceUnder } from './health.ts';
import { createWords, ENGLISH, type Words } from '../../shared/words/words.ts';

const sentenceOf = (fields: Partial<Health>) => healthWords(ENGLISH, aHealth(fields), 'connected').sentence;
const waitingFor = (count: number, ...names: string[]) =>
  sentenceOf({ mode: 'readingOnly', waitingFor: { count, names } });

describe('the words for a shop', () => {
  it('that is well say how many workstations may fail', () => {
    expect(sentenceOf({ mayFail: 1 })).toBe('The shop keeps running if any one workstation goes offline.');
    expect(sentenceOf({ mayFail: 2 })).toBe('The shop keeps running if any two workstations go offline.');
    expect(sentenceOf({ mayFail: 9 })).toBe('The shop keeps running if any 9 workstations go offline.');
  });

  it('with nothing to spare name who has to be on, and who is missing', () => {
    const members = [
      aMember({ self: true }),
      aMember({ id: '2', name: 'Workshop' }),
      aMember({ id: '3', name: 'Laser-PC', reachable: false }),
      aMember({ id: '4', name: 'Guest', reachable: false, voter: false }),
    ];
    expect(sentenceOf({ mode: 'degraded', members })).toBe(
      'To save changes, Office and Workshop must stay on until Laser-PC can be reached again.',
    );
    expect(sentenceOf({ mode: 'degraded', members: members.slice(0, 2) })).toBe(
      'To save changes, Office and Workshop must each stay on.',
    );
  });

  it('that takes no changes begin with it, and name those who are waited for', () => {
    expect(waitingFor(1, 'Workshop')).toBe('Read-only: waiting for Workshop.');
    expect(waitingFor(1, 'Workshop', 'Laser-PC')).toBe('Read-only: waiting for Workshop or Laser-PC.');
    expect(waitingFor(2, 'A', 'B')).toBe('Read-only: waiting for A and B.');
    expect(waitingFor(2, 'A', 'B', 'C')).toBe('Read-only: waiting for two of A, B and C.');
    expect(waitingFor(1, 'A', 'B', 'C')).toBe('Read-only: waiting for A, B or C.');
    expect(sentenceOf({ mode: 'readingOnly' })).toMatch(/^Read-only: .*reconnecting/);
  });

  it('whose workstations contradict each other say so, and who would decide it', () => {
    const members = [
      aMember({ self: true }),
      aMember({ id: '2' }),
      aMember({ id: '3', name: 'Laser-PC', reachable: false }),
    ];
    const split = { mode: 'readingOnly', contradicted: true } as const;
    expect(sentenceOf({ ...split, members })).toBe(
      'Read-only: the workstations have conflicting data. Turn on Laser-PC to resolve the conflict.',
    );
    expect(sentenceOf({ ...split, members: members.slice(0, 2) })).toBe(
      'Read-only: the workstations have conflicting data. PrintRaft cannot determine which is correct.',
    );
  });

  it('whose workstation does not answer this page say so, whatever was heard last', () => {
    for (const mode of Mode.options) {
      expect(healthWords(ENGLISH, aHealth({ mode }), 'lost').sentence).toMatch(
        /^Read-only: .*is not responding/,
      );
      expect(healthWords(ENGLISH, aHealth({ mode }), 'outdated').sentence).toMatch(
        /^Read-only: .*different versions/,
      );
    }
  });

  it('of which nothing is heard yet promise nothing', () => {
    expect(healthWords(ENGLISH, null, 'connected').short).toBe('Connecting');
    expect(healthWords(ENGLISH, null, 'connecting')).toMatchObject({ tone: 'idle', urgent: false });
  });
});

describe('of whatever is heard, the words', () => {
  const member = fc.record({
    id: fc.uuid(),
    name: fc.constantFrom('Office', 'Workshop', 'Laser-PC', 'Store'),
    self: fc.boolean(),
    voter: fc.boolean(),
    leader: fc.boolean(),
    reachable: fc.boolean(),
    lag: fc.option(fc.nat()),
  });
  const heard = fc
    .record({
      mode: fc.constantFrom(...Mode.options),
      members: fc.array(member, { maxLength: 7 }),
      mayFail: fc.nat({ max: 8 }),
      waitingFor: fc.option(
        fc.record({
          count: fc.integer({ min: 1, max: 7 }),
          names: fc.array(fc.constantFrom('Office', 'Workshop'), { maxLength: 5 }),
        }),
      ),
    })
    .map(({ members, ...rest }) => aHealth({ ...rest, members: members.map(aMember) }));
  const connection = fc.constantFrom('connecting', 'connected', 'lost', 'outdated');

  it('are sentences in plain words, never Raft’s', () => {
    fc.assert(
      fc.property(heard, connection, (health, state) => {
        const { short, sentence } = healthWords(ENGLISH, health, state);
        expect(sentence).toMatch(/^[A-Z][^]*\.$/);
        expect(`${short} ${sentence}`).not.toMatch(
          /undefined|null|NaN|\b(raft|node|leader|follower|quorum|term|vote|log|commit|replica|majority)\b/i,
        );
      }),
    );
  });

  it('under its short ones do not say those again', () => {
    const under = (words: Words, fields: Partial<Health>) =>
      sentenceUnder(healthWords(words, aHealth(fields), 'connected'));
    const waiting: Partial<Health> = {
      mode: 'readingOnly',
      waitingFor: { count: 1, names: ['CNC-PC'] },
    };
    expect(under(ENGLISH, waiting)).toBe('Waiting for CNC-PC.');
    expect(under(createWords({ language: 'de', locale: 'de' }), waiting)).toBe('Wartet auf CNC-PC.');
    expect(under(ENGLISH, { mode: 'starting' })).toBe('Looking for the other workstations.');
    expect(under(ENGLISH, { mayFail: 1 })).toBe(
      'The shop keeps running if any one workstation goes offline.',
    );
  });

  it('say “Reading only” on every screen exactly when nothing can be changed here', () => {
    fc.assert(
      fc.property(heard, connection, (health, state) => {
        const { sentence, urgent } = healthWords(ENGLISH, health, state);
        const isReadingOnly =
          state === 'lost' ||
          state === 'outdated' ||
          (state === 'connected' && health.mode === 'readingOnly');
        expect(sentence.startsWith('Read-only')).toBe(isReadingOnly);
        if (isReadingOnly) expect(urgent).toBe(true);
      }),
    );
  });
});

describe('where a workstation is', () => {
  const http = { host: '127.0.0.1', port: 5100 };

  it.each([
    [
      'on the LAN, its address there',
      false,
      { host: '10.0.0.7', port: 7100 },
      { text: '10.0.0.7:7100', href: null },
    ],
    [
      'this one on the LAN, its address there',
      true,
      { host: '10.0.0.7', port: 7100 },
      { text: '10.0.0.7:7100', href: null },
    ],
    [
      'on this computer, its console',
      false,
      { host: '127.0.0.1', port: 7101 },
      { text: '127.0.0.1:5100', href: 'http://127.0.0.1:5100/' },
    ],
    [
      'this very one, no link',
      true,
      { host: '127.0.0.1', port: 7101 },
      { text: '127.0.0.1:5100', href: null },
    ],
  ])('%s', (_, self, link, place) => expect(placeOf({ self, http, link })).toEqual(place));

  it('is not told where nobody knows', () =>
    expect(placeOf({ self: false, http: null, link: null })).toBeNull());
});

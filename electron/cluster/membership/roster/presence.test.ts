import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EMPTY_PRESENCE, PRESENCE_HOURS, PresenceLog, presenceOf, addSample } from './presence.ts';

const allMembers = ['A', 'B', 'C'];

/** Adds samples for `count` consecutive hours, starting at `first`. */
function addHours(log: PresenceLog, first: number, count: number, online: readonly string[]): PresenceLog {
  for (let hour = first; hour < first + count; hour++)
    log = addSample(log, { hour, online, members: allMembers });
  return log;
}

describe('presence', () => {
  it('is the fraction of 14 days spent online', () => {
    const log = addHours(addHours(EMPTY_PRESENCE, 0, 84, ['A', 'B']), 84, 252, ['A']);
    expect(allMembers.map((id) => presenceOf(log, id))).toEqual([1, 0.25, 0]);
  });

  it('is low in a new shop', () => {
    expect(presenceOf(addHours(EMPTY_PRESENCE, 0, 24, ['A']), 'A')).toBeCloseTo(1 / 14);
  });

  it('is zero for an unknown member', () => {
    expect(presenceOf(EMPTY_PRESENCE, 'A')).toBe(0);
  });

  it('drops samples older than 14 days', () => {
    const log = addHours(addHours(EMPTY_PRESENCE, 0, PRESENCE_HOURS, ['A']), PRESENCE_HOURS, 84, ['B']);
    expect(allMembers.map((id) => presenceOf(log, id))).toEqual([0.75, 0.25, 0]);
  });

  it('ignores hours without a sample', () => {
    const log = addHours(addHours(EMPTY_PRESENCE, 0, 168, ['A']), 5_000, 168, ['A']);
    expect(presenceOf(log, 'A')).toBe(1);
  });

  it('merges two samples of the same hour', () => {
    const once = addSample(EMPTY_PRESENCE, { hour: 3, online: ['A'], members: allMembers });
    const twice = addSample(once, { hour: 3, online: ['B'], members: allMembers });
    expect(allMembers.map((id) => presenceOf(twice, id) * PRESENCE_HOURS)).toEqual([1, 1, 0]);
  });

  it('ignores a late sample', () => {
    const log = addHours(EMPTY_PRESENCE, 7, 1, ['A']);
    expect(addSample(log, { hour: 6, online: ['B'], members: allMembers })).toBe(log);
  });

  it('drops former members', () => {
    const log = addHours(EMPTY_PRESENCE, 0, 5, allMembers);
    const next = addSample(log, { hour: 5, online: allMembers, members: ['A', 'B'] });
    expect(next.members.map(([id]) => id)).toEqual(['A', 'B']);
  });

  const Samples = fc.array(
    fc.record({
      hour: fc.nat(1_000),
      online: fc.subarray(['A', 'B', 'C', 'x"y', '__proto__']),
      members: fc.shuffledSubarray(['A', 'B', 'C', 'x"y', '__proto__'], { minLength: 3 }),
    }),
  );

  it('is canonical, passes its schema and stays at 336 bits per member', async () => {
    await fc.assert(
      fc.property(Samples, (samples) => {
        const log = samples.reduce(addSample, EMPTY_PRESENCE);
        const text = JSON.stringify(log);
        expect(JSON.stringify(PresenceLog.parse(JSON.parse(text)))).toBe(text);
        expect(log.members.every(([, bits]) => bits.length * 4 === PRESENCE_HOURS)).toBe(true);
        for (const [id] of log.members) expect(presenceOf(log, id)).toBeLessThanOrEqual(1);
      }),
    );
  });

  it('is independent of member order', async () => {
    await fc.assert(
      fc.property(Samples, (samples) => {
        const reversed = samples.map((sample) => ({
          ...sample,
          online: [...sample.online].reverse(),
          members: [...sample.members].reverse(),
        }));
        expect(reversed.reduce(addSample, EMPTY_PRESENCE)).toEqual(samples.reduce(addSample, EMPTY_PRESENCE));
      }),
    );
  });

  it('rejects non-canonical data', () => {
    const bits = '0'.repeat(83) + '1';
    const rows = (...members: unknown[]) => PresenceLog.safeParse({ hour: 1, members }).success;
    expect(rows(['A', bits], ['B', bits])).toBe(true);
    expect(rows(['B', bits], ['A', bits])).toBe(false);
    expect(rows(['A', bits], ['A', bits])).toBe(false);
    expect(rows(['A', 'f'])).toBe(false);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../i18n/language.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import { type Health, type Member, Mode, NO_SHOP } from './health.ts';
import { formatAwaited, unreachableVoters, formatShopHealth } from './health-messages.ts';

/** Names that occur in no catalogue text. */
const NAMES = ['Ωffice', 'Ωorkshop', 'Ωaser', 'Ωuest', 'Ωoft', 'Ωellar', 'Ωard'] as const;

const members = fc
  .array(fc.record({ voter: fc.boolean(), reachable: fc.boolean() }), { maxLength: NAMES.length })
  .map((list) =>
    list.map(({ voter, reachable }, index): Member => ({
      id: String(index),
      name: NAMES[index] ?? '',
      self: index === 0,
      voter,
      leader: false,
      reachable,
      http: null,
      peerAddress: null,
      lag: null,
      pinned: false,
      leaving: false,
      diskStalled: false,
    })),
  );
const waitingFor = fc.option(
  fc.record({ count: fc.integer({ min: 1, max: 7 }), names: fc.subarray([...NAMES]) }),
);
const healths: fc.Arbitrary<Health> = fc
  .record({
    mode: fc.constantFrom(...Mode.options),
    members,
    mayFail: fc.integer({ min: 1, max: 8 }),
    waitingFor,
    conflict: fc.boolean(),
  })
  .map((fields) => ({ ...NO_SHOP, ...fields }));

const TRANSLATORS = LANGUAGES.map((language) => createTranslator({ language, locale: language }));

describe.each(TRANSLATORS)('formatShopHealth in $language', (translator) => {
  it('returns a sentence without Raft jargon for any health state', async () => {
    await fc.assert(
      fc.property(healths, (health) => {
        const { short, message } = formatShopHealth(translator, health);
        expect(short).toMatch(/^\p{Lu}\P{Cc}{2,30}$/u);
        expect(message).toMatch(/^\p{Lu}.*\.$/u);
        expect(`${short} ${message}`).not.toMatch(
          /undefined|\bNaN\b|\{\{|health\.\w|\braft\b|leader|quorum|\bterm\b|cluster|replica|\bnode\b|voter/iu,
        );
      }),
    );
  });

  it('names exactly the workstations that the shop is waiting for', async () => {
    await fc.assert(
      fc.property(healths, (health) => {
        const { message } = formatShopHealth(translator, health);
        const named = NAMES.filter((name) => message.includes(name));
        const { mode, conflict } = health;
        if (mode === 'readOnly' && !conflict)
          expect(named).toEqual(health.waitingFor?.names ?? unreachableVoters(health));
        else if (mode === 'readOnly') expect(named).toEqual(unreachableVoters(health));
        else if (mode !== 'degraded') expect(named).toEqual([]);
      }),
    );
  });
});

it('translates every mode into each language', () => {
  for (const mode of Mode.options) {
    const health: Health = { ...NO_SHOP, mode, mayFail: 1 };
    const summaries = TRANSLATORS.map((translator) => formatShopHealth(translator, health));
    expect(new Set(summaries.map(({ short }) => short)).size).toBe(TRANSLATORS.length);
    expect(new Set(summaries.map(({ message }) => message)).size).toBe(TRANSLATORS.length);
  }
});

it('formatAwaited says whether all or only some workstations are needed', () => {
  expect(formatAwaited(ENGLISH, { count: 2, names: ['A', 'B'] })).toBe('A and B');
  expect(formatAwaited(ENGLISH, { count: 1, names: ['A', 'B'] })).toBe('A or B');
  expect(formatAwaited(ENGLISH, { count: 2, names: ['A', 'B', 'C'] })).toBe('two of A, B and C');
  expect(formatAwaited(ENGLISH, { count: 6, names: ['A', 'B', 'C', 'D', 'E', 'F', 'G'] })).toMatch(/^6 of /);
});

it('does not call a shop healthy while changes may be missing', () => {
  const warnings: Health['warnings'] = [{ code: 'diverged', id: 'a', name: 'Office', file: 'records.json' }];
  const summary = (mode: Health['mode']) => formatShopHealth(ENGLISH, { ...NO_SHOP, mode, warnings });
  expect(summary('healthy')).toMatchObject({ tone: 'warn', short: 'Needs review' });
  expect(summary('readOnly').short).toBe('Read-only');
});

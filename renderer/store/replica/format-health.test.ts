import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Mode } from '#shared/contract/health.ts';
import type { Health } from '#shared/contract/health.ts';
import { aHealth, aMember } from '../../test/support/records.ts';
import { formatHealth, getMemberAddress, formatHealthDetail } from './format-health.ts';
import { createTranslator, ENGLISH, type Translator } from '#shared/i18n/translator.ts';

const messageOf = (fields: Partial<Health>) => formatHealth(ENGLISH, aHealth(fields), 'connected').message;
const waitingFor = (count: number, ...names: string[]) =>
  messageOf({ mode: 'readOnly', waitingFor: { count, names } });

describe('formatHealth', () => {
  it('says how many workstations may fail in a healthy shop', () => {
    expect(messageOf({ mayFail: 1 })).toBe('The shop keeps running if any one computer goes offline.');
    expect(messageOf({ mayFail: 2 })).toBe('The shop keeps running if any two computers go offline.');
    expect(messageOf({ mayFail: 9 })).toBe('The shop keeps running if any 9 computers go offline.');
  });

  it('names the required and missing workstations in a degraded shop', () => {
    const members = [
      aMember({ self: true }),
      aMember({ id: '2', name: 'Workshop' }),
      aMember({ id: '3', name: 'Laser-PC', reachable: false }),
      aMember({ id: '4', name: 'Guest', reachable: false, voter: false }),
    ];
    expect(messageOf({ mode: 'degraded', members })).toBe(
      'To save changes, Office and Workshop must stay on until Laser-PC can be reached again.',
    );
    expect(messageOf({ mode: 'degraded', members: members.slice(0, 2) })).toBe(
      'To save changes, Office and Workshop must each stay on.',
    );
  });

  it('starts with Read-only and names the workstations needed for a quorum', () => {
    expect(waitingFor(1, 'Workshop')).toBe('Read-only: waiting for Workshop.');
    expect(waitingFor(1, 'Workshop', 'Laser-PC')).toBe('Read-only: waiting for Workshop or Laser-PC.');
    expect(waitingFor(2, 'A', 'B')).toBe('Read-only: waiting for A and B.');
    expect(waitingFor(2, 'A', 'B', 'C')).toBe('Read-only: waiting for two of A, B and C.');
    expect(waitingFor(1, 'A', 'B', 'C')).toBe('Read-only: waiting for A, B or C.');
    expect(messageOf({ mode: 'readOnly' })).toMatch(/^Read-only: .*reconnecting/);
  });

  it('reports divergence and the workstation that could resolve it', () => {
    const members = [
      aMember({ self: true }),
      aMember({ id: '2' }),
      aMember({ id: '3', name: 'Laser-PC', reachable: false }),
    ];
    const split = { mode: 'readOnly', conflict: true } as const;
    expect(messageOf({ ...split, members })).toBe(
      'Read-only: the computers have conflicting data. Turn on Laser-PC to resolve the conflict.',
    );
    expect(messageOf({ ...split, members: members.slice(0, 2) })).toBe(
      'Read-only: the computers have conflicting data. PrintRaft cannot determine which is correct.',
    );
  });

  it('reports a connection problem regardless of the last health', () => {
    for (const mode of Mode.options) {
      expect(formatHealth(ENGLISH, aHealth({ mode }), 'lost').message).toMatch(
        /^Read-only: .*is not responding/,
      );
      expect(formatHealth(ENGLISH, aHealth({ mode }), 'outdated').message).toMatch(
        /^Read-only: .*different versions/,
      );
    }
  });

  it('shows Connecting until the first health report', () => {
    expect(formatHealth(ENGLISH, null, 'connected').short).toBe('Connecting');
    expect(formatHealth(ENGLISH, null, 'connecting')).toMatchObject({ tone: 'idle', urgent: false });
  });
});

describe('health messages', () => {
  const member = fc.record({
    id: fc.uuid(),
    name: fc.constantFrom('Office', 'Workshop', 'Laser-PC', 'Store'),
    self: fc.boolean(),
    voter: fc.boolean(),
    leader: fc.boolean(),
    reachable: fc.boolean(),
    lag: fc.option(fc.nat()),
  });
  const anyHealth = fc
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

  it('are full sentences without Raft jargon', async () => {
    await fc.assert(
      fc.property(anyHealth, connection, (health, state) => {
        const { short, message } = formatHealth(ENGLISH, health, state);
        expect(message).toMatch(/^[A-Z][^]*\.$/);
        expect(`${short} ${message}`).not.toMatch(
          /undefined|null|NaN|\b(raft|node|leader|follower|quorum|term|vote|log|commit|replica|majority)\b/i,
        );
      }),
    );
  });

  it('do not repeat the label in the detail text', () => {
    const detail = (translator: Translator, fields: Partial<Health>) =>
      formatHealthDetail(formatHealth(translator, aHealth(fields), 'connected'));
    const waiting: Partial<Health> = {
      mode: 'readOnly',
      waitingFor: { count: 1, names: ['CNC-PC'] },
    };
    expect(detail(ENGLISH, waiting)).toBe('Waiting for CNC-PC.');
    expect(detail(createTranslator({ language: 'de', locale: 'de' }), waiting)).toBe('Wartet auf CNC-PC.');
    expect(detail(ENGLISH, { mode: 'starting' })).toBe('Looking for the other computers.');
    expect(detail(ENGLISH, { mayFail: 1 })).toBe('The shop keeps running if any one computer goes offline.');
  });

  it('say Read-only exactly when no changes can be made', async () => {
    await fc.assert(
      fc.property(anyHealth, connection, (health, state) => {
        const { message, urgent } = formatHealth(ENGLISH, health, state);
        const isReadOnly =
          state === 'lost' || state === 'outdated' || (state === 'connected' && health.mode === 'readOnly');
        expect(message.startsWith('Read-only')).toBe(isReadOnly);
        if (isReadOnly) expect(urgent).toBe(true);
      }),
    );
  });
});

describe('getMemberAddress', () => {
  const http = { host: '127.0.0.1', port: 5100 };

  it.each([
    [
      'shows the LAN address of a peer',
      false,
      { host: '10.0.0.7', port: 7100 },
      { text: '10.0.0.7:7100', href: null },
    ],
    [
      'shows its own LAN address',
      true,
      { host: '10.0.0.7', port: 7100 },
      { text: '10.0.0.7:7100', href: null },
    ],
    [
      'links to the web UI of a local peer',
      false,
      { host: '127.0.0.1', port: 7101 },
      { text: '127.0.0.1:5100', href: 'http://127.0.0.1:5100/' },
    ],
    [
      'does not link to itself',
      true,
      { host: '127.0.0.1', port: 7101 },
      { text: '127.0.0.1:5100', href: null },
    ],
  ])('%s', (_, self, peerAddress, expected) =>
    expect(getMemberAddress({ self, http, peerAddress })).toEqual(expected),
  );

  it('returns null if no address is known', () =>
    expect(getMemberAddress({ self: false, http: null, peerAddress: null })).toBeNull());
});

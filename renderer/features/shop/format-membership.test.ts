import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { aMember } from '../../test/support/records.ts';
import {
  formatMembershipChanges,
  selectedOrFirst,
  formatInvitation,
  formatTimeLeft,
  formatMemberStatus,
} from './format-membership.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });

it.each([
  [-5, 'less than a minute'],
  [59_000, 'less than a minute'],
  [60_000, '1 minute'],
  [2 * HOUR_MS - 1, '119 minutes'],
  [2 * HOUR_MS, '2 hours'],
  [48 * HOUR_MS, '2 days'],
  [183 * 24 * HOUR_MS, '183 days'],
])('formats %i ms as %s', (ms, expected) => expect(formatTimeLeft(ENGLISH, ms)).toBe(expected));

it('shows the remaining uses and lifetime of an invitation', () => {
  const open = { leftMs: 5 * HOUR_MS };
  expect(formatInvitation(ENGLISH, { ...open, usesLeft: 1 })).toBe('1 use left, expires in 5 hours');
  expect(formatInvitation(ENGLISH, { ...open, usesLeft: null })).toBe('Unlimited uses, expires in 5 hours');
  expect(formatInvitation(GERMAN, { ...open, usesLeft: 2 })).toBe('Noch 2 Computer, noch 5 Stunden');
});

describe('formatMemberStatus', () => {
  it.each([
    ['a leaving member', { leaving: true }, 'Leaving the shop'],
    ['an unreachable member', { reachable: false, lag: 5 }, 'Offline'],
    ['a member with no status yet', { lag: null }, 'Online, waiting for status'],
    ['an up-to-date member', { lag: 0 }, 'Online, up to date'],
    ['a member one change behind', { lag: 1 }, 'Online, 1 change behind'],
    ['a member many changes behind', { lag: 1_234 }, 'Online, 1234 changes behind'],
    ['a stalled disk regardless of lag', { lag: 0, diskStalled: true }, 'Disk not responding'],
    ['itself when up to date', { self: true, lag: null }, 'Up to date'],
    ['itself when behind', { self: true, lag: 12 }, '12 changes behind'],
  ])('describes %s', (_, fields, expected) => {
    expect(formatMemberStatus(ENGLISH, aMember({ reachable: true, ...fields }), false)).toBe(expected);
  });

  it('omits the lag if there is no quorum', () => {
    expect(formatMemberStatus(ENGLISH, aMember({ lag: 3 }), true)).toBe('Online');
    expect(formatMemberStatus(ENGLISH, aMember({ self: true }), true)).toBe('Online, waiting for the others');
    expect(formatMemberStatus(ENGLISH, aMember({ reachable: false }), true)).toBe('Offline');
  });
});

describe('formatMembershipChanges', () => {
  const office = aMember({ id: '1', name: 'Office' });
  const laser = aMember({ id: '2', name: 'Laser' });
  const snapshot = (...members: readonly ReturnType<typeof aMember>[]) => ({ members, requests: [] });

  it('announces nothing if only the lag changed', () => {
    expect(
      formatMembershipChanges(ENGLISH, snapshot(office, laser), snapshot({ ...office, lag: 7 }, laser)),
    ).toEqual([]);
  });

  it('announces a join request once', () => {
    const withRequest = { members: [office], requests: [{ id: 'r', name: 'Pi' }] };
    expect(formatMembershipChanges(ENGLISH, snapshot(office), withRequest)).toEqual([
      'Pi wants to join the shop.',
    ]);
    expect(formatMembershipChanges(ENGLISH, withRequest, withRequest)).toEqual([]);
  });

  it('announces members joining, leaving and going offline or online', () => {
    expect(formatMembershipChanges(ENGLISH, snapshot(office), snapshot(office, laser))).toEqual([
      'Laser has joined the shop.',
    ]);
    expect(formatMembershipChanges(ENGLISH, snapshot(office, laser), snapshot(office))).toEqual([
      'Laser is no longer in the shop.',
    ]);
    const lost = { ...laser, reachable: false };
    expect(formatMembershipChanges(ENGLISH, snapshot(laser), snapshot(lost))).toEqual(['Laser is offline.']);
    expect(formatMembershipChanges(GERMAN, snapshot(lost), snapshot(laser))).toEqual(['Laser ist online.']);
    expect(formatMembershipChanges(ENGLISH, snapshot(laser), snapshot({ ...laser, leaving: true }))).toEqual([
      'Laser is leaving the shop.',
    ]);
  });
});

it('falls back to the first option if the selected one is gone', () => {
  const others = [{ id: 'a' }, { id: 'b' }];
  expect([
    selectedOrFirst(others, 'b'),
    selectedOrFirst(others, 'gone'),
    selectedOrFirst([], 'gone'),
  ]).toEqual(['b', 'a', '']);
});

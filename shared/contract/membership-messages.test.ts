import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../i18n/catalogue.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import type { Reason } from './membership-reasons.ts';
import {
  type MembershipDetail,
  type MembershipDetailCode,
  formatMembershipMessage,
  membershipMessage,
  toMembershipMessage,
} from './membership-messages.ts';
import { errorDetail } from './system-errors.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });
const NAMES = ['Office', 'CNC-PC', 'Laser'];
const id = { id: 'node-7' };
const name = { name: 'Büro (alt)' };
const shop = { shop: 'Nordseite' };

/** One example per code. Adding a code without one is a type error. */
const EXAMPLES: { readonly [C in MembershipDetailCode]: Extract<MembershipDetail, { code: C }> } = {
  noRequest: { code: 'noRequest', params: {} },
  majorityReachable: { code: 'majorityReachable', params: {} },
  otherVersion: { code: 'otherVersion', params: {} },
  stillLooking: { code: 'stillLooking', params: {} },
  recovering: { code: 'recovering', params: {} },
  noRecords: { code: 'noRecords', params: {} },
  notRecovered: { code: 'notRecovered', params: {} },
  needsMajority: { code: 'needsMajority', params: {} },
  inShop: { code: 'inShop', params: {} },
  cannotRemoveSelf: { code: 'cannotRemoveSelf', params: {} },
  noPeerOnline: { code: 'noPeerOnline', params: {} },
  notResponding: { code: 'notResponding', params: { name: 'Laser-PC', address: '192.168.1.7:7100' } },
  hasPreviousData: { code: 'hasPreviousData', params: {} },
  shopNotFound: { code: 'shopNotFound', params: {} },
  noShop: { code: 'noShop', params: {} },
  workstationOnly: { code: 'workstationOnly', params: {} },
  unavailable: { code: 'unavailable', params: {} },
  internal: { code: 'internal', params: {} },
  outcomeUnknown: { code: 'outcomeUnknown', params: {} },
  removedId: { code: 'removedId', params: id },
  idTaken: { code: 'idTaken', params: id },
  keyTaken: { code: 'keyTaken', params: name },
  notAMember: { code: 'notAMember', params: id },
  unknownWarning: { code: 'unknownWarning', params: {} },
  nameTaken: { code: 'nameTaken', params: name },
  renamedSince: { code: 'renamedSince', params: name },
  notUndoable: { code: 'notUndoable', params: {} },
  lastMember: { code: 'lastMember', params: {} },
  shopFull: { code: 'shopFull', params: { max: 100 } },
  tooManyInvitations: { code: 'tooManyInvitations', params: { max: 100 } },
  unknownInvitation: { code: 'unknownInvitation', params: {} },
  invitationExpired: { code: 'invitationExpired', params: {} },
  invitationUsedUp: { code: 'invitationUsedUp', params: {} },
  staleAuthority: { code: 'staleAuthority', params: {} },
  invitationIncomplete: { code: 'invitationIncomplete', params: {} },
  invitationMistyped: { code: 'invitationMistyped', params: {} },
  invitationTooNew: { code: 'invitationTooNew', params: {} },
  notAnInvitation: { code: 'notAnInvitation', params: {} },
  contacting: { code: 'contacting', params: { addresses: '192.168.1.7:7100' } },
  shopNoLongerVisible: { code: 'shopNoLongerVisible', params: {} },
  joinRefused: { code: 'joinRefused', params: { refusal: { code: 'expired' } } },
  connectFailed: { code: 'connectFailed', params: { address: '192.168.1.7:7100', reason: 'timedOut' } },
  waitingForResponse: { code: 'waitingForResponse', params: shop },
  waitingToJoin: {
    code: 'waitingToJoin',
    params: { ...shop, reason: { code: 'invitationIncomplete', params: {} } },
  },
  error: { code: 'error', params: { error: errorDetail('notAKeyFile', { path: 'shop.key' }) } },
  ended: { code: 'ended', params: { reason: 'copy' } },
  voterChange: { code: 'voterChange', params: { reason: { kind: 'removed', who: ['CNC-PC'] } } },
};

const REASONS: { readonly [K in Reason['kind']]: Extract<Reason, { kind: K }> } = {
  swapped: { kind: 'swapped', in: 'Laser', out: 'Office', absence: { kind: 'silent', forMs: 260_000_000 } },
  promoted: { kind: 'promoted', who: ['CNC-PC', 'Laser'], all: NAMES },
  reduced: { kind: 'reduced', out: ['CNC-PC', 'Laser'], all: ['Office'] },
  alwaysOn: { kind: 'alwaysOn', who: 'Office', all: ['Office'] },
  betterConnected: { kind: 'betterConnected', who: 'Office', all: NAMES },
  admitted: { kind: 'admitted', who: ['Laser'] },
  removed: { kind: 'removed', who: ['Laser'] },
  soleVoter: { kind: 'soleVoter', who: 'Office' },
  noReplacement: { kind: 'noReplacement', who: 'Office', absence: { kind: 'leaving' } },
  readOnly: { kind: 'readOnly', who: 'Office', needed: 2, of: NAMES },
  removalPending: { kind: 'removalPending', who: ['Laser'], needed: 1, of: ['Office'] },
};
const JOINING = Object.keys(
  CATALOGUE.en.membership.joining,
) as (keyof typeof CATALOGUE.en.membership.joining)[];

const ALL: readonly MembershipDetail[] = [
  ...Object.values(EXAMPLES),
  ...Object.values(REASONS).map((reason) => ({ code: 'voterChange', params: { reason } }) as const),
  ...JOINING.flatMap((code) =>
    [30_000, 3_600_000].map(
      (waitMs) => ({ code: 'joinRefused', params: { refusal: { code, waitMs } } }) as const,
    ),
  ),
  { code: 'waitingForResponse', params: { shop: null } },
];

describe('formatMembershipMessage', () => {
  it.each(ALL)('renders completely in English and German: $code $params', (reason) => {
    const message = toMembershipMessage(reason);
    const german = formatMembershipMessage(GERMAN, message);
    expect(formatMembershipMessage(ENGLISH, message)).toBe(message.message);
    expect(german).not.toBe(message.message);
    for (const text of [message.message, german])
      expect(text).not.toMatch(/\{\{|membership\.|undefined|null/);
    expect(german).not.toMatch(/\b(the|of|is|and|until|workstation)\b/);
  });

  it('interpolates parameters', () => {
    expect(formatMembershipMessage(GERMAN, membershipMessage('nameTaken', name))).toBe(
      'Ein anderer Computer heißt schon „Büro (alt)“.',
    );
    expect(
      formatMembershipMessage(GERMAN, membershipMessage('voterChange', { reason: REASONS.promoted })),
    ).toBe(
      'Office, CNC-PC und Laser bestätigen Änderungen: CNC-PC und Laser sind auf dem neuesten Stand und stabil',
    );
    expect(
      formatMembershipMessage(
        GERMAN,
        membershipMessage('waitingToJoin', { shop: null, reason: EXAMPLES.invitationIncomplete }),
      ),
    ).toBe(
      'Warten auf den Beitritt zu der Werkstatt. Das Ende oder ein Teil der Einladung fehlt: ganz kopieren.',
    );
  });

  it('gives the same message after a JSON round trip', () => {
    for (const reason of ALL) {
      const message = toMembershipMessage(JSON.parse(JSON.stringify(reason)) as MembershipDetail);
      expect(message).toEqual(toMembershipMessage(reason));
    }
  });

  it('falls back to the sentence if the code is missing or unknown', () => {
    expect(formatMembershipMessage(GERMAN, { message: 'Something else.' })).toBe('Something else.');
    const reason = JSON.parse('{"code":"else","params":{}}') as MembershipDetail;
    expect(formatMembershipMessage(GERMAN, { message: 'Something else.', reason })).toBe('Something else.');
  });

  it.each([
    [
      'an unknown nested code',
      '{"code":"waitingToJoin","params":{"shop":"S","reason":{"code":"else","params":{}}}}',
    ],
    [
      'a nested code without parameters',
      '{"code":"waitingToJoin","params":{"shop":"S","reason":{"code":"nameTaken"}}}',
    ],
    ['an unknown system error', '{"code":"error","params":{"error":{"code":"hums","params":{}}}}'],
    [
      'an unknown nested system error',
      '{"code":"waitingToJoin","params":{"shop":null,"reason":{"code":"error","params":{"error":{"code":"hums","params":{}}}}}}',
    ],
    ['an unknown reason kind', '{"code":"voterChange","params":{"reason":{"kind":"else","who":["A"]}}}'],
    [
      'an unknown absence kind',
      '{"code":"voterChange","params":{"reason":{"kind":"noReplacement","who":"A","absence":{"kind":"else"}}}}',
    ],
    [
      'a reason without its names',
      '{"code":"voterChange","params":{"reason":{"kind":"promoted","who":["A"]}}}',
    ],
    ['an unknown refusal', '{"code":"joinRefused","params":{"refusal":{"code":"else"}}}'],
    [
      'an unknown connection failure',
      '{"code":"connectFailed","params":{"address":"a:1","reason":"asleep"}}',
    ],
    ['an unknown cause of ended membership', '{"code":"ended","params":{"reason":"else"}}'],
    ['a known code with a missing parameter', '{"code":"nameTaken","params":{}}'],
    ['a known code without any parameters', '{"code":"nameTaken"}'],
    ['a composite code without any parameters', '{"code":"waitingForResponse"}'],
    ['a code that names a catalogue group', '{"code":"joining","params":{}}'],
  ])('falls back to the sentence given %s', (_, sent) => {
    const reason = JSON.parse(sent) as MembershipDetail;
    expect(formatMembershipMessage(GERMAN, { message: 'Something else.', reason })).toBe('Something else.');
  });
});

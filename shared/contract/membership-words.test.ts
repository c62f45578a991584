import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../words/catalogue.ts';
import { createWords, ENGLISH } from '../words/words.ts';
import type { Reason } from './membership-reasons.ts';
import {
  type MembershipWhy,
  type MembershipWhyCode,
  membershipWords,
  memberSaid,
  saidOf,
} from './membership-words.ts';
import { trouble } from './troubles.ts';

const GERMAN = createWords({ language: 'de', locale: 'de' });
const NAMES = ['Office', 'CNC-PC', 'Laser'];
const id = { id: 'node-7' };
const name = { name: 'Büro (alt)' };
const shop = { shop: 'Nordseite' };

/** One of each, so that a new code cannot be forgotten. */
const EXAMPLES: { readonly [C in MembershipWhyCode]: Extract<MembershipWhy, { code: C }> } = {
  noRequest: { code: 'noRequest', params: {} },
  inShop: { code: 'inShop', params: {} },
  itself: { code: 'itself', params: {} },
  nobodyOn: { code: 'nobodyOn', params: {} },
  notThere: { code: 'notThere', params: { name: 'Laser-PC', address: '192.168.1.7:7100' } },
  former: { code: 'former', params: {} },
  notSeen: { code: 'notSeen', params: {} },
  noShop: { code: 'noShop', params: {} },
  fromDevice: { code: 'fromDevice', params: {} },
  notDone: { code: 'notDone', params: {} },
  internal: { code: 'internal', params: {} },
  perhapsDone: { code: 'perhapsDone', params: {} },
  removedId: { code: 'removedId', params: id },
  idTaken: { code: 'idTaken', params: id },
  keyTaken: { code: 'keyTaken', params: name },
  notAMember: { code: 'notAMember', params: id },
  copy: { code: 'copy', params: name },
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
  cut: { code: 'cut', params: {} },
  mistyped: { code: 'mistyped', params: {} },
  newer: { code: 'newer', params: {} },
  notAnInvitation: { code: 'notAnInvitation', params: {} },
  asking: { code: 'asking', params: { addresses: '192.168.1.7:7100' } },
  outOfSight: { code: 'outOfSight', params: {} },
  notLetIn: { code: 'notLetIn', params: { refusal: { code: 'expired' } } },
  nobody: { code: 'nobody', params: { address: '192.168.1.7:7100', why: 'late' } },
  answers: { code: 'answers', params: shop },
  gettingIn: { code: 'gettingIn', params: { ...shop, why: { code: 'cut', params: {} } } },
  trouble: { code: 'trouble', params: { trouble: trouble('notAKeyFile', { path: 'shop.key' }) } },
  ended: { code: 'ended', params: { why: 'copy' } },
  reason: { code: 'reason', params: { reason: { kind: 'dismissed', who: ['CNC-PC'] } } },
};

const REASONS: { readonly [K in Reason['kind']]: Extract<Reason, { kind: K }> } = {
  swapped: { kind: 'swapped', in: 'Laser', out: 'Office', why: { kind: 'silent', forMs: 260_000_000 } },
  promoted: { kind: 'promoted', who: ['CNC-PC', 'Laser'], all: NAMES },
  lowered: { kind: 'lowered', out: ['CNC-PC', 'Laser'], all: ['Office'] },
  admitted: { kind: 'admitted', who: ['Laser'] },
  dismissed: { kind: 'dismissed', who: ['Laser'] },
  alone: { kind: 'alone', who: 'Office' },
  noSubstitute: { kind: 'noSubstitute', who: 'Office', why: { kind: 'leaving' } },
  readingOnly: { kind: 'readingOnly', who: 'Office', needed: 2, of: NAMES },
  removalWaits: { kind: 'removalWaits', who: ['Laser'], needed: 1, of: ['Office'] },
  upgrade: { kind: 'upgrade', who: ['Laser'] },
};
const JOINING = Object.keys(
  CATALOGUE.en.membership.joining,
) as (keyof typeof CATALOGUE.en.membership.joining)[];

const ALL: readonly MembershipWhy[] = [
  ...Object.values(EXAMPLES),
  ...Object.values(REASONS).map((reason) => ({ code: 'reason', params: { reason } }) as const),
  ...JOINING.flatMap((code) =>
    [30_000, 3_600_000].map(
      (waitMs) => ({ code: 'notLetIn', params: { refusal: { code, waitMs } } }) as const,
    ),
  ),
  { code: 'answers', params: { shop: null } },
];

describe('what a workstation says of who belongs to the shop', () => {
  it.each(ALL)('is whole in both languages, and German in German: $code $params', (why) => {
    const said = saidOf(why);
    const german = membershipWords(GERMAN, said);
    expect(membershipWords(ENGLISH, said)).toBe(said.sentence);
    expect(german).not.toBe(said.sentence);
    for (const text of [said.sentence, german]) expect(text).not.toMatch(/\{\{|membership\.|undefined|null/);
    expect(german).not.toMatch(/\b(the|of|is|and|until|workstation)\b/);
  });

  it('keeps what it is about', () => {
    expect(membershipWords(GERMAN, memberSaid('nameTaken', name))).toBe(
      'Ein anderer Arbeitsplatz heißt schon „Büro (alt)“.',
    );
    expect(membershipWords(GERMAN, memberSaid('reason', { reason: REASONS.promoted }))).toBe(
      'Office, CNC-PC und Laser bestätigen Änderungen: CNC-PC und Laser sind auf dem neuesten Stand und stabil',
    );
    expect(membershipWords(GERMAN, memberSaid('gettingIn', { shop: null, why: EXAMPLES.cut }))).toBe(
      'Warten auf den Beitritt zu der Werkstatt. Das Ende oder ein Teil der Einladung fehlt: ganz kopieren.',
    );
  });

  it('travels as text and is said the same behind that', () => {
    for (const why of ALL) {
      const said = saidOf(JSON.parse(JSON.stringify(why)) as MembershipWhy);
      expect(said).toEqual(saidOf(why));
    }
  });

  it('of another version, with a sentence alone or a code that is not known here, is shown as it came', () => {
    expect(membershipWords(GERMAN, { sentence: 'Something else.' })).toBe('Something else.');
    const why = JSON.parse('{"code":"else","params":{}}') as MembershipWhy;
    expect(membershipWords(GERMAN, { sentence: 'Something else.', why })).toBe('Something else.');
  });

  it.each([
    [
      'inside it a code that is not known here',
      '{"code":"gettingIn","params":{"shop":"S","why":{"code":"else","params":{}}}}',
    ],
    [
      'inside it a known code without parameters',
      '{"code":"gettingIn","params":{"shop":"S","why":{"code":"nameTaken"}}}',
    ],
    [
      'a trouble that is not known here',
      '{"code":"trouble","params":{"trouble":{"code":"hums","params":{}}}}',
    ],
    [
      'a trouble inside that, likewise',
      '{"code":"gettingIn","params":{"shop":null,"why":{"code":"trouble","params":{"trouble":{"code":"hums","params":{}}}}}}',
    ],
    ['a reason of another kind', '{"code":"reason","params":{"reason":{"kind":"else","who":["A"]}}}'],
    [
      'a reason whose own why is of another kind',
      '{"code":"reason","params":{"reason":{"kind":"noSubstitute","who":"A","why":{"kind":"else"}}}}',
    ],
    ['a reason without its names', '{"code":"reason","params":{"reason":{"kind":"promoted","who":["A"]}}}'],
    ['a refusal that is not known here', '{"code":"notLetIn","params":{"refusal":{"code":"else"}}}'],
    [
      'another way for an address to let nobody in',
      '{"code":"nobody","params":{"address":"a:1","why":"asleep"}}',
    ],
    ['another end', '{"code":"ended","params":{"why":"else"}}'],
    ['a known code without what belongs in its text', '{"code":"nameTaken","params":{}}'],
    ['a known code without any parameters', '{"code":"nameTaken"}'],
    ['a known code that is made from others, without any parameters', '{"code":"answers"}'],
    ['something that has no text of its own', '{"code":"joining","params":{}}'],
  ])('of another version, with %s, is shown as it came', (_, sent) => {
    const why = JSON.parse(sent) as MembershipWhy;
    expect(membershipWords(GERMAN, { sentence: 'Something else.', why })).toBe('Something else.');
  });
});

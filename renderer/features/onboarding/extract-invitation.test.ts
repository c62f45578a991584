import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatInvitation, parseInvitation } from '#electron/cluster/membership/joining/invitation.ts';
import { extractInvitation } from './extract-invitation.ts';

const INVITATION = formatInvitation({
  authority: Buffer.alloc(16, 0xa5).toString('base64url'),
  secret: new Uint8Array(16).fill(0x3c),
  addresses: [{ host: '192.168.1.7', port: 7100 }],
  shop: 'Northside Prints',
});

/** Whether the extracted text parses as the original invitation. */
const isExtracted = (text: string) => {
  const found = extractInvitation(text);
  const parsed = found === null ? null : parseInvitation(found);
  return parsed !== null && parsed.ok && parsed.invitation.shop === 'Northside Prints';
};
const lines = (length: number, prefix = '') =>
  (INVITATION.match(new RegExp(`.{1,${length}}`, 'g')) ?? []).map((line) => prefix + line).join('\r\n');

describe('extracts an invitation', () => {
  it.each([
    ['alone', INVITATION],
    ['with surrounding whitespace', `\n\t ${INVITATION} \u00a0\n`],
    ['in lower case', INVITATION.toLowerCase()],
    ['without its dashes', INVITATION.replaceAll('-', '')],
    ['with spaces for dashes', INVITATION.replaceAll('-', ' ')],
    ['with en dashes', INVITATION.replaceAll('-', '\u2013')],
    ['in quotes', `"${INVITATION}"`],
    ['in German quotes', `„${INVITATION}“`],
    ['in angle brackets', `<${INVITATION}>`],
    ['broken into lines', lines(72)],
    ['broken into short lines', lines(17)],
    ['quoted in a reply', `On Monday Ben wrote:\n${lines(60, '> ')}\n> See you`],
    ['in a sentence', `Please print this out: ${INVITATION}. See you tomorrow, Ann`],
    ['followed by words', `${INVITATION} See you tomorrow`],
    ['after words with a similar prefix', `Private print problem? pro 1: ${INVITATION}`],
    ['in a mail as quoted-printable', lines(70).replaceAll('\r\n', '=\r\n')],
    ['in HTML', `<p class="x">Join: <b>${INVITATION.slice(0, 20)}</b><wbr>${INVITATION.slice(20)}</p>`],
    ['in an HTML link', `<a href="printraft://join/${INVITATION}">Join our shop</a>`],
    ['as a URL', `printraft://join/${INVITATION}`],
    ['as a URL with a trailing slash', `PRINTRAFT://join/${INVITATION}/`],
    ['as a short URL', `printraft:${INVITATION}`],
    ['as an encoded URL', encodeURIComponent(`printraft://join/${INVITATION}`)],
    ['among invisible characters', `\u202b\u200f${INVITATION.split('').join('\u200b')}\u202c`],
    [
      'in a text of 10,000 characters',
      `${'lorem ipsum '.repeat(400)}${INVITATION}${' dolor sit'.repeat(500)}`,
    ],
  ])('%s', (_, text) => expect(isExtracted(text)).toBe(true));

  it('in canonical form', () => {
    for (const text of [
      INVITATION,
      INVITATION.replaceAll('-', ''),
      lines(17, '> '),
      `printraft://join/${INVITATION}`,
    ])
      expect(extractInvitation(text)).toBe(INVITATION);
  });

  it('from arbitrary surrounding text', async () => {
    const around = fc.string({ unit: 'grapheme' }).filter((text) => !/pr[0-9oil]/i.test(text));
    await fc.assert(
      fc.property(around, around, (before, after) => {
        // An adjacent letter would make it part of a word, and tags and escapes are stripped.
        fc.pre(!/[<>&%]/.test(before + after));
        expect(isExtracted(`${before} ${INVITATION} ${after}`)).toBe(true);
      }),
    );
  });
});

describe('passes a malformed invitation on for diagnosis', () => {
  it.each([
    ['truncated', INVITATION.slice(0, -7), 'invitationIncomplete'],
    ['prefix only', 'PR1-', 'invitationIncomplete'],
    [
      'one wrong character',
      INVITATION.replace(/.$/, (last) => (last === '0' ? '1' : '0')),
      'invitationMistyped',
    ],
    ['a character outside the alphabet', INVITATION.replace(/.$/, 'U'), 'invitationMistyped'],
    ['garbage', 'PR1-nonsense', 'invitationIncomplete'],
    ['a newer version', INVITATION.replace('PR1', 'PR2').slice(0, -3), 'invitationTooNew'],
  ])('%s', (_, text, fault) => {
    expect(parseInvitation(extractInvitation(text) ?? '')).toMatchObject({ ok: false, fault });
  });

  it('as one line within the length limit', () => {
    expect(extractInvitation(' PR1-AB\n CD ')).toBe('PR1-ABCD');
    expect(extractInvitation(`PR1-${'A'.repeat(10_000)}`)).toHaveLength(4_096);
  });
});

describe('finds no invitation', () => {
  it.each([
    ['in empty text', ''],
    ['in whitespace', ' \n\t'],
    ['in other words', 'Please print this private problem'],
    ['in a word that begins like one', 'print'],
    ['in HTML', '<script>alert(1)</script><b>PRINT</b>'],
    ['in Hebrew', 'שלום עולם, הצטרפו לבית הדפוס'],
    ['in an unrelated URL', 'https://example.com/#token=abc'],
    ['in an empty join link', 'printraft://join/'],
    ['in 10,000 characters of something else', 'x'.repeat(10_000)],
  ])('%s', (_, text) => expect(extractInvitation(text)).toBeNull());

  it('and stays bounded and exception-free on any input', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 500 }), (text) => {
        expect((extractInvitation(`PR1-${text}`) ?? '').length).toBeLessThanOrEqual(4_096);
        extractInvitation(text);
      }),
    );
  });
});

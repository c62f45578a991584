import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatInvitation, parseInvitation } from '../../electron/membership/joining/invitation.ts';
import { invitationFrom } from './invitation-from.ts';

const MADE = formatInvitation({
  authority: Buffer.alloc(16, 0xa5).toString('base64url'),
  secret: new Uint8Array(16).fill(0x3c),
  addresses: [{ host: '192.168.1.7', port: 7100 }],
  shop: 'Northside Prints',
});

/** Whether the extracted text parses as the original invitation. */
const isRead = (text: string) => {
  const found = invitationFrom(text);
  const parsed = found === null ? null : parseInvitation(found);
  return parsed !== null && parsed.ok && parsed.invitation.shop === 'Northside Prints';
};
const lines = (length: number, prefix = '') =>
  (MADE.match(new RegExp(`.{1,${length}}`, 'g')) ?? []).map((each) => prefix + each).join('\r\n');

describe("extracts an invitation", () => {
  it.each([
    ['alone', MADE],
    ['with surrounding whitespace', `\n\t ${MADE} \u00a0\n`],
    ['in lower case', MADE.toLowerCase()],
    ['without its dashes', MADE.replaceAll('-', '')],
    ['with spaces for dashes', MADE.replaceAll('-', ' ')],
    ['with en dashes', MADE.replaceAll('-', '\u2013')],
    ['in quotes', `"${MADE}"`],
    ['in German quotes', `„${MADE}“`],
    ['in angle brackets', `<${MADE}>`],
    ['broken into lines', lines(72)],
    ['broken into short lines', lines(17)],
    ['quoted in a reply', `On Monday Ben wrote:\n${lines(60, '> ')}\n> See you`],
    ['in a sentence', `Please print this out: ${MADE}. See you tomorrow, Ann`],
    ['followed by words', `${MADE} See you tomorrow`],
    ['after words with a similar prefix', `Private print problem? pro 1: ${MADE}`],
    ['in a mail as quoted-printable', lines(70).replaceAll('\r\n', '=\r\n')],
    ['in HTML', `<p class="x">Join: <b>${MADE.slice(0, 20)}</b><wbr>${MADE.slice(20)}</p>`],
    ['in an HTML link', `<a href="printraft://join/${MADE}">Join our shop</a>`],
    ['as a URL', `printraft://join/${MADE}`],
    ['as a URL with a trailing slash', `PRINTRAFT://join/${MADE}/`],
    ['as a short URL', `printraft:${MADE}`],
    ['as an encoded URL', encodeURIComponent(`printraft://join/${MADE}`)],
    ['among invisible characters', `\u202b\u200f${MADE.split('').join('\u200b')}\u202c`],
    ['in a text of 10,000 characters', `${'lorem ipsum '.repeat(400)}${MADE}${' dolor sit'.repeat(500)}`],
  ])('%s', (_, text) => expect(isRead(text)).toBe(true));

  it("in canonical form", () => {
    for (const text of [MADE, MADE.replaceAll('-', ''), lines(17, '> '), `printraft://join/${MADE}`])
      expect(invitationFrom(text)).toBe(MADE);
  });

  it("from arbitrary surrounding text", () => {
    const around = fc.string({ unit: 'grapheme' }).filter((text) => !/pr[0-9oil]/i.test(text));
    fc.assert(
      fc.property(around, around, (before, behind) => {
        // An adjacent letter would make it part of a word, and tags and escapes are stripped.
        fc.pre(!/[<>&%]/.test(before + behind));
        expect(isRead(`${before} ${MADE} ${behind}`)).toBe(true);
      }),
    );
  });
});

describe("passes a malformed invitation on for diagnosis", () => {
  it.each([
    ['truncated', MADE.slice(0, -7), 'cut'],
    ['prefix only', 'PR1-', 'cut'],
    ['one wrong character', MADE.replace(/.$/, (last) => (last === '0' ? '1' : '0')), 'mistyped'],
    ['a character outside the alphabet', MADE.replace(/.$/, 'U'), 'mistyped'],
    ['garbage', 'PR1-nonsense', 'cut'],
    ['a newer version', MADE.replace('PR1', 'PR2').slice(0, -3), 'newer'],
  ])('%s', (_, text, fault) => {
    expect(parseInvitation(invitationFrom(text) ?? '')).toMatchObject({ ok: false, fault });
  });

  it("as one line within the length limit", () => {
    expect(invitationFrom(' PR1-AB\n CD ')).toBe('PR1-ABCD');
    expect(invitationFrom(`PR1-${'A'.repeat(10_000)}`)).toHaveLength(4_096);
  });
});

describe("finds no invitation", () => {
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
  ])('%s', (_, text) => expect(invitationFrom(text)).toBeNull());

  it("and stays fast, bounded and exception-free on any input", () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 500 }), (text) => {
        expect((invitationFrom(`PR1-${text}`) ?? '').length).toBeLessThanOrEqual(4_096);
        invitationFrom(text);
      }),
    );
    const began = performance.now();
    invitationFrom('pr1-'.repeat(25_000));
    expect(performance.now() - began).toBeLessThan(1_000);
  });
});

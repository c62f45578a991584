import { generateKeyPairSync } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { redactSecrets, anonymise } from './scrub.ts';

const bytes = fc.uint8Array({ minLength: 18, maxLength: 64 }).map((all) => Buffer.from(all));
const crockford = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'.split(/(?:)/u);
const group = fc.array(fc.constantFrom(...crockford), { minLength: 5, maxLength: 5 });
/** Arbitrary tokens, keys and invitations. */
const secret = fc.oneof(
  bytes.map((buffer) => buffer.toString('base64url')),
  bytes.map((buffer) => buffer.toString('hex')),
  fc
    .array(group, { minLength: 6, maxLength: 40 })
    .map((groups) => `PR1-${groups.map((letters) => letters.join('')).join('-')}`),
);
const around = fc.constantFrom('', ' ', '"', ': ', '(', '=', '\n', 'printraft://join/', ', then ', '.');
/** All substrings long enough to help guess the secret. */
const piecesOf = (text: string) =>
  Array.from({ length: Math.max(0, text.length - 11) }, (_, at) => text.slice(at, at + 12));

it('redacts tokens, keys and invitations in any context', async () => {
  await fc.assert(
    fc.property(around, secret, around, (before, hidden, after) => {
      const redacted = redactSecrets(`Refused${before}${hidden}${after} at once.`);
      expect(piecesOf(hidden).filter((piece) => redacted.includes(piece))).toEqual([]);
      expect(redacted).toContain('at once.');
    }),
    { numRuns: fuzzRuns(500) },
  );
});

it('fully redacts a token that happens to contain an invitation prefix', () => {
  expect(redactSecrets('Refused q3Vx81mKd0Lw-Pr-Zt7_hB5nYc2GfA9s at once.')).toBe(
    'Refused [invitation] at once.',
  );
});

it('redacts complete and truncated private keys', () => {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
  expect(redactSecrets(`It was ${pem}so.`)).toBe('It was [key]\nso.');
  expect(redactSecrets(`It was ${pem.slice(0, 120)}`)).toBe('It was [key]');
  const oneLine = pem.split('\n').slice(1, -2).join('');
  for (const piece of oneLine.match(/.{40}/g) ?? [])
    expect(redactSecrets(`x ${oneLine}`)).not.toContain(piece);
});

it.each([
  'The page’s process ended (crashed).',
  'PrintRaft is open already; its window is shown.',
  'ENOSPC: no space left on device, write /opt/PrintRaft/resources/app.asar/dist/node/main.cjs',
  'Listening at 22:25:24, at 2026-11-28T22:25:24.123Z.',
])('leaves ordinary text unchanged: %s', (text) => expect(anonymise(text, '/home/ada')).toBe(text));

it.each([
  ['Links are at 192.168.1.7:7100.', 'Links are at [address].'],
  ['fe80::1%eth0 does not answer', '[address] does not answer'],
  ['no route to 2001:db8:0:1:2:3:4:5', 'no route to [address]'],
  ['[::1]:7100 is taken', '[address] is taken'],
  ['office-pc.local is gone', '[address] is gone'],
  ['/home/ada/.local/share/PrintRaft is full', '~/.local/share/PrintRaft is full'],
])('redacts addresses and home directories: %s', (text, expected) => {
  expect(anonymise(text, '/home/ada')).toBe(expected);
});

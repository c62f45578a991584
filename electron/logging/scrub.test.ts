import { generateKeyPairSync } from 'node:crypto';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../shared/testing/depth.ts';
import { withoutSecrets, withoutTraces } from './scrub.ts';

const bytes = fc.uint8Array({ minLength: 18, maxLength: 64 }).map((all) => Buffer.from(all));
const crockford = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'.split(/(?:)/u);
const group = fc.array(fc.constantFrom(...crockford), { minLength: 5, maxLength: 5 });
/** What must never get out, with the pieces of it that would tell something. */
const secret = fc.oneof(
  bytes.map((each) => each.toString('base64url')),
  bytes.map((each) => each.toString('hex')),
  fc
    .array(group, { minLength: 6, maxLength: 40 })
    .map((groups) => `PR1-${groups.map((letters) => letters.join('')).join('-')}`),
);
const around = fc.constantFrom('', ' ', '"', ': ', '(', '=', '\n', 'printraft://join/', ', then ', '.');
/** Of as many letters in a row as would help anybody to guess the rest. */
const piecesOf = (text: string) =>
  Array.from({ length: Math.max(0, text.length - 11) }, (_, at) => text.slice(at, at + 12));

it('no token, key or invitation is left, whatever stands around it', () => {
  fc.assert(
    fc.property(around, secret, around, (before, hidden, after) => {
      const said = withoutSecrets(`Refused${before}${hidden}${after} at once.`);
      expect(piecesOf(hidden).filter((piece) => said.includes(piece))).toEqual([]);
      expect(said).toContain('at once.');
    }),
    { numRuns: fuzzRuns(500) },
  );
});

it('nor of a token that has the beginning of an invitation in it by chance', () => {
  expect(withoutSecrets('Refused q3Vx81mKd0Lw-Pr-Zt7_hB5nYc2GfA9s at once.')).toBe(
    'Refused [invitation] at once.',
  );
});

it('no private key is left, whole or cut', () => {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  expect(withoutSecrets(`It was ${pem}so.`)).toBe('It was [key]\nso.');
  expect(withoutSecrets(`It was ${pem.slice(0, 120)}`)).toBe('It was [key]');
  const oneLine = pem.split('\n').slice(1, -2).join('');
  for (const piece of oneLine.match(/.{40}/g) ?? [])
    expect(withoutSecrets(`x ${oneLine}`)).not.toContain(piece);
});

it.each([
  'The page’s process ended (crashed).',
  'PrintRaft is open already; its window is shown.',
  'ENOSPC: no space left on device, write /opt/PrintRaft/resources/app.asar/dist/node/main.cjs',
  'Listening at 22:25:24, at 2026-11-28T22:25:24.123Z.',
])('what is no secret stays: %s', (sentence) => expect(withoutTraces(sentence, '/home/ada')).toBe(sentence));

it.each([
  ['Links are at 192.168.1.7:7100.', 'Links are at [address].'],
  ['fe80::1%eth0 does not answer', '[address] does not answer'],
  ['no route to 2001:db8:0:1:2:3:4:5', 'no route to [address]'],
  ['[::1]:7100 is taken', '[address] is taken'],
  ['office-pc.local is gone', '[address] is gone'],
  ['/home/ada/.local/share/PrintRaft is full', '~/.local/share/PrintRaft is full'],
])('of addresses and homes nothing is told: %s', (sentence, expected) => {
  expect(withoutTraces(sentence, '/home/ada')).toBe(expected);
});

/** Random changes to a file's bytes, numbers and lines. */
import * as fc from 'fast-check';

const NUMBERS = [
  '',
  '.',
  '0',
  '-0',
  '-1',
  '0.0000001',
  '0.5',
  '31',
  '32',
  '255',
  '9999999',
  '1e308',
  '9'.repeat(400),
];
const WORDS = ['\0', '\xff', '\0\0\0\0', '\xff\xff', '\xff\xff\xff\x7f', '\xff'.repeat(8)];
const TOKENS = [
  ...' \t\r\n;,=:"\'<>[]{}&|'.split(''),
  '\xef\xbb\xbf',
  '\xe2\x80\xa8',
  '&#xD800;',
  '__proto__',
  'null',
  '<a>',
  '<!--',
  '<![CDATA[',
  ...[
    'T1',
    'G91',
    'G92',
    'M82',
    'M200 D1.75',
    'M221 S50',
    'M486 S1',
    'M73 P50 L3',
    'M6211 T1 L9',
    ';VG1 E1',
  ].map((line) => `\n${line}\n`),
];
/** Just under the limit for XML, and enough for quadratic time to show. */
const FLOOD_BYTES = 250_000;

const place = fc.noBias(fc.nat());
const length = fc.integer({ min: 1, max: 60 });
const noise = fc.uint8Array({ minLength: 1, maxLength: 4 }).map((bytes) => String.fromCharCode(...bytes));
const mutation = fc.oneof(
  { weight: 8, arbitrary: fc.record({ place, overwrite: fc.oneof(noise, fc.constantFrom(...WORDS)) }) },
  { weight: 6, arbitrary: fc.record({ place, number: fc.constantFrom(...NUMBERS) }) },
  { weight: 4, arbitrary: fc.record({ place, insert: fc.constantFrom(...TOKENS) }) },
  { weight: 3, arbitrary: fc.record({ place, remove: fc.oneof(length, length, fc.constant(Infinity)) }) },
  { weight: 3, arbitrary: fc.record({ place, copyLine: place }) },
  { weight: 1, arbitrary: fc.record({ place, flood: fc.oneof(length, fc.constantFrom(...TOKENS)) }) },
);
type Mutation = typeof mutation extends fc.Arbitrary<infer T> ? T : never;

export const mutations = fc.array(mutation, { minLength: 1, maxLength: 4 });

function applyOne(text: string, change: Mutation): string {
  const at = change.place % (text.length + 1);
  const before = text.slice(0, at);
  const after = text.slice(at);
  if ('overwrite' in change) return before + change.overwrite + after.slice(change.overwrite.length);
  if ('number' in change) return before + after.replace(/[\d.]+/, change.number);
  if ('insert' in change) return before + change.insert + after;
  if ('remove' in change) return before + after.slice(change.remove);
  if ('copyLine' in change) {
    const lines = text.split('\n');
    return before + after.replace('\n', () => `\n${lines[change.copyLine % lines.length]}\n`);
  }
  const unit = typeof change.flood === 'string' ? change.flood : after.slice(0, change.flood) || ' ';
  return before + unit.repeat(FLOOD_BYTES / unit.length) + after;
}

export const mutate = (bytes: Buffer, changes: readonly Mutation[]): Buffer =>
  Buffer.from(changes.reduce(applyOne, bytes.toString('latin1')), 'latin1');

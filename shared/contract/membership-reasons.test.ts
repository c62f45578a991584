import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../i18n/translator.ts';
import { type Reason, formatReason } from './membership-reasons.ts';

const S = 1_000;
const cases: readonly (readonly [string, Reason])[] = [
  [
    'Laser-PC confirms changes instead of Office-2: offline for 3 min',
    { kind: 'swapped', in: 'Laser-PC', out: 'Office-2', absence: { kind: 'silent', forMs: 200 * S } },
  ],
  [
    'Laser-PC confirms changes instead of Office-2: shut down or asleep',
    { kind: 'swapped', in: 'Laser-PC', out: 'Office-2', absence: { kind: 'quitting' } },
  ],
  [
    'Without A: read-only until two of A, B, C are on',
    { kind: 'readOnly', who: 'A', needed: 2, of: ['A', 'B', 'C'] },
  ],
  ['Without A: read-only until A and B are on', { kind: 'readOnly', who: 'A', needed: 2, of: ['A', 'B'] }],
  [
    'CNC-PC will be removed as soon as two of A, B, C are on',
    { kind: 'removalPending', who: ['CNC-PC'], needed: 2, of: ['A', 'B', 'C'] },
  ],
  [
    'CNC-PC will be removed as soon as A is on',
    { kind: 'removalPending', who: ['CNC-PC'], needed: 1, of: ['A'] },
  ],
  [
    'A keeps its role, though it is shutting down: no replacement is ready',
    { kind: 'noReplacement', who: 'A', absence: { kind: 'quitting' } },
  ],
  [
    'A, B and C confirm changes: C is up to date and stable',
    { kind: 'promoted', who: ['C'], all: ['A', 'B', 'C'] },
  ],
];

describe('formatReason', () => {
  it.each(cases)('%s', (expected, reason) => {
    expect(formatReason(ENGLISH, reason)).toBe(expected);
  });

  it.each([
    [9, '9 s'],
    [59.9, '59 s'],
    [119, '1 min'],
    [7_199, '1 h'],
    [47 * 3_600, '47 h'],
    [72 * 3_600, '3 days'],
  ])('formats %d s as %s', (seconds, expected) => {
    const reason = { kind: 'silent', forMs: seconds * S } as const;
    const message = formatReason(ENGLISH, { kind: 'noReplacement', who: 'A', absence: reason });
    expect(message).toBe(
      `A keeps its role, though it has been offline for ${expected}: no replacement is ready`,
    );
  });
});

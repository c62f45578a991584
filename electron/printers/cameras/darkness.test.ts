import { encode } from 'jpeg-js';
import { expect, it } from 'vitest';
import { isDark } from './darkness.ts';

/** A grey picture of 100 rows, whose first `litRows` are white. */
function picture(grey: number, litRows: number) {
  const data = Buffer.alloc(4 * 64 * 100, grey).fill(255, 0, 4 * 64 * litRows);
  return encode({ data, width: 64, height: 100 }).data;
}

it.each([
  ['a dark room', picture(15, 0), true],
  ['a dark room with a clock in the corner', picture(15, 2), true],
  ['a lit bed in a black printer', picture(15, 20), false],
  ['a dim room', picture(60, 0), false],
  ['a picture that cannot be decoded', Buffer.of(0xff, 0xd8, 0xff, 0xe0), false],
])('judges %s', (_, jpeg, expected) => {
  expect(isDark(jpeg)).toBe(expected);
});

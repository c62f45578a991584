import { encode } from 'jpeg-js';
import { PNG } from 'pngjs';
import { describe, expect, it } from 'vitest';
import { isDark } from './darkness.ts';

const SIZE = { width: 64, height: 100 };
const ENCODERS = {
  'image/jpeg': (data: Buffer) => encode({ ...SIZE, data }).data,
  'image/png': (data: Buffer) => PNG.sync.write(Object.assign(new PNG(SIZE), { data })),
};

describe.each(['image/jpeg', 'image/png'] as const)('%s', (type) => {
  /** A grey picture of 100 rows, whose first `litRows` are white. */
  function picture(grey: number, litRows: number) {
    const pixels = Buffer.alloc(4 * SIZE.width * SIZE.height, Uint8Array.of(grey, grey, grey, 255));
    return ENCODERS[type](pixels.fill(255, 0, 4 * SIZE.width * litRows));
  }

  it.each([
    ['a dark room', picture(15, 0), true],
    ['a dark room with a clock in the corner', picture(15, 2), true],
    ['a lit bed in a black printer', picture(15, 20), false],
    ['a dim room', picture(60, 0), false],
    ['a picture that cannot be decoded', picture(15, 0).subarray(0, 12), false],
  ])('judges %s', (_, bytes, expected) => {
    expect(isDark({ type, bytes })).toBe(expected);
  });
});

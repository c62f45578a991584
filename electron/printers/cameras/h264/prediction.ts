/** Intra prediction (8.3). Each function fills the block whose top left sample is `plane[at]`. */

/** The neighbours of a block that may be used, as bits. */
export const LEFT = 1;
export const ABOVE = 2;
export const ABOVE_LEFT = 4;
export const ABOVE_RIGHT = 8;
/** The modes of a 16×16 block. The first three are also those of smaller blocks. */
export const VERTICAL = 0;
export const HORIZONTAL = 1;
export const DC = 2;
export const PLANE = 3;

/**
 * The samples around a block, from its bottom left to its top right. From `TWO` on are the means of each and the
 * next, and from `THREE` on the means of each and both neighbours. Every directional mode only copies from here.
 */
const edge = new Uint8Array(96);
const TWO = 32;
const THREE = 64;

/** Where in `edge` a sample of a block comes from (8.3.1.2, 8.3.2.2). */
function sourceOf(size: number, mode: number, x: number, y: number): number {
  const top = (n: number) => size + 1 + n;
  const left = (n: number) => size - 1 - n;
  switch (mode) {
    case VERTICAL:
      return top(x);
    case HORIZONTAL:
      return left(y);
    case 3: // Diagonal down left
      return THREE + top(x + y + 1);
    case 4: // Diagonal down right
      return THREE + size + x - y;
    case 5: // Vertical right
      return 2 * x < y ? THREE + left(y - 2 * x - 2) : (y % 2 ? THREE : TWO) + top(x - (y >> 1) - 1);
    case 6: // Horizontal down
      if (2 * y < x) return THREE + top(x - 2 * y - 2);
      return x % 2 ? THREE + left(y - (x >> 1) - 1) : TWO + left(y - (x >> 1));
    case 7: // Vertical left
      return y % 2 ? THREE + top(x + (y >> 1) + 1) : TWO + top(x + (y >> 1));
    default: // Horizontal up
      return x + 2 * y > 2 * size - 3 ? left(size - 1) : (x % 2 ? THREE : TWO) + left(y + (x >> 1) + 1);
  }
}

const sourcesFor = (size: number) =>
  Array.from({ length: 9 }, (_, mode) =>
    Uint8Array.from({ length: size * size }, (_, n) => sourceOf(size, mode, n % size, Math.floor(n / size))),
  );
const SOURCES_4 = sourcesFor(4);
const SOURCES_8 = sourcesFor(8);

function smoothEdge(last: number): void {
  for (let n = 0, before = edge[0]!; n <= last; before = edge[n++]!) {
    const after = edge[n < last ? n + 1 : n]!;
    edge[TWO + n] = (edge[n]! + after + 1) >> 1;
    edge[THREE + n] = (before + 2 * edge[n]! + after + 2) >> 2;
  }
}

function sum(samples: Uint8Array, at: number, step: number, count: number): number {
  let total = 0;
  for (let n = 0; n < count; n++) total += samples[at + n * step]!;
  return total;
}

/** The rounded mean of the available sides, given their sums. */
function mean(left: number, above: number, size: number, sides: number): number {
  const shift = 31 - Math.clz32(size);
  if (sides & LEFT && sides & ABOVE) return (left + above + size) >> (shift + 1);
  return sides & (LEFT | ABOVE) ? ((sides & LEFT ? left : above) + (size >> 1)) >> shift : 128;
}

function fill(plane: Uint8Array, at: number, stride: number, size: number, value: number): void {
  for (let y = 0; y < size; y++) for (let x = 0; x < size; x++) plane[at + y * stride + x] = value;
}

/** Predicts a block of 4×4 or 8×8. */
export function predictBlock(
  plane: Uint8Array,
  at: number,
  stride: number,
  size: number,
  mode: number,
  sides: number,
): void {
  const last = 3 * size;
  const right = sides & ABOVE_RIGHT ? 2 * size - 1 : size - 1;
  for (let y = -1; y < size; y++) edge[size - 1 - y] = plane[at + y * stride - 1]!;
  for (let x = 0; x < 2 * size; x++) edge[size + 1 + x] = plane[at - stride + (x < right ? x : right)]!;
  if (size === 8) {
    smoothEdge(last);
    if (!(sides & ABOVE_LEFT)) {
      edge[THREE + 7] = (3 * edge[7]! + edge[6]! + 2) >> 2;
      edge[THREE + 9] = (3 * edge[9]! + edge[10]! + 2) >> 2;
    }
    for (let n = 0; n <= last; n++) edge[n] = edge[THREE + n]!;
  }
  if (mode === DC)
    return fill(
      plane,
      at,
      stride,
      size,
      mean(sum(edge, 0, 1, size), sum(edge, size + 1, 1, size), size, sides),
    );
  if (mode > DC) smoothEdge(last);
  const sources = (size === 8 ? SOURCES_8 : SOURCES_4)[mode]!;
  for (let y = 0, n = 0; y < size; y++)
    for (let x = 0; x < size; x++) plane[at + y * stride + x] = edge[sources[n++]!]!;
}

export const clip = (value: number): number => (value < 0 ? 0 : value > 255 ? 255 : value);

/** Predicts a whole macroblock: 16×16 of Y, or 8×8 of Cb or Cr. */
export function predictWhole(
  plane: Uint8Array,
  at: number,
  stride: number,
  size: number,
  mode: number,
  sides: number,
): void {
  if (mode === PLANE) predictPlane(plane, at, stride, size);
  else if (mode === VERTICAL)
    for (let y = 0; y < size; y++)
      for (let x = 0; x < size; x++) plane[at + y * stride + x] = plane[at - stride + x]!;
  else if (mode === HORIZONTAL)
    for (let y = 0; y < size; y++)
      for (let x = 0; x < size; x++) plane[at + y * stride + x] = plane[at + y * stride - 1]!;
  else {
    // In the chroma, each quarter has its own mean. Two of them prefer the side that they touch.
    const part = size === 16 ? 16 : 4;
    for (let y = 0; y < size; y += part)
      for (let x = 0; x < size; x += part) {
        const used = (x === y ? 0 : sides & (x > y ? ABOVE : LEFT)) || sides;
        const left = sum(plane, at + y * stride - 1, stride, part);
        fill(
          plane,
          at + y * stride + x,
          stride,
          part,
          mean(left, sum(plane, at - stride + x, 1, part), part, used),
        );
      }
  }
}

function predictPlane(plane: Uint8Array, at: number, stride: number, size: number): void {
  const middle = (size >> 1) - 1;
  const slope = (centre: number, step: number) => {
    let total = 0;
    for (let n = 1; n <= middle + 1; n++)
      total += n * (plane[centre + n * step]! - plane[centre - n * step]!);
    return ((size === 16 ? 5 : 34) * total + 32) >> 6;
  };
  const dx = slope(at - stride + middle, 1);
  const dy = slope(at + middle * stride - 1, stride);
  const base = 16 * (plane[at + (size - 1) * stride - 1]! + plane[at - stride + size - 1]! + 1);
  for (let y = 0; y < size; y++)
    for (let x = 0; x < size; x++)
      plane[at + y * stride + x] = clip((base + dx * (x - middle) + dy * (y - middle)) >> 5);
}

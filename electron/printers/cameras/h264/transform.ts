/** The inverse transforms (8.5.10 to 8.5.13). Each works in place on values that are `step` apart. */
import { clip } from './prediction.ts';

// prettier-ignore
function transform4(values: Int32Array, at: number, step: number): void {
  const d0 = values[at]!, d1 = values[at + step]!, d2 = values[at + 2 * step]!, d3 = values[at + 3 * step]!;
  const e2 = (d1 >> 1) - d3, e3 = d1 + (d3 >> 1);
  values[at] = d0 + d2 + e3;
  values[at + step] = d0 - d2 + e2;
  values[at + 2 * step] = d0 - d2 - e2;
  values[at + 3 * step] = d0 + d2 - e3;
}

/** The even values are transformed as in a smaller block. */
// prettier-ignore
function transform8(values: Int32Array, at: number, step: number): void {
  const d1 = values[at + step]!, d3 = values[at + 3 * step]!, d5 = values[at + 5 * step]!, d7 = values[at + 7 * step]!;
  const e1 = d5 - d3 - d7 - (d7 >> 1), e3 = d1 + d7 - d3 - (d3 >> 1);
  const e5 = d7 - d1 + d5 + (d5 >> 1), e7 = d3 + d5 + d1 + (d1 >> 1);
  const f1 = e1 + (e7 >> 2), f3 = e3 + (e5 >> 2), f5 = (e3 >> 2) - e5, f7 = e7 - (e1 >> 2);
  transform4(values, at, 2 * step);
  const f0 = values[at]!, f2 = values[at + 2 * step]!, f4 = values[at + 4 * step]!, f6 = values[at + 6 * step]!;
  values[at] = f0 + f7;
  values[at + step] = f2 + f5;
  values[at + 2 * step] = f4 + f3;
  values[at + 3 * step] = f6 + f1;
  values[at + 4 * step] = f6 - f1;
  values[at + 5 * step] = f4 - f3;
  values[at + 6 * step] = f2 - f5;
  values[at + 7 * step] = f0 - f7;
}

/** Adds the residual of a 4×4 or 8×8 block to its prediction, and clears `coefficients`. */
export function addResidual(
  plane: Uint8Array,
  at: number,
  stride: number,
  size: number,
  coefficients: Int32Array,
): void {
  for (let row = 0; row < size; row++)
    if (size === 8) transform8(coefficients, 8 * row, 1);
    else transform4(coefficients, 4 * row, 1);
  for (let column = 0; column < size; column++)
    if (size === 8) transform8(coefficients, column, 8);
    else transform4(coefficients, column, 4);
  for (let y = 0, n = 0; y < size; y++, at += stride)
    for (let x = 0; x < size; x++) {
      plane[at + x] = clip(plane[at + x]! + ((coefficients[n]! + 32) >> 6));
      coefficients[n++] = 0;
    }
}

/** Like `addResidual`, for a 4×4 block that has only a DC coefficient, as most have. */
export function addDc(plane: Uint8Array, at: number, stride: number, dc: number): void {
  const residual = (dc + 32) >> 6;
  for (let y = 0; y < 4 && residual !== 0; y++, at += stride)
    for (let x = 0; x < 4; x++) plane[at + x] = clip(plane[at + x]! + residual);
}

/** The Hadamard transform of four DC values. */
// prettier-ignore
function hadamard(values: Int32Array, at: number, step: number): void {
  const a = values[at]!, b = values[at + step]!, c = values[at + 2 * step]!, d = values[at + 3 * step]!;
  values[at] = a + b + c + d;
  values[at + step] = a + b - c - d;
  values[at + 2 * step] = a - b - c + d;
  values[at + 3 * step] = a - b + c - d;
}

/** Turns the 16 DC levels of Y into the scaled DC coefficient of each block. */
export function transformLumaDc(values: Int32Array, scale: number): void {
  for (let row = 0; row < 4; row++) hadamard(values, 4 * row, 1);
  for (let column = 0; column < 4; column++) hadamard(values, column, 4);
  for (let n = 0; n < 16; n++) values[n] = (values[n]! * scale + 32) >> 6;
}

/** Like `transformLumaDc`, for the 4 DC levels of Cb or Cr. */
// prettier-ignore
export function transformChromaDc(values: Int32Array, scale: number): void {
  const a = values[0]!, b = values[1]!, c = values[2]!, d = values[3]!;
  values[0] = ((a + b + c + d) * scale) >> 5;
  values[1] = ((a - b + c - d) * scale) >> 5;
  values[2] = ((a + b - c - d) * scale) >> 5;
  values[3] = ((a - b - c + d) * scale) >> 5;
}

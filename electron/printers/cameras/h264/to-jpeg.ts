import { encode } from 'jpeg-js';
import type { Picture } from './keyframe.ts';

const QUALITY = 75;

/** What each value of Y, Cb and Cr adds to red, green and blue (equations E-13 to E-15). */
function colourTables({ isFullRange, isBt709 }: Picture) {
  const [kr, kb] = isBt709 ? [0.2126, 0.0722] : [0.299, 0.114];
  const table = (zero: number, gain: number) =>
    Int16Array.from({ length: 256 }, (_, n) => Math.round((n - zero) * gain));
  const [red, blue] = [kr, kb].map((k) => 2 * (1 - k) * (isFullRange ? 1 : 255 / 224)) as [number, number];
  return {
    grey: isFullRange ? table(0, 1) : table(16, 255 / 219),
    redOfCr: table(128, red),
    blueOfCb: table(128, blue),
    greenOfCr: table(128, (-red * kr) / (1 - kr - kb)),
    greenOfCb: table(128, (-blue * kb) / (1 - kr - kb)),
  };
}

/** Reduces a picture by a whole factor until neither side exceeds `maxPixels`, and encodes it. */
export function toJpeg(picture: Picture, maxPixels: number): Uint8Array {
  const { planes, crop } = picture;
  const step = Math.ceil(Math.max(crop.width, crop.height) / maxPixels);
  const [width, height] = [crop.width, crop.height].map((size) => Math.max(1, Math.floor(size / step))) as [
    number,
    number,
  ];
  const { grey, redOfCr, blueOfCb, greenOfCr, greenOfCb } = colourTables(picture);
  const luma = planes[0]!;
  const chroma = planes[1]!;
  const crs = planes[2]!.samples;
  const ys = luma.samples;
  const cbs = chroma.samples;
  // Each pixel of a reduced picture is the mean of four.
  const [right, down] = step > 1 ? [1, luma.stride] : [0, 0];
  const data = new Uint8ClampedArray(4 * width * height);
  for (let row = 0, out = 0; row < height; row++) {
    const top = crop.top + row * step;
    for (let column = 0; column < width; column++, out += 4) {
      const left = crop.left + column * step;
      const y = luma.origin + top * luma.stride + left;
      const c = chroma.origin + (top >> 1) * chroma.stride + (left >> 1);
      const value = grey[(ys[y]! + ys[y + right]! + ys[y + down]! + ys[y + down + right]! + 2) >> 2]!;
      data[out] = value + redOfCr[crs[c]!]!;
      data[out + 1] = value + greenOfCr[crs[c]!]! + greenOfCb[cbs[c]!]!;
      data[out + 2] = value + blueOfCb[cbs[c]!]!;
    }
  }
  return encode({ data, width, height }, QUALITY).data;
}

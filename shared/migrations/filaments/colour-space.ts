/** Perceptual colour differences in Oklab (https://bottosson.github.io/posts/oklab/), as format 13 weighed them. */

/** `lightness` runs from 0 to 1; `chroma` is the length of (`a`, `b`). */
export type Oklab = Readonly<{ lightness: number; a: number; b: number; chroma: number }>;

/** Decodes two hex digits with the sRGB transfer function. */
function linear(digits: string): number {
  const value = parseInt(digits, 16) / 255;
  if (value <= 0.04045) return value / 12.92;
  return ((value + 0.055) / 1.055) ** 2.4;
}

/** Plain Oklab exaggerates the differences between blacks: https://bottosson.github.io/posts/colorpicker/. */
function correctLightness(lightness: number): number {
  const scaled = (1.206 / 1.03) * lightness;
  const shifted = scaled - 0.206;
  return (shifted + Math.sqrt(shifted * shifted + 0.12 * scaled)) / 2;
}

/** @param hex `#rrggbb` */
export function toOklab(hex: string): Oklab {
  const red = linear(hex.slice(1, 3));
  const green = linear(hex.slice(3, 5));
  const blue = linear(hex.slice(5, 7));
  const l = Math.cbrt(0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue);
  const m = Math.cbrt(0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue);
  const s = Math.cbrt(0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue);
  const a = 1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s;
  const b = 0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s;
  const lightness = correctLightness(0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s);
  return { lightness, a, b, chroma: Math.sqrt(a * a + b * b) };
}

const square = (x: number) => x * x;

/**
 * 0 for equal colours and 67 between black and white. Weighted like CIE94: hue counts most, and differences
 * count less between vivid colours than between greys.
 */
export function difference(x: Oklab, y: Oklab): number {
  const chroma = (x.chroma + y.chroma) / 2;
  const chromaSquared = square(x.chroma - y.chroma);
  const hueSquared = Math.max(0, square(x.a - y.a) + square(x.b - y.b) - chromaSquared);
  return Math.sqrt(
    square(67 * (x.lightness - y.lightness)) +
      chromaSquared * square(280 / (1 + 16 * chroma)) +
      hueSquared * square(280 / (1 + 5 * chroma)),
  );
}

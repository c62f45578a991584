/**
 * Perceptual colour differences in Oklab (https://bottosson.github.io/posts/oklab/). Colour libraries use
 * `Math.pow` and `Math.cbrt`, whose last bits vary between engines, so `apply` cannot call them. This module
 * uses only operations that IEEE 754 rounds exactly.
 */

/** `lightness` runs from 0 to 1; `chroma` is the length of (`a`, `b`). */
export type Oklab = Readonly<{ lightness: number; a: number; b: number; chroma: number }>;

/**
 * The `degree`th root of a number from 0 to 1, by Newton's method. The estimates fall from 1, and the loop
 * ends when they stop falling.
 */
function root(value: number, degree: 3 | 5): number {
  if (value === 0) return 0;
  for (let x = 1; ;) {
    const power = degree === 3 ? x * x : x * x * x * x;
    const next = ((degree - 1) * x + value / power) / degree;
    if (!(next < x)) return x;
    x = next;
  }
}

/** Decodes two hex digits with the sRGB transfer function, writing x^2.4 as x² · ⁵√x². */
function linear(digits: string): number {
  const value = parseInt(digits, 16) / 255;
  if (value <= 0.04045) return value / 12.92;
  const x = (value + 0.055) / 1.055;
  return x * x * root(x * x, 5);
}

/**
 * Corrects the lightness of dark colours, since plain Oklab exaggerates the differences between blacks. See
 * https://bottosson.github.io/posts/colorpicker/.
 */
function correctLightness(lightness: number): number {
  const scaled = (1.206 / 1.03) * lightness;
  const shifted = scaled - 0.206;
  return (shifted + Math.sqrt(shifted * shifted + 0.12 * scaled)) / 2;
}

/** Converts `#rrggbb` to Oklab. */
export function toOklab(hex: string): Oklab {
  const red = linear(hex.slice(1, 3));
  const green = linear(hex.slice(3, 5));
  const blue = linear(hex.slice(5, 7));
  const l = root(0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue, 3);
  const m = root(0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue, 3);
  const s = root(0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue, 3);
  const a = 1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s;
  const b = 0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s;
  const lightness = correctLightness(0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s);
  return { lightness, a, b, chroma: Math.sqrt(a * a + b * b) };
}

const square = (x: number) => x * x;

/**
 * The perceived difference: 0 for equal colours, and 67 between black and white. It is weighted like CIE94:
 * hue counts most, and differences count less between vivid colours than between greys.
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

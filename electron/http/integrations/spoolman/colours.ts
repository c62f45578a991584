/** Colour distances as Spoolman measures them, so that a client's threshold finds the same filaments. */
import { type View, valueAt } from './views.ts';

/** CIELAB under D65. @param hex `RRGGBB`, and anything after it is ignored */
function toLab(hex: string) {
  const [red, green, blue] = [0, 2, 4]
    .map((at) => parseInt(hex.slice(at, at + 2), 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)) as [
    number,
    number,
    number,
  ];
  const compress = (value: number) => (value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116);
  const x = compress((0.4124 * red + 0.3576 * green + 0.1805 * blue) / 0.95047);
  const y = compress(0.2126 * red + 0.7152 * green + 0.0722 * blue);
  const z = compress((0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.08883);
  return { lightness: 116 * y - 16, a: 500 * (x - y), b: 200 * (y - z) };
}

/** The CIE94 difference to the filament's nearest colour: 100 from black to white, and Infinity if it has none. */
export function colourDistance(hex: string, filament: View): number {
  const wanted = toLab(hex.replace('#', ''));
  const chroma = Math.hypot(wanted.a, wanted.b);
  const hexes = String(valueAt(filament, 'multi_color_hexes') ?? valueAt(filament, 'color_hex') ?? '');
  const distances = (hexes.match(/\w+/g) ?? []).map(toLab).map(({ lightness, a, b }) => {
    const inChroma = chroma - Math.hypot(a, b);
    const inHue = Math.sqrt(Math.max(0, (wanted.a - a) ** 2 + (wanted.b - b) ** 2 - inChroma ** 2));
    return Math.hypot(
      wanted.lightness - lightness,
      inChroma / (1 + 0.045 * chroma),
      inHue / (1 + 0.015 * chroma),
    );
  });
  return Math.min(...distances);
}

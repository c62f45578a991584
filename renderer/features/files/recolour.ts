/** Repaints a slicer's picture of a part in the colour of a filament. */

/** The difference between a pixel's channels from which it counts as coloured. */
const COLOURED = 48;
/** Black is lifted to this, so that its faces differ. */
const DARKEST = 58;
const OPAQUE = 128;

const channelsOf = (hex: string) =>
  [1, 3, 5].map((start) => Number.parseInt(hex.slice(start, start + 2), 16));

/** A dark part needs a lighter ground in the dark theme, and a light one an outline in the light theme. */
export function shadeClassOf(hex: string): 'dark' | 'middle' | 'light' {
  const [red = 0, green = 0, blue = 0] = channelsOf(hex);
  const luma = 0.3 * red + 0.59 * green + 0.11 * blue;
  if (luma < 105) return 'dark';
  return luma > 205 ? 'light' : 'middle';
}

/** The value that all but `share` of the counted pixels stay below, so that a glint does not count. */
function peak(counts: Uint32Array, share: number): number {
  let left = counts.reduce((all, count) => all + count, 0) * share;
  return counts.findLastIndex((count) => (left -= count) < 0);
}

/**
 * Gives the part's brightest faces the colour, and keeps the shading of the others. A coloured part is told from a grey
 * bed or backdrop by its colour, and a grey one by its transparent surroundings. Any other picture is left as it is.
 * @param pixels RGBA, changed in place
 * @param hex `#rrggbb`
 */
export function recolour(pixels: Uint8ClampedArray, hex: string): void {
  const at = (index: number) => pixels[index] ?? 0;
  const valueAt = (pixel: number) => Math.max(at(pixel), at(pixel + 1), at(pixel + 2));
  const chromaAt = (pixel: number) => valueAt(pixel) - Math.min(at(pixel), at(pixel + 1), at(pixel + 2));
  const histogram = (of: (pixel: number) => number, counts: (pixel: number) => boolean) => {
    const bins = new Uint32Array(256);
    for (let pixel = 0; pixel < pixels.length; pixel += 4) {
      if (at(pixel + 3) < OPAQUE || !counts(pixel)) continue;
      const bin = of(pixel);
      bins[bin] = (bins[bin] ?? 0) + 1;
    }
    return bins;
  };

  const chroma = peak(
    histogram(chromaAt, () => true),
    0.01,
  );
  /** How much of a pixel is the part, from 0 to 1. */
  const shareAt = (pixel: number) =>
    chroma < COLOURED ? 1 : Math.min(1, Math.max(0, (chromaAt(pixel) / chroma - 0.1) / 0.15));
  const hasBackdropLikePart = at(3) >= OPAQUE && shareAt(0) > 0;
  if (hasBackdropLikePart) return;

  const lit = peak(
    histogram(valueAt, (pixel) => shareAt(pixel) === 1),
    0.05,
  );
  const wanted = channelsOf(hex);
  const lift = Math.max(0, DARKEST - Math.max(...wanted));
  const colour = wanted.map((channel) => channel + lift);
  // Deep shadows would make white look grey.
  const depth = 1 - (0.4 * Math.min(...colour)) / 255;
  for (let pixel = 0; pixel < pixels.length; pixel += 4) {
    if (at(pixel + 3) === 0) continue;
    const share = shareAt(pixel);
    const light = 1 - depth * (1 - Math.min(1.2, (valueAt(pixel) + 1) / (lit + 1)));
    for (let channel = 0; channel < 3; channel += 1)
      pixels[pixel + channel] = share * light * (colour[channel] ?? 0) + (1 - share) * at(pixel + channel);
  }
}

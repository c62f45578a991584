/** Draws a simulated printer's camera picture: an open box that grows with the print, whatever the file holds. */
import { encode } from 'jpeg-js';
import type { SimulatedPrinter } from './printer.ts';

const WIDTH = 640;
const HEIGHT = 360;
const QUALITY = 80;

// The sizes of the part, in pixels. It stands at the origin.
const HALF = 56;
const WALL = 5;
const TALL = 96;
const LAYER = 4;

type Point = readonly [x: number, y: number, z: number];

/** Fills a convex polygon in an RGBA image. */
export function fillPolygon(
  { data, width, height }: Readonly<{ data: Buffer; width: number; height: number }>,
  points: readonly Readonly<{ x: number; y: number }>[],
  rgba: Uint8Array,
): void {
  const rows = points.map(({ y }) => y);
  for (let y = Math.max(0, Math.ceil(Math.min(...rows))); y < Math.min(height, Math.max(...rows)); y++) {
    const crossings = points.flatMap((a, n) => {
      const b = points.at(n - 1) ?? a;
      return a.y <= y === b.y <= y ? [] : a.x + ((y - a.y) * (b.x - a.x)) / (b.y - a.y);
    });
    const offset = (x: number) => 4 * (y * width + Math.min(width, Math.max(0, Math.round(x))));
    data.fill(rgba, offset(Math.min(...crossings)), offset(Math.max(...crossings)));
  }
}

/** Fills a convex polygon, seen from above and to the right. */
function fill(pixels: Buffer, corners: readonly Point[], colour: string, light: number): void {
  const points = corners.map(([x, y, z]) => ({
    x: WIDTH / 2 + x * 1.1 - y * 0.55,
    y: 245 + x * 0.17 + y * 0.36 - z,
  }));
  const rgba = Buffer.from(`${colour.slice(1)}ff`, 'hex').map((value) => value * light);
  fillPolygon({ data: pixels, width: WIDTH, height: HEIGHT }, points, rgba);
}

/** Returns a JPEG. `colour` is the filament's, as `#rrggbb`. */
export function cameraPicture({ run, active }: SimulatedPrinter, colour: string): Uint8Array {
  const pixels = Buffer.alloc(WIDTH * HEIGHT * 4, '1d2127ff', 'hex');
  // prettier-ignore
  const box = ([x, y, z]: Point, [width, depth, height]: Point, paint: string, light = 1) => {
    const right = x + width;
const front = y + depth;
const top = z + height;
    fill(pixels, [[x, y, top], [right, y, top], [right, front, top], [x, front, top]], paint, light);
    fill(pixels, [[x, front, z], [right, front, z], [right, front, top], [x, front, top]], paint, light * 0.82);
    fill(pixels, [[right, y, z], [right, front, z], [right, front, top], [right, y, top]], paint, light * 0.62);
  };

  for (const x of [-210, 190]) box([x, -190, -200], [20, 20, 500], '#39404a');
  box([-160, -160, -14], [320, 320, 12], '#59616c');
  box([-152, -152, -2], [304, 304, 2], '#8c7a55');

  const height = (run?.progress ?? 0) * TALL;
  const side = 2 * HALF;
  if (height > 0) box([-HALF, -HALF, 0], [side, side, 1], colour, 0.7);
  for (let z = 0; z < height; z += LAYER) {
    const light = z % (2 * LAYER) === 0 ? 1 : 0.95;
    box([-HALF, -HALF, z], [side, WALL, LAYER], colour, light * 0.9);
    box([-HALF, WALL - HALF, z], [WALL, side - WALL, LAYER], colour, light * 0.9);
    box([HALF - WALL, -HALF, z], [WALL, side, LAYER], colour, light);
    box([-HALF, HALF - WALL, z], [side, WALL, LAYER], colour, light);
  }

  const [x, y, z] =
    active?.state === 'printing'
      ? [HALF * Math.sin(active.elapsedMs / 900), -HALF, height + LAYER]
      : [-130, -130, TALL];
  box([-400, y - 30, z + 40], [800, 12, 14], '#aab2bd');
  box([x - 3, y - 3, z], [6, 6, 20], '#e0b040');
  box([x - 24, y - 18, z + 20], [48, 36, 52], '#616b79');
  box([x - 14, y + 18, z + 30], [28, 1, 28], '#23272e');
  return encode({ data: pixels, width: WIDTH, height: HEIGHT }, QUALITY).data;
}

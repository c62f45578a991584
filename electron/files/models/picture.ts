/** Draws a model like a plate: from the same side, in the same light. */
import type { Thumbnail } from '../slicer/thumbnails.ts';
import { lightOn, paint, TILT, TURN } from '../usage/picture.ts';
import { boundsOf, move, normalAt, type Triangles } from './triangles.ts';

/** Two samples for each pixel of the picture, less its margin. */
const SIZE = 466;
/** The samples that drawing may take: a few seconds. Only a model built for the purpose needs more. */
const BUDGET = 5e8;

/** A second body stands out, whichever colours it will be printed in. */
const FILAMENTS = [null, '#e8762c'].map((colourHex, tool) => ({
  tool,
  colourHex,
  material: null,
  weightMg: null,
  lengthMm: null,
}));

type Samples = Readonly<{ depths: Float32Array; lights: Float32Array; tools: Float32Array }>;

/**
 * Changes the triangles.
 * @param bodies the number of triangles in each colour, if it has several
 */
export function drawModel(triangles: Triangles, bodies: readonly number[] = []): Promise<Thumbnail> {
  // To the right, upwards and towards the camera.
  move(triangles, ([x, y, z]) => {
    const away = y * TURN.cos - x * TURN.sin;
    return [x * TURN.cos + y * TURN.sin, away * TILT.sin + z * TILT.cos, z * TILT.sin - away * TILT.cos];
  });
  const { low, size } = boundsOf(triangles);
  const scale = (SIZE - 1) / Math.max(size[0], size[1], size[2] / SIZE);
  move(triangles, ([x, y, z]) => [(x - low[0]) * scale, (y - low[1]) * scale, (z - low[2]) * scale + 1]);

  const blank = () => new Float32Array(SIZE * SIZE);
  const samples = { depths: blank(), lights: blank(), tools: blank() };
  const secondAt = 9 * (bodies[0] ?? Infinity);
  let work = 0;
  for (let at = 0; at < triangles.length && work < BUDGET; at += 9)
    work += fill(triangles, at, Number(at >= secondAt), samples);

  const read = (values: Float32Array) => (column: number, row: number) =>
    column >= 0 && column < SIZE ? (values[row * SIZE + column] ?? 0) : 0;
  const box = { left: 0, right: size[0] * scale, bottom: 0, top: size[1] * scale };
  const { depths, lights, tools } = samples;
  return paint({ ...box, heightAt: read(depths), lightAt: read(lights), toolAt: read(tools) }, FILAMENTS);
}

/** Draws a triangle row by row, wherever it is the nearest so far. Returns the work that it took. */
function fill(triangles: Triangles, at: number, tool: number, { depths, lights, tools }: Samples): number {
  const value = (offset: number) => triangles[at + (offset % 9)] ?? 0;
  const [x, y, z] = normalAt(triangles, at);
  if (z === 0) return 0;
  // Both sides are lit, because many files have some triangles the wrong way round.
  const light = z > 0 ? lightOn(x, y, z) : lightOn(-x, -y, -z);
  const top = Math.max(value(1), value(4), value(7));
  let work = 0;
  for (let row = Math.ceil(Math.min(value(1), value(4), value(7))); row < top; row++) {
    let left = SIZE;
    let right = 0;
    for (let from = 0; from < 9; from += 3) {
      const fromY = value(from + 1);
      const toY = value(from + 4);
      if (fromY <= row === toY <= row) continue;
      const crossing = value(from) + ((value(from + 3) - value(from)) * (row - fromY)) / (toY - fromY);
      left = Math.min(left, crossing);
      right = Math.max(right, crossing);
    }
    const depthAtZero = value(2) + (x * value(0) - y * (row - value(1))) / z;
    for (let column = Math.ceil(left); column <= right; column++) {
      const depth = depthAtZero - (x * column) / z;
      const index = row * SIZE + column;
      if (depth <= (depths[index] ?? 0)) continue;
      depths[index] = depth;
      lights[index] = light;
      tools[index] = tool;
    }
    work += 10 + Math.max(0, right - left);
  }
  return work;
}

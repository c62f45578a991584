/** Finds out whether a model would print as one sound piece, by filling it with cubes about one layer high. Pure. */
import { sumBy } from '#shared/lib/arrays.ts';
import { boundsOf, mix, type Point, pointAt, type Triangles } from './triangles.ts';

const FINEST_CELL_MM = 0.2;
/** A model of more than 64 cm³, such as 100 × 100 × 6.4 mm, gets larger cells. */
const MAX_CELLS = 8e6;
/** The dot of a 6 mm high "i" has about 1 mm³. Anything below half of that is the tip of a serif. */
const SMALLEST_PIECE_MM3 = 0.5;
/** How far a layer can reach beyond the one below. */
const REACH_MM = 1;
/** Where in a cell the model is sampled. These odd shares keep the point off its faces and edges. */
const SAMPLED_AT = [0.50137, 0.49731, 0.50293] as const;

export type Survey = Readonly<{
  /** How many separate pieces the bodies make together. */
  pieces: number;
  /** Whether one of those does not stand on the bed. */
  floats: boolean;
  /** The area that has nothing below it, and is no bridge either. */
  hangingMm2: number;
  /** For each body, the share of the whole that it fills. */
  shares: readonly number[];
  /** Equal for two models with the same corners, however they are joined into triangles. */
  shape: number;
}>;

/** Layer after layer, row after row. Each cell has a bit for each body that fills it. */
type Grid = Readonly<{ cells: Uint8Array; low: Point; cellMm: number; width: number; depth: number }>;

function gridAround(bodies: readonly Triangles[]): Grid {
  const corners = bodies
    .map(boundsOf)
    .flatMap(({ low, size }) => [...low, low[0] + size[0], low[1] + size[1], low[2] + size[2]]);
  const { low, size } = boundsOf(Float32Array.from(corners));
  const countsAt = (cellMm: number) => size.map((mm) => Math.ceil(mm / cellMm) + 1);
  const total = (cellMm: number) => countsAt(cellMm).reduce((product, count) => product * count);
  let cellMm = FINEST_CELL_MM;
  while (total(cellMm) > MAX_CELLS) cellMm *= 1.1;
  const [width = 1, depth = 1] = countsAt(cellMm);
  return { cells: new Uint8Array(total(cellMm)), low, cellMm, width, depth };
}

/** Going up a column, a face that looks down enters the body, and one that looks up leaves it. Returns the cells filled. */
function fill({ cells, low, cellMm, width, depth }: Grid, triangles: Triangles, bit: number): number {
  const area = width * depth;
  const entered = new Int8Array(cells.length);
  const corner = (at: number) =>
    pointAt(triangles, at).map((mm, axis) => (mm - (low[axis] ?? 0)) / cellMm - (SAMPLED_AT[axis] ?? 0));
  for (let at = 0; at < triangles.length; at += 9) {
    const [ax = 0, ay = 0, az = 0] = corner(at);
    const [bx = 0, by = 0, bz = 0] = corner(at + 3);
    const [cx = 0, cy = 0, cz = 0] = corner(at + 6);
    const turn = (bx - ax) * (cy - ay) - (cx - ax) * (by - ay);
    if (turn === 0) continue;
    for (let y = Math.ceil(Math.min(ay, by, cy)); y <= Math.max(ay, by, cy); y++)
      for (let x = Math.ceil(Math.min(ax, bx, cx)); x <= Math.max(ax, bx, cx); x++) {
        const toB = ((x - ax) * (cy - ay) - (cx - ax) * (y - ay)) / turn;
        const toC = ((bx - ax) * (y - ay) - (x - ax) * (by - ay)) / turn;
        if (toB < 0 || toC < 0 || toB + toC > 1) continue;
        const cell = Math.ceil(az + toB * (bz - az) + toC * (cz - az)) * area + y * width + x;
        entered[cell] = (entered[cell] ?? 0) - Math.sign(turn);
      }
  }
  let filled = 0;
  for (let cell = 0; cell < cells.length; cell++) {
    if (cell >= area) entered[cell] = (entered[cell] ?? 0) + (entered[cell - area] ?? 0);
    if ((entered[cell] ?? 0) <= 0) continue;
    cells[cell] = (cells[cell] ?? 0) | bit;
    filled++;
  }
  return filled;
}

/** Each piece's size in cells, and its lowest layer. The grid's last row and column are empty, so no step wraps around. */
function piecesIn({ cells, width, depth }: Grid) {
  const area = width * depth;
  const steps = [1, -1, width, -width, area, -area];
  const unvisited = cells.slice();
  const queue = new Int32Array(cells.length);
  const pieces: Readonly<{ size: number; layer: number }>[] = [];
  for (let start = 0; start < cells.length; start++) {
    if (!unvisited[start]) continue;
    unvisited[start] = 0;
    queue[0] = start;
    let size = 1;
    for (let done = 0; done < size; done++)
      for (const step of steps) {
        const next = (queue[done] ?? 0) + step;
        if (!unvisited[next]) continue;
        unvisited[next] = 0;
        queue[size++] = next;
      }
    pieces.push({ size, layer: Math.floor(start / area) });
  }
  return pieces;
}

/** The cells of a layer that are neither within reach of the layer below, nor on a straight line between two that are. */
function hangingIn({ cells, cellMm, width, depth }: Grid, start: number): number {
  const area = width * depth;
  const layer = cells.subarray(start, start + area);
  const below = cells.subarray(start - area, start);
  if (layer.every((bodies, cell) => !bodies || below[cell])) return 0;
  const reach = Math.ceil(REACH_MM / cellMm);
  const widened = (from: Uint8Array, step: number) => {
    const to = new Uint8Array(area);
    for (let cell = 0; cell < area; cell++) {
      const [position, end] = step === 1 ? [cell % width, width] : [Math.floor(cell / width), depth];
      if (!from[cell]) continue;
      for (let n = -Math.min(reach, position); n <= reach && position + n < end; n++) to[cell + n * step] = 1;
    }
    return to;
  };
  const near = widened(widened(below, 1), width);
  const held = near.slice();
  const bridge = (first: number, step: number, length: number) => {
    let anchor = -1;
    for (let cell = first; cell < first + length * step; cell += step)
      if (!layer[cell]) anchor = -1;
      else if (near[cell]) {
        for (let over = anchor; anchor >= 0 && over < cell; over += step) held[over] = 1;
        anchor = cell;
      }
  };
  for (let y = 0; y < depth; y++) bridge(y * width, 1, width);
  for (let x = 0; x < width; x++) bridge(x, width, depth);
  return layer.reduce((count, bodies, cell) => count + Number(bodies !== 0 && !held[cell]), 0);
}

function shapeOf(bodies: readonly Triangles[]): number {
  const corners = new Set<number>();
  for (const [body, triangles] of bodies.entries())
    for (let at = 0; at < triangles.length; at += 3)
      corners.add(pointAt(triangles, at).reduce((hash, mm) => mix(hash, Math.round(mm * 1_000)), body + 1));
  return corners.values().reduce((sum, corner) => (sum + corner) | 0, 0);
}

/**
 * @param bodies up to eight, each in a colour of its own
 * @throws like `boundsOf`
 */
export function survey(bodies: readonly Triangles[]): Survey {
  const grid = gridAround(bodies);
  const { cells, cellMm, width, depth } = grid;
  const filled = bodies.map((triangles, position) => fill(grid, triangles, 1 << position));
  const all = piecesIn(grid);
  const whole = sumBy(all, 'size');
  const pieces = all.filter(({ size }) => size * cellMm ** 3 >= SMALLEST_PIECE_MM3);
  let hanging = 0;
  for (let start = width * depth; start < cells.length; start += width * depth)
    hanging += hangingIn(grid, start);
  return {
    pieces: pieces.length,
    floats: pieces.some(({ layer }) => layer > 0),
    hangingMm2: hanging * cellMm ** 2,
    shares: filled.map((count) => count / (whole || 1)),
    shape: shapeOf(bodies),
  };
}

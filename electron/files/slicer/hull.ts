/** Convex outlines on the bed, in mm. */
export type Vector = readonly [x: number, y: number];
/** The corners of a convex polygon. */
export type Outline = readonly Vector[];

export const dot = (a: Vector, b: Vector) => a[0] * b[0] + a[1] * b[1];

/** How far points reach in a direction. -Infinity if there are none. */
export const reachOf = (points: Outline, direction: Vector): number =>
  points.reduce((most, point) => Math.max(most, dot(point, direction)), -Infinity);

const COLUMNS_PER_MM = 20;

/** Finds the outline of any number of points, to within 0.05 mm. Only the two ends of each narrow column are kept. */
export class Hull {
  readonly #columns = new Map<number, { low: Vector; high: Vector }>();

  add(x: number, y: number): void {
    if (!Number.isFinite(x + y)) return;
    // No bed reaches 3 m from its origin, so what lies beyond needs no detail.
    const key = Math.round(Math.min(Math.max(x, -3_000), 3_000) * COLUMNS_PER_MM) | 0;
    const column = this.#columns.get(key);
    if (column === undefined) this.#columns.set(key, { low: [x, y], high: [x, y] });
    else if (y < column.low[1]) column.low = [x, y];
    else if (y > column.high[1]) column.high = [x, y];
  }

  /** Anticlockwise. */
  outline(): Outline {
    const points = [...this.#columns.values()]
      .flatMap(({ low, high }) => [low, high])
      .sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    return [...halfHull(points), ...halfHull(points.toReversed())];
  }
}

const turnsLeft = (a: Vector | undefined, b: Vector | undefined, c: Vector) =>
  !a || !b || (b[0] - a[0]) * (c[1] - a[1]) > (b[1] - a[1]) * (c[0] - a[0]);

/** Andrew's monotone chain. */
function halfHull(sorted: Outline): Outline {
  const chain: Vector[] = [];
  for (const point of sorted) {
    while (!turnsLeft(chain.at(-2), chain.at(-1), point)) chain.pop();
    chain.push(point);
  }
  return chain.slice(0, -1);
}

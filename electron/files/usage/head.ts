/** No printer reaches this far from its origin. */
export const MAX_REACH_MM = 3000;
const CIRCLE = 2 * Math.PI;
const RADIANS_PER_LINE = 0.1;

/** Where G-code has put the nozzle. NaN stands for a coordinate that is unknown, or that a command leaves out. */
export class Head {
  /** In the file's own coordinates, which `G92` may have shifted. */
  x = NaN;
  y = NaN;
  z = NaN;
  /** Where the last move began. */
  fromX = NaN;
  fromY = NaN;
  /** 1 if it was an anticlockwise arc, -1 if a clockwise one, else 0. The centre is `i` and `j` from its beginning. */
  turn = 0;
  i = 0;
  j = 0;
  /** `G91`. */
  isRelative = false;
  /** How far `G92` has raised the origin of Z above the plate, in mm. */
  #originMm = 0;

  /** The height above the plate in mm, or the Z coordinate if that is more, since further G-code would go by that. */
  get heightMm(): number {
    return this.z + Math.max(this.#originMm, 0);
  }

  /** `G0` to `G3`, by their `code`. */
  move(code: number, x: number, y: number, z: number, i: number, j: number): void {
    this.fromX = this.x;
    this.fromY = this.y;
    this.turn = code < 2 ? 0 : code === 2 ? -1 : 1;
    this.i = i;
    this.j = j;
    if (!Number.isNaN(x)) this.x = this.isRelative ? this.x + x : x;
    if (!Number.isNaN(y)) this.y = this.isRelative ? this.y + y : y;
    if (!Number.isNaN(z)) this.z = this.isRelative ? this.z + z : z;
  }

  /** Calls `line` with the last move, or with the straight lines that stand for it if it was an arc. */
  trace(line: (fromX: number, fromY: number, x: number, y: number) => void): void {
    const { fromX, fromY, x, y, turn, i, j } = this;
    let lastX = fromX;
    let lastY = fromY;
    const radius = turn === 0 ? 0 : Math.hypot(i, j);
    if (radius > 0 && radius < MAX_REACH_MM) {
      const start = Math.atan2(-j, -i);
      const between = (turn * (Math.atan2(y - fromY - j, x - fromX - i) - start) + 2 * CIRCLE) % CIRCLE;
      // An arc that ends where it starts is a full circle.
      const sweep = between > 1e-9 ? between : CIRCLE;
      for (let angle = RADIANS_PER_LINE; angle < sweep; angle += RADIANS_PER_LINE) {
        const nextX = fromX + i + radius * Math.cos(start + turn * angle);
        const nextY = fromY + j + radius * Math.sin(start + turn * angle);
        line(lastX, lastY, nextX, nextY);
        lastX = nextX;
        lastY = nextY;
      }
    }
    line(lastX, lastY, x, y);
  }

  /** `G92`. */
  setPosition(x: number, y: number, z: number): void {
    if (!Number.isNaN(x)) this.x = x;
    if (!Number.isNaN(y)) this.y = y;
    if (Number.isNaN(z)) return;
    this.#originMm += this.z - z || 0;
    this.z = z;
  }

  /** `G28`, with the text after it. Where an axis then stands depends on the machine. */
  home(parameters: string): void {
    const axes = parameters.replace(/;.*/, '').toUpperCase();
    const isHomed = (axis: string) => axes.includes(axis) || !/[XYZ]/.test(axes);
    if (isHomed('X')) this.x = NaN;
    if (isHomed('Y')) this.y = NaN;
    if (!isHomed('Z')) return;
    this.z = NaN;
    this.#originMm = 0;
  }
}

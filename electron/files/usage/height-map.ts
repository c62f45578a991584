/** A three-quarter view of lines of filament, in fixed memory. */
import { clamp } from '#shared/lib/numbers.ts';
import { lightOn, type Surface, TILT, TURN } from './picture.ts';

/** Pixels along each side. Coordinates wrap around, so the map never has to be moved. A power of two. */
const SIZE = 1024;
/** Leaves an empty margin around what has been drawn. */
const MAX_EXTENT = 900;
/** A line is drawn a little larger than most are, so that surfaces have no gaps. */
const HALF_WIDTH_MM = 0.25;
const THICKNESS_MM = 0.4;

const indexOf = (column: number, row: number) => (column & (SIZE - 1)) * SIZE + (row & (SIZE - 1));

/** Each pixel keeps the highest point on its line of sight, which is the nearest. Rows count upwards. */
export class HeightMap implements Surface {
  /** The pixels that have been drawn. */
  left = Infinity;
  right = -Infinity;
  bottom = Infinity;
  top = -Infinity;
  #pixelsPerMm = 24;
  /** In mm. Zero where there is nothing. */
  #heights = new Float32Array(SIZE * SIZE);
  #tools = new Uint8Array(SIZE * SIZE);

  /** Draws a level line, in mm. Returns the work that it took, in pixels. */
  line(x0: number, y0: number, x1: number, y1: number, z: number, tool: number): number {
    const scale = this.#pixelsPerMm;
    const column0 = (x0 * TURN.cos + y0 * TURN.sin) * scale;
    const column1 = (x1 * TURN.cos + y1 * TURN.sin) * scale;
    const row0 = ((y0 * TURN.cos - x0 * TURN.sin) * TILT.sin + z * TILT.cos) * scale;
    const row1 = ((y1 * TURN.cos - x1 * TURN.sin) * TILT.sin + z * TILT.cos) * scale;
    const radius = Math.max(HALF_WIDTH_MM * scale, 0.5);
    const side = Math.max(Math.min(THICKNESS_MM, z) * TILT.cos * scale, 1);
    const left = Math.ceil(Math.min(column0, column1) - radius);
    const right = Math.floor(Math.max(column0, column1) + radius);
    if (!this.#fit(left, right, Math.min(row0, row1) - radius - side, Math.max(row0, row1) + radius))
      return this.line(x0, y0, x1, y1, z, tool);

    const heights = this.#heights;
    const perColumn = 1 / (column1 - column0 || 1e-9);
    const mmPerRow = 1 / (TILT.cos * scale);
    let work = 0;
    for (let column = left; column <= right; column++) {
      // The rows at which a square nozzle enters and leaves this column.
      const enters = row0 + (row1 - row0) * clamp((column - radius - column0) * perColumn, 0, 1);
      const leaves = row0 + (row1 - row0) * clamp((column + radius - column0) * perColumn, 0, 1);
      const front = Math.min(enters, leaves) - radius * TILT.sin;
      const back = Math.max(enters, leaves) + radius * TILT.sin;
      for (let row = Math.ceil(front - side); row <= back; row++, work++) {
        const height = row < front ? z - (front - row) * mmPerRow : z;
        const index = indexOf(column, row);
        if (height <= (heights[index] ?? 0)) continue;
        heights[index] = height;
        this.#tools[index] = tool;
      }
    }
    return work;
  }

  heightAt(column: number, row: number): number {
    return this.#heights[indexOf(column, row)] ?? 0;
  }

  toolAt(column: number, row: number): number {
    return this.#tools[indexOf(column, row)] ?? 0;
  }

  /** How much light falls on a pixel, from 0 to 1, going by the heights `reach` pixels away. */
  lightAt(column: number, row: number, reach: number): number {
    const perMm = this.#pixelsPerMm / (2 * reach);
    const x = (this.heightAt(column - reach, row) - this.heightAt(column + reach, row)) * perMm;
    const y = (this.heightAt(column, row - reach) - this.heightAt(column, row + reach)) * perMm + TILT.cos;
    return lightOn(x, y, TILT.sin);
  }

  /** Makes room for a rectangle of pixels. If there is none, halves the scale and returns false. */
  #fit(left: number, right: number, bottom: number, top: number): boolean {
    const width = Math.max(this.right, right) - Math.min(this.left, left);
    const height = Math.max(this.top, top) - Math.min(this.bottom, bottom);
    if (Math.max(width, height) > MAX_EXTENT) {
      this.#halve();
      return false;
    }
    this.left = Math.min(this.left, left);
    this.right = Math.max(this.right, right);
    this.bottom = Math.min(this.bottom, Math.floor(bottom));
    this.top = Math.max(this.top, Math.floor(top));
    return true;
  }

  #halve(): void {
    const heights = new Float32Array(SIZE * SIZE);
    const tools = new Uint8Array(SIZE * SIZE);
    this.left = Math.floor(this.left / 2);
    this.right = Math.floor(this.right / 2);
    this.bottom = Math.floor(this.bottom / 2);
    this.top = Math.floor(this.top / 2);
    for (let column = this.left; column <= this.right; column++) {
      for (let row = this.bottom; row <= this.top; row++) {
        heights[indexOf(column, row)] = this.heightAt(2 * column, 2 * row);
        tools[indexOf(column, row)] = this.toolAt(2 * column, 2 * row);
      }
    }
    this.#heights = heights;
    this.#tools = tools;
    this.#pixelsPerMm /= 2;
  }
}

/** What stands on a simulated printer's build plate after a print, and what the head knocks off it. */
import type { Extent, Position } from './program.ts';

const HEAD_WIDTH_MM = 40;
const STEP_MM = 0.5;

export class BuildPlate {
  /** The labelled objects that have been printed, and not pushed off. */
  readonly standing = new Map<string, Extent>();
  #topMm = 0;

  /** Objects with the same name replace each other. */
  put(objects: ReadonlyMap<string, Extent> | undefined, topMm = 0): void {
    for (const [name, extent] of objects ?? []) this.standing.set(name, extent);
    this.#topMm = topMm;
  }

  /** Takes off each object whose middle the head passes, below the top of the print. */
  sweep(from: Position, to: Position): void {
    const { X: x = NaN, Y: y = NaN, Z: z = NaN } = from;
    const dx = (to.X ?? NaN) - x;
    const dy = (to.Y ?? NaN) - y;
    const length = Math.hypot(dx, dy);
    if (!(z < this.#topMm && length > 0)) return;
    for (const [name, { left, right, front, back }] of this.standing)
      for (let mm = 0; mm <= length; mm += STEP_MM) {
        const gap = Math.hypot(
          x + (dx * mm) / length - (left + right) / 2,
          y + (dy * mm) / length - (front + back) / 2,
        );
        if (gap <= HEAD_WIDTH_MM / 2 + 1) this.standing.delete(name);
      }
  }
}

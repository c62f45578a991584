/** What stands on a simulated printer's build plate after a print, and what the head knocks off it. */
import type { Extent, Position } from './program.ts';

const HEAD_WIDTH_MM = 40;
const BED_MM = 220;

export class BuildPlate {
  /** The labelled objects that have been printed, and not pushed off. */
  readonly standing = new Map<string, Extent>();
  #topMm = 0;

  /** Objects with the same name replace each other. */
  put(objects: ReadonlyMap<string, Extent> | undefined, topMm = 0): void {
    for (const [name, extent] of objects ?? []) this.standing.set(name, extent);
    this.#topMm = topMm;
  }

  /**
   * Pushes along each object whose middle the head meets, below the top of the print. An object falls once its middle is
   * beyond the bed, so a 20 mm cube stays on it after a push to Y25.
   */
  sweep(from: Position, to: Position): void {
    const { X: x = NaN, Y: y = NaN, Z: z = NaN } = from;
    const length = Math.hypot((to.X ?? NaN) - x, (to.Y ?? NaN) - y);
    if (!(z < this.#topMm && length > 0)) return;
    const dx = ((to.X ?? NaN) - x) / length;
    const dy = ((to.Y ?? NaN) - y) / length;
    for (const [name, extent] of this.standing) {
      const { left, right, front, back } = extent;
      const middleX = (left + right) / 2;
      const middleY = (front + back) / 2;
      const ahead = (middleX - x) * dx + (middleY - y) * dy;
      const aside = Math.abs((middleX - x) * dy - (middleY - y) * dx);
      const radius = (Math.abs(dx) * (right - left) + Math.abs(dy) * (back - front)) / 2;
      const pushed = length + radius - ahead;
      if (ahead < 0 || aside > HEAD_WIDTH_MM / 2 + 1 || pushed <= 0) continue;
      const byX = dx * pushed;
      const byY = dy * pushed;
      if ([middleX + byX, middleY + byY].some((mm) => mm < 0 || mm > BED_MM)) this.standing.delete(name);
      else
        this.standing.set(name, {
          ...extent,
          left: left + byX,
          right: right + byX,
          front: front + byY,
          back: back + byY,
        });
    }
  }
}

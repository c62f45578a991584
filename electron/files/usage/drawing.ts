/**
 * Draws the picture of a plate from its moves.
 *
 * Skirts, brims, supports and towers are left out by the slicer's comments. Without such comments, the first 0.4 mm of
 * a taller print is left out.
 */
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import type { Thumbnail } from '../slicer/thumbnails.ts';
import type { Section } from './deposits.ts';
import type { Head } from './head.ts';
import { HeightMap } from './height-map.ts';
import { paint } from './picture.ts';

/** No printer reaches this far from its origin. */
const MAX_MM = 3000;
/** Purge lines and skirts are no higher than this. */
const FIRST_LAYER_MM = 0.4;
const CIRCLE = 2 * Math.PI;
const RADIANS_PER_LINE = 0.1;
/** The work that drawing may take, in pixels: a few seconds, and some more for each move. */
const BUDGET = { initial: 5e8, perMove: 50, perLine: 20 };
const AIDS = /skirt|brim|raft|support|tower|pillar|shield/i;

export class Drawing {
  /** The slicer's last comment on what is being printed. */
  #feature: 'unknown' | 'part' | 'aid' = 'unknown';
  #map: HeightMap | null = null;
  /** How certain it is that the moves in the map print a part. A more certain move starts a new map. */
  #certainty = -1;
  #budget = BUDGET.initial;

  /** Takes a comment such as `;TYPE:Skirt`. */
  setFeature(comment: string): void {
    this.#feature = AIDS.test(comment) ? 'aid' : 'part';
  }

  /** Draws the move that `head` has just made. */
  add(head: Head, section: Section, tool: number): void {
    const { fromX, fromY, x, y, heightMm: z, turn, i, j } = head;
    const reach = Math.max(Math.abs(fromX), Math.abs(fromY), Math.abs(x), Math.abs(y), z);
    if (this.#feature === 'aid' || !(reach < MAX_MM && z > 0)) return;
    const isInLayer = section === 'part';
    const certainty =
      2 * Number(isInLayer) + Number(z > FIRST_LAYER_MM || (isInLayer && this.#feature === 'part'));
    this.#budget += BUDGET.perMove;
    if (certainty < this.#certainty || this.#budget < 0) return;
    if (certainty > this.#certainty || this.#map === null) this.#map = new HeightMap();
    this.#certainty = certainty;

    let lastX = fromX;
    let lastY = fromY;
    const radius = turn === 0 ? 0 : Math.hypot(i, j);
    if (radius > 0 && radius < MAX_MM) {
      const start = Math.atan2(-j, -i);
      const between = (turn * (Math.atan2(y - fromY - j, x - fromX - i) - start) + 2 * CIRCLE) % CIRCLE;
      // An arc that ends where it starts is a full circle.
      const sweep = between > 1e-9 ? between : CIRCLE;
      for (let angle = RADIANS_PER_LINE; angle < sweep; angle += RADIANS_PER_LINE) {
        const nextX = fromX + i + radius * Math.cos(start + turn * angle);
        const nextY = fromY + j + radius * Math.sin(start + turn * angle);
        this.#budget -= BUDGET.perLine + this.#map.line(lastX, lastY, nextX, nextY, z, tool);
        lastX = nextX;
        lastY = nextY;
      }
    }
    this.#budget -= BUDGET.perLine + this.#map.line(lastX, lastY, x, y, z, tool);
  }

  /** Undefined if nothing was drawn. */
  async finish(filaments: readonly PlateFilament[]): Promise<Thumbnail | undefined> {
    return this.#map === null ? undefined : paint(this.#map, filaments);
  }
}

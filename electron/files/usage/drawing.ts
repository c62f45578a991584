/**
 * Draws the picture of a plate from its moves.
 *
 * Skirts, brims, supports and towers are left out by the slicer's comments. Without such comments, the first 0.4 mm of
 * a taller print is left out.
 */
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import type { Thumbnail } from '../slicer/thumbnails.ts';
import type { Section } from './deposits.ts';
import { type Head, MAX_REACH_MM } from './head.ts';
import { HeightMap } from './height-map.ts';
import { paint } from './picture.ts';

/** Purge lines and skirts are no higher than this. */
const FIRST_LAYER_MM = 0.4;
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
    const { fromX, fromY, x, y, heightMm: z } = head;
    const reach = Math.max(Math.abs(fromX), Math.abs(fromY), Math.abs(x), Math.abs(y), z);
    if (this.#feature === 'aid' || !(reach < MAX_REACH_MM && z > 0)) return;
    const isInLayer = section === 'part';
    const certainty =
      2 * Number(isInLayer) + Number(z > FIRST_LAYER_MM || (isInLayer && this.#feature === 'part'));
    this.#budget += BUDGET.perMove;
    if (certainty < this.#certainty || this.#budget < 0) return;
    if (certainty > this.#certainty || this.#map === null) this.#map = new HeightMap();
    this.#certainty = certainty;

    const map = this.#map;
    head.trace((x0, y0, x1, y1) => (this.#budget -= BUDGET.perLine + map.line(x0, y0, x1, y1, z, tool)));
  }

  /** Undefined if nothing was drawn. */
  async finish(filaments: readonly PlateFilament[]): Promise<Thumbnail | undefined> {
    return this.#map === null ? undefined : paint(this.#map, filaments);
  }
}

/** Where a plate's layers lay down filament. Start code is left out, since it may prime the nozzle beside the bed. */
import { Hull, type Outline } from '../slicer/hull.ts';
import type { Section } from './deposits.ts';
import type { Head } from './head.ts';

export type Outlines = Readonly<{
  whole: Outline;
  /** The objects and their supports, without the skirt and brim. */
  bodies: Outline;
}>;

export class Outliner {
  readonly #whole = new Hull();
  readonly #bodies = new Hull();
  #isRim = false;

  /** Takes a comment such as `;TYPE:Skirt/Brim`. */
  setFeature(comment: string): void {
    this.#isRim = /skirt|brim/i.test(comment);
  }

  /** Takes the move that `head` has just made. */
  add(head: Head, section: Section): void {
    if (section === 'custom') return;
    const hull = this.#isRim ? this.#whole : this.#bodies;
    hull.add(head.fromX, head.fromY);
    if (head.turn === 0) hull.add(head.x, head.y);
    else head.trace((_fromX, _fromY, x, y) => hull.add(x, y));
  }

  finish(): Outlines {
    const bodies = this.#bodies.outline();
    for (const [x, y] of bodies) this.#whole.add(x, y);
    return { whole: this.#whole.outline(), bodies };
  }
}

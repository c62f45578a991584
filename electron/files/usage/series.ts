/** Series that are recorded in bounded memory, however long the file is. Their places are still offsets. */
import { sumBy } from '#shared/lib/arrays.ts';
import type { Series } from '../../api/usage-profile.ts';

/** A counter remembers between half as many levels and this many, so it is off by at most 0.05% of its total. */
const MAX_LEVELS = 4096;
/** The error that simplifying adds at least, as a share of a counter's total. */
const MIN_TOLERANCE = 0.0003;

/** A growing length. It remembers where it passed each multiple of a step, and doubles the step when it has too many. */
export class Counter {
  mm = 0;
  #stepMm = 0.001;
  #nextMm = 0;
  readonly #offsets: number[] = [];
  #end = 0;

  /** Adds a positive length, spread evenly between two offsets. */
  add(mm: number, start: number, end: number): void {
    this.mm += mm;
    this.#end = end;
    if (this.mm <= this.#nextMm) return;
    while (this.mm > this.#stepMm * MAX_LEVELS) {
      this.#stepMm *= 2;
      const offsets = this.#offsets;
      for (let level = 0; level < offsets.length; level += 2) offsets[level / 2] = offsets[level] ?? 0;
      offsets.length = Math.ceil(offsets.length / 2);
    }
    while ((this.#nextMm = this.#offsets.length * this.#stepMm) < this.mm)
      this.#offsets.push(end - ((end - start) * (this.mm - this.#nextMm)) / mm);
  }

  toSeries(): Series {
    const values = this.#offsets.map((_, level) => level * this.#stepMm);
    return { places: this.#offsets.concat(this.#end), values: values.concat(this.mm) };
  }
}

/** Leaves out the points that are within `tolerance`, a share of the total, of a straight line. Both ends stay. */
function simplify({ places, values }: Series, tolerance: number): Series {
  const slackMm = tolerance * (values.at(-1) ?? 0);
  const kept = [0];
  let anchor = 0;
  let minSlope = -Infinity;
  let maxSlope = Infinity;
  for (let n = 1; n < places.length; n++) {
    const dx = (places[n] ?? 0) - (places[anchor] ?? 0);
    const dy = (values[n] ?? 0) - (values[anchor] ?? 0);
    if (dy / dx < minSlope || dy / dx > maxSlope) {
      // Look at this point again, from the one before it.
      anchor = --n;
      minSlope = -Infinity;
      maxSlope = Infinity;
      kept.push(anchor);
    } else {
      minSlope = Math.max(minSlope, (dy - slackMm) / dx);
      maxSlope = Math.min(maxSlope, (dy + slackMm) / dx);
    }
  }
  kept.push(places.length - 1);
  return { places: kept.map((n) => places[n] ?? 0), values: kept.map((n) => values[n] ?? 0) };
}

/**
 * Replaces each item's counter by a series, as exactly as a total of `maxPoints` allows. `maxPoints` must be at least
 * two per item.
 */
export function simplifyAll<T extends Readonly<{ counter: Counter }>>(
  items: readonly T[],
  maxPoints: number,
): (Omit<T, 'counter'> & Series)[] {
  const finest = items.map(({ counter, ...rest }) => ({
    ...rest,
    ...simplify(counter.toSeries(), MIN_TOLERANCE),
  }));
  const isTooLarge = (all: readonly Series[]) => sumBy(all, ({ places }) => places.length) > maxPoints;
  let all = finest;
  for (let tolerance = MIN_TOLERANCE; tolerance < 2 && isTooLarge(all); tolerance *= 1.3)
    all = finest.map((item) => ({ ...item, ...simplify(item, tolerance) }));
  return all;
}

/** A value that changes in steps. Beyond `maxPoints`, the shortest steps are merged into the next. */
export class Steps implements Series {
  places: number[] = [];
  values: number[] = [];
  readonly #maxPoints: number;
  #minLength = 0;

  constructor(maxPoints: number) {
    this.#maxPoints = maxPoints;
  }

  set(offset: number, value: number): void {
    const { places, values } = this;
    if (value === values.at(-1)) return;
    if (offset - (places.at(-1) ?? -Infinity) > this.#minLength) places.push(offset);
    values[places.length - 1] = value;
    if (places.length <= this.#maxPoints) return;
    this.places = [];
    this.values = [];
    this.#minLength = (1.5 * offset) / this.#maxPoints;
    places.forEach((place, index) => this.set(place, values[index] ?? value));
  }
}

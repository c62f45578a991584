/** Series that are recorded in bounded memory, however long the file is. Their places are still offsets. */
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
  #offsets: number[] = [];
  #end = 0;

  /** Adds a positive length, spread evenly between two offsets. */
  add(mm: number, start: number, end: number): void {
    this.mm += mm;
    this.#end = end;
    if (this.mm <= this.#nextMm) return;
    while (this.mm > this.#stepMm * MAX_LEVELS) {
      this.#stepMm *= 2;
      this.#offsets = this.#offsets.filter((_, level) => level % 2 === 0);
    }
    while ((this.#nextMm = this.#offsets.length * this.#stepMm) < this.mm)
      this.#offsets.push(end - ((end - start) * (this.mm - this.#nextMm)) / mm);
  }

  /** Leaves out the points that are within `tolerance`, a share of the total, of a straight line. Both ends are exact. */
  simplify(tolerance: number): Series {
    const last = this.#offsets.length;
    const x = (level: number) => this.#offsets[level] ?? this.#end;
    const y = (level: number) => (level < last ? level * this.#stepMm : this.mm);
    const slackMm = tolerance * this.mm;
    const kept = [0];
    let [anchor, minSlope, maxSlope] = [0, -Infinity, Infinity];
    for (let level = 1; level <= last; level++) {
      const slope = (y(level) - y(anchor)) / (x(level) - x(anchor));
      if (slope < minSlope || slope > maxSlope) {
        [anchor, minSlope, maxSlope] = [level - 1, -Infinity, Infinity];
        kept.push(anchor);
      }
      const [dx, dy] = [x(level) - x(anchor), y(level) - y(anchor)];
      minSlope = Math.max(minSlope, (dy - slackMm) / dx);
      maxSlope = Math.min(maxSlope, (dy + slackMm) / dx);
    }
    kept.push(last);
    return { places: kept.map(x), values: kept.map(y) };
  }
}

/** Replaces each item's counter by a series, as exactly as `maxPoints` in all allow. That must be two for each. */
export function simplifyAll<T extends Readonly<{ counter: Counter }>>(
  items: readonly T[],
  maxPoints: number,
): (Omit<T, 'counter'> & Series)[] {
  for (let tolerance = MIN_TOLERANCE; ; tolerance *= 1.5) {
    const all = items.map(({ counter, ...rest }) => ({ ...rest, ...counter.simplify(tolerance) }));
    if (tolerance > 1 || all.reduce((sum, { places }) => sum + places.length, 0) <= maxPoints) return all;
  }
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
    [this.places, this.values, this.#minLength] = [[], [], (1.5 * offset) / this.#maxPoints];
    places.forEach((place, index) => this.set(place, values[index] ?? value));
  }
}

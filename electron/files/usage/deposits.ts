/**
 * What a plate's moves leave on the build plate.
 *
 * Moves before the first layer, in custom G-code or in a filament change print no part. A wipe tower counts for the
 * height, but not for the end of the last layer.
 */
import type { PlateScan } from '#shared/domain/files/schema.ts';
import { Footprints } from './footprints.ts';
import type { Head } from './head.ts';

/** More filament than the start and end code of one print lay down. Bambu Lab's calibration lines take 110 mm. */
export const MAX_PRIMING_MM = 400;
/** Thicker than the layers of any desktop printer. */
const MAX_LAYER_MM = 1.5;
/** The share by which the repeats of a plate may differ in length. */
export const REPEAT_TOLERANCE = 0.05;

/** What the slicer's comments say is being printed. `custom` is start code, end code and anything unmarked. */
export type Section = 'part' | 'tower' | 'custom';

export type Shape = PlateScan &
  Readonly<{
    /**
     * How often printing begins at the bottom: once for each plate, and for each object that is printed in turn.
     * Null for a single layer, which never leaves the bottom.
     */
    passes: number | null;
    /** Whether the print rises layer by layer, so that none of its moves can be missing or hidden in macros. */
    isContinuous: boolean;
  }>;

function widen(range: [number, number], value: number): void {
  if (value < range[0]) range[0] = value;
  if (value > range[1]) range[1] = value;
}

/** A series of moves that lay down filament. */
class Deposit {
  mm = 0;
  /** NaN once a move has been at an unknown height. */
  topMm = -Infinity;
  /** The most that `topMm` has grown at once. */
  largestRiseMm = 0;
  passes = 1;
  /** The offset after the last move. */
  end = 0;
  /** The lowest and highest X and Y. A move with an unknown coordinate changes neither. */
  readonly xs: [number, number] = [Infinity, -Infinity];
  readonly ys: [number, number] = [Infinity, -Infinity];
  #first: Readonly<{ x: number; y: number; z: number }> | undefined;
  #lastZ = NaN;
  #hasRisen = false;
  #starts = 1;
  #firstPassMm = 0;

  /** Objects that are printed one after another stand apart, so only a repeat comes back down to the first move. */
  get repeats(): number {
    const isEven = Math.abs(this.#firstPassMm * this.#starts - this.mm) <= this.mm * REPEAT_TOLERANCE;
    return isEven ? this.#starts : 1;
  }

  get isFlat(): boolean {
    return this.topMm > 0 && this.passes === 1 && !this.#hasRisen;
  }

  raise({ heightMm }: Head): void {
    if (heightMm <= this.topMm) return;
    // Start code may prime the nozzle wherever homing has left it.
    if (this.topMm === -Infinity) this.topMm = Number.isNaN(heightMm) ? -Infinity : heightMm;
    else {
      this.largestRiseMm = Math.max(this.largestRiseMm, heightMm - this.topMm);
      this.topMm = Math.max(this.topMm, heightMm);
    }
  }

  add(head: Head, mm: number, byte: number): void {
    const { x, y, z } = head;
    const first = (this.#first ??= { x, y, z });
    const isAtStart = z === first.z && Object.is(x, first.x) && Object.is(y, first.y);
    // Priming lines and first layers differ in height, so any long way down begins a pass.
    if (this.#hasRisen && (isAtStart || z <= this.#lastZ / 2)) {
      this.#hasRisen = false;
      this.passes++;
      this.#lastZ = NaN;
      if (isAtStart) {
        this.#firstPassMm ||= this.mm;
        this.#starts++;
      }
    }
    // The first moves of a repeat may only undo the retraction that ended the last one.
    if (mm === 0) return;
    this.#hasRisen ||= z > this.#lastZ;
    this.#lastZ = z;
    this.mm += mm;
    this.raise(head);
    widen(this.xs, x);
    widen(this.ys, y);
    this.end = byte;
  }
}

export class Deposits {
  section: Section = 'custom';
  readonly footprints = new Footprints();
  readonly #parts = new Deposit();
  readonly #custom = new Deposit();

  /** Records an extruding move that takes `mm` of new filament, ends where `head` is, and is followed by the offset `byte`. */
  add(head: Head, mm: number, byte: number): void {
    if (this.section !== 'custom' && mm > 0) this.footprints.add(head);
    if (this.section !== 'tower') (this.section === 'part' ? this.#parts : this.#custom).add(head, mm, byte);
    else if (mm > 0) this.#parts.raise(head);
  }

  finish(sizeBytes: number): Shape & Readonly<{ lastLayerEnd: number | null }> {
    const parts = this.#parts;
    const custom = this.#custom;
    // Comments are believed only as long as they account for nearly all of the filament.
    const isMarked = parts.mm > 0 && custom.mm <= MAX_PRIMING_MM * parts.repeats;
    const topMm = isMarked ? parts.topMm : Math.max(parts.topMm, custom.topMm);
    const end = isMarked ? parts.end : Math.max(parts.end, custom.end);
    const { repeats, passes, isFlat, largestRiseMm } = parts.mm > 0 ? parts : custom;
    const footprint = [parts.xs, parts.ys];
    return {
      heightMm: topMm >= 0.001 ? Math.round(topMm * 1000) / 1000 : null,
      repeats,
      // Without comments, a priming line would count as a part.
      ...(isMarked && footprint.flat().every(Number.isFinite) && { footprint }),
      objects: isMarked ? this.footprints.finish() : [],
      passes: isFlat ? null : passes,
      isContinuous: largestRiseMm > 0 && largestRiseMm <= MAX_LAYER_MM,
      lastLayerEnd: end > 0 ? Math.min(end / sizeBytes, 1) : null,
    };
  }
}

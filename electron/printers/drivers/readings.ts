/**
 * Tells a printer's readings, which can wait, from its events, which cannot. A reading changes nothing but the
 * `FIGURES`. See docs/development/printing.md.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { isSameValue } from '#shared/domain/canonical.ts';

/** How often held readings are passed on. */
export const READING_MS = 2_000;
/** Readings this far apart, as a polled printer's are, gain nothing from being held. */
const SPARSE_MS = 1_400;

export const FIGURES = {
  temperatures: true,
  progress: true,
  elapsedSeconds: true,
  remainingSeconds: true,
  layer: true,
  filamentUsedMm: true,
  filePosition: true,
} as const;
type Figures = Pick<PrinterReport, keyof typeof FIGURES>;

/** Whether a figure has merely moved on. A reset is an event, because the value before it counts. A retraction is none. */
const hasMovedOn = (before: unknown, after: unknown): boolean =>
  before === after || (typeof before === 'number' && typeof after === 'number' && after >= before / 2);

/** `report` with the figures of a later reading. They are named one by one, because a second spread is slow. */
export const withFigures = <T extends Figures>(report: T, figures: Figures): T => ({
  ...report,
  temperatures: figures.temperatures,
  progress: figures.progress,
  elapsedSeconds: figures.elapsedSeconds,
  remainingSeconds: figures.remainingSeconds,
  layer: figures.layer,
  filamentUsedMm: figures.filamentUsedMm,
  filePosition: figures.filePosition,
});

const hasSameTargets = ({ temperatures: before }: Figures, { temperatures: after }: Figures) =>
  before.length === after.length &&
  after.every(
    ({ heater, target }, index) =>
      heater === before[index]?.heater && isSameValue(target, before[index].target),
  );

function differsOnlyIn<T extends object>(before: T, after: T, figures: object): boolean {
  let missing = Object.keys(before).length;
  for (const field in after) {
    const value = before[field];
    if (value !== undefined || field in before) missing -= 1;
    if (value !== after[field] && !(field in figures) && !isSameValue(value, after[field])) return false;
  }
  if (missing === 0) return true;
  for (const field in before)
    if (before[field] !== undefined && !(field in after) && !(field in figures)) return false;
  return true;
}

/** @param figures the fields that a reading may change */
export function isReading<T extends PrinterReport>(before: T, after: T, figures: object = FIGURES): boolean {
  return (
    differsOnlyIn(before, after, figures) &&
    hasSameTargets(before, after) &&
    hasMovedOn(before.progress, after.progress) &&
    hasMovedOn(before.elapsedSeconds, after.elapsedSeconds) &&
    hasMovedOn(before.layer, after.layer) &&
    hasMovedOn(before.filamentUsedMm, after.filamentUsedMm) &&
    hasMovedOn(before.filePosition?.byte, after.filePosition?.byte)
  );
}

/** Holds one connection's latest reading until `flush`. An event goes through at once, after the reading before it. */
export class ReadingBuffer {
  readonly #pass: (report: PrinterReport, isEvent: boolean) => void;
  /** The latest report, and when it came in monotonic ms. */
  #latest: Readonly<{ report: PrinterReport; at: number }> | null = null;
  #held: PrinterReport | null = null;

  constructor(pass: (report: PrinterReport, isEvent: boolean) => void) {
    this.#pass = pass;
  }

  add(report: PrinterReport): void {
    const before = this.#latest;
    const at = performance.now();
    this.#latest = { report, at };
    if (before !== null && isReading(before.report, report)) {
      this.#held = report;
      if (at - before.at >= SPARSE_MS) this.flush();
    } else {
      this.flush();
      this.#pass(report, true);
    }
  }

  flush(): void {
    const held = this.#held;
    this.#held = null;
    if (held !== null) this.#pass(held, false);
  }
}

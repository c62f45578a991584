/** What a print's last checkpoint is worth when a person ends the print before its printer has. */
import type { Print, Printer } from '../model.ts';
import { sumOf } from '../quantities.ts';
import { shareOut } from './booking.ts';
import { type Figure, type Reading, worstSource } from './figures.ts';

/**
 * The print went on after the checkpoint, so its figures are estimates, and a finished print has used at least what
 * was planned for the parts that were not skipped. The reading of a run that is over is returned as it is.
 */
export function readingWhenEnded(
  print: Print,
  printer: Printer | undefined,
  isDone: boolean,
): Reading | null {
  const { reading, attempt, materials, parts } = print;
  if (reading === null || (attempt === null && printer?.connection?.external?.print !== print.id))
    return reading;
  const printed = isDone ? 1 - Math.min(1, reading.skippedParts / parts) : 0;
  let usage: readonly Figure[] = reading.usage;
  for (const { tool, weightMg } of materials) {
    const figures = usage.filter((one) => one.tool === tool);
    const mg = Math.max(sumOf(figures, 'usedMg'), Math.round(printed * weightMg));
    // The rest came from the spool that fed last.
    const last = figures.at(-1);
    const lastMg = mg - sumOf(figures.slice(0, -1), 'usedMg');
    usage = shareOut(
      usage,
      (one) => one === last,
      lastMg,
      worstSource([...figures, { source: 'estimated' }]),
    );
  }
  return {
    ...reading,
    usage,
    duration: isDone ? null : reading.duration && { ...reading.duration, source: 'estimated' },
  };
}

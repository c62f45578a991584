import type { Program } from '../../../printers/simulator/program.ts';
import { extrudedMm, type UsageProfile } from '../profile.ts';

const SAMPLES = 300;

/** How far a profile ever is from the simulated printer's reading of the same G-code, as a share of a tool's total. */
export function largestError(
  profile: UsageProfile,
  { steps }: Program,
  skipped: readonly string[] = [],
): number {
  // The simulator measures from the first command to the last.
  const first = profile.percentages.places[0] ?? 0;
  const last = profile.percentages.places.at(-1) ?? 1;
  const truth = new Map<number, number>();
  let largest = 0;
  steps.forEach(({ end, tool, object, mm }, n) => {
    if (object === null || !skipped.includes(object)) truth.set(tool, (truth.get(tool) ?? 0) + mm);
    if ((steps.length - 1 - n) % Math.ceil(steps.length / SAMPLES) !== 0) return;
    const used = extrudedMm(profile, 0, first + end * (last - first), skipped);
    for (const usedTool of new Set([...truth.keys(), ...used.keys()])) {
      const errorMm = Math.abs((used.get(usedTool) ?? 0) - (truth.get(usedTool) ?? 0));
      if (errorMm > 0) largest = Math.max(largest, errorMm / (profile.totalMm.get(usedTool) ?? 0));
    }
  });
  return largest;
}

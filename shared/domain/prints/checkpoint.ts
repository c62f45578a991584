/** Turns a print's last checkpoint into final figures, when a person ends the print before its printer has. */
import type { Print } from '../model.ts';
import type { Reading } from './usage-schema.ts';
import { isUncertain, worstSource } from './usage.ts';

/**
 * The reading to book. A finished print has used the whole file. For a job without a file, an uncertain
 * reading is dropped, since the job's planned weight is better.
 */
export function readingWhenEnded({ reading, recordOnly }: Print, isDone: boolean): Reading | null {
  if (reading === null || !isDone) return reading;
  const whole = { ...reading, ...reading.ifDone };
  return recordOnly && isUncertain(worstSource(whole.usage)) ? { ...whole, usage: [] } : whole;
}

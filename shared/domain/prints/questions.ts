/** What a person should check about an ended print. Every screen asks this function. */
import type { Print } from './schema.ts';
import { isBetter, worstSource } from './usage.ts';
import { disputedSpools } from './reports.ts';
import type { UsageQuestion } from './usage-schema.ts';

/**
 * The open questions about a print. One that was recorded by hand has a question only if a Spoolman client
 * reported another spool.
 */
export function usageQuestions(print: Print): UsageQuestion[] {
  const { outcome, usage, attempt, outside, reviewed, withoutSpool } = print;
  const hasRun = outside !== null || (attempt !== null && usage.length > 0);
  if (outcome === 'running' || reviewed) return [];
  const questions: UsageQuestion[] = disputedSpools(print).length > 0 ? ['reportedSpool'] : [];
  if (!hasRun) return questions;
  if (isBetter('computed', worstSource(usage))) questions.push('amount');
  if (usage.some(({ spool, slot, usedMg }) => spool === null && usedMg > 0 && !withoutSpool.includes(slot)))
    questions.push('spool');
  if (outcome === 'unknown') questions.push('outcome');
  return questions;
}

/** What a person should check about an ended print. Every screen asks this function. */
import type { Print } from '../model.ts';
import { isBetter, worstSource } from './figures.ts';

/** `amount` was guessed or estimated. `spool` means that some filament was charged to none. */
export const USAGE_QUESTIONS = ['amount', 'spool', 'outcome'] as const;
export type UsageQuestion = (typeof USAGE_QUESTIONS)[number];

/** A print that is recorded by hand has none, because a person has ended it. */
export function usageQuestions({ outcome, usage, attempt, outside, reviewed }: Print): UsageQuestion[] {
  const hasRun = outside !== null || (attempt !== null && usage.length > 0);
  if (outcome === 'running' || reviewed || !hasRun) return [];
  const questions: UsageQuestion[] = [];
  if (isBetter('computed', worstSource(usage))) questions.push('amount');
  if (usage.some(({ spool, usedMg }) => spool === null && usedMg > 0)) questions.push('spool');
  if (outcome === 'unknown') questions.push('outcome');
  return questions;
}

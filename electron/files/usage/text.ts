/** Reads the few lines that the scanner turns into strings. */
import { duration } from '../slicer/fields.ts';
import type { Section } from './deposits.ts';

/** The numeric parameters after a code, by their letter in upper case. */
export function parameters(text: string): Partial<Record<string, number>> {
  const words = text.replace(/;.*/, '').matchAll(/([A-Z])(-?[\d.]+)/gi);
  return Object.fromEntries(
    Array.from(words, ([, letter = '', value]) => [letter.toUpperCase(), Number(value)]),
  );
}

/** The name that Moonraker's object processing gives to the object of a comment. */
export const processedName = (text: string) => text.replace(/[^\p{L}\p{N}_]+/gu, '_').replace(/^_+|_+$/g, '');

export function sectionOf(comment: string): Section {
  if (/^;TIME_ELAPSED|: ?custom$/i.test(comment)) return 'custom';
  return /(?:wipe|prime).tower/i.test(comment) ? 'tower' : 'part';
}

/** The time at the end of a comment, in seconds or with units. NaN if there is none. */
export function secondsOf(comment: string): number {
  const time = comment.replace(/.*[:=]/, '');
  return duration(time) ?? parseFloat(time);
}

/** Translatable errors for third-party records. Their zod schemas use an issue kind as the error message. */
import type { z } from 'zod';
import { type Said, said } from '../contract/file-flaws.ts';

const NAMES = ['id', 'text', 'number', 'grams', 'time', 'flag', 'record', 'status', 'oneStatus'] as const;
type Name = (typeof NAMES)[number];

/** Type-checks an issue kind for use as a zod error message. */
export const mustBe = (name: Name): Name => name;

/** Converts an issue from a schema that uses `mustBe`. */
export function fieldSaid({ message }: z.core.$ZodIssue): Said {
  const kind = NAMES.find((name) => name === message);
  return kind === undefined ? { message } : said('shape', { shape: { kind } });
}

/** Translatable errors for third-party records. Their zod schemas use an issue kind as the error message. */
import type { z } from 'zod';
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';

const KINDS = ['id', 'text', 'number', 'grams', 'time', 'flag', 'record', 'status', 'unknownStatus'] as const;
type Kind = (typeof KINDS)[number];

/** Type-checks an issue kind for use as a zod error message. */
export const mustBe = (name: Kind): Kind => name;

/** Converts an issue from a schema that uses `mustBe`. */
export function fieldIssueMessage({ message }: z.core.$ZodIssue): FileMessage {
  const kind = KINDS.find((name) => name === message);
  return kind === undefined ? { message } : fileMessage('shape', { shape: { kind } });
}

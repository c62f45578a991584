/** Messages sent as a code plus parameters, so that each client can translate them. */
import { z } from 'zod';

/**
 * A code read from disk or from another process. The writer may be a newer version, so the code may be
 * unknown.
 */
export const MessageCode = z.object({ code: z.string(), params: z.record(z.string(), z.unknown()) });
export type MessageCode = Readonly<{ code: string; params: Readonly<Record<string, unknown>> }>;

/**
 * A code that accompanies an English sentence. A malformed code is dropped, leaving the sentence as the
 * fallback.
 */
export const OptionalMessageCode = MessageCode.optional().catch(undefined);

/** Returns the `{{placeholder}}` names in a catalogue text. */
export function placeholderNames(text: string): readonly string[] {
  return [...text.matchAll(/\{\{(\w+)\}\}/g)].map(([, name = '']) => name);
}

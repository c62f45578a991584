/** Messages sent as a code plus parameters, so that each client can translate them. */
import { z } from 'zod';

/**
 * A code read from disk or from another process. The writer may be a newer version, so the code may be
 * unknown.
 */
export const Coded = z.object({ code: z.string(), params: z.record(z.string(), z.unknown()) });
export type Coded = Readonly<{ code: string; params: Readonly<Record<string, unknown>> }>;

/**
 * A code that accompanies an English sentence. A malformed code is dropped, leaving the sentence as the
 * fallback.
 */
export const CodedBeside = Coded.optional().catch(undefined);

/** Returns the `{{placeholder}}` names in a catalogue text. */
export function blanksOf(text: string): readonly string[] {
  return [...text.matchAll(/\{\{(\w+)\}\}/g)].map(([, name = '']) => name);
}

/**
 * Schemas as code of their own (`z.compile`), for what every workstation reads with every change. They take and give what the
 * schemas do that they are made of, and leave it to those to say what is wrong. Not for pages, which may not make code.
 */
import { z } from 'zod';
import { field } from './activity.ts';
import { batchOf, CommandSchema, OPTIONS, SingleSchema } from './commands.ts';

/** Compiles the schema when it is first asked for: a start waits for none, and what is never used costs nothing. */
export function compiled<S extends z.ZodType>(schema: S): () => S {
  let made: S | undefined;
  return () => (made ??= z.compile(schema));
}

type Option = z.ZodType & Readonly<{ shape: Readonly<{ type: z.ZodLiteral<string> }> }>;

/**
 * A union of which each option is compiled by itself: all commands at once would hold the event loop for 100 ms. Lazy, so
 * that a compiled schema that has it as a field calls it as it is.
 */
function byType<O, I>(union: z.ZodType<O, I>, options: readonly Option[]): z.ZodType<O, I> {
  const parsers = new Map<unknown, () => Option>(options.map((one) => [one.shape.type.value, compiled(one)]));
  const parse = (input: unknown) => {
    const type = typeof input === 'object' && input !== null ? field(input, 'type') : undefined;
    const parsed = parsers.get(type)?.().safeParse(input);
    return parsed?.success === true ? (parsed.data as O) : z.INVALID;
  };
  return z.lazy(() => z.withParser(union, parse));
}

/** `SingleSchema`, compiled. */
export const CompiledSingle = byType(SingleSchema, OPTIONS);
/** `CommandSchema`, compiled. */
export const CompiledCommand = byType(CommandSchema, [...OPTIONS, batchOf(CompiledSingle)]);

/** Validates a form against its schema, preserving the raw issues so fields can localise them. */
import type { FieldError, FieldErrors, Resolver, ResolverOptions } from 'react-hook-form';
import type { z } from 'zod';

export type Values = Record<string, string>;

/** A field error. `issue` is set if it came from the schema. */
export type Wrong = FieldError & Readonly<{ issue?: z.core.$ZodIssue }>;

/** A partly filled date input reports an empty value. Substitutes one that fails validation. */
function halfTyped(fields: ResolverOptions<Values>['fields']): Values {
  const half = Object.entries(fields).filter(([, { ref }]) => 'validity' in ref && ref.validity.badInput);
  return Object.fromEntries(half.map(([name]) => [name, '?']));
}

/** Creates a `react-hook-form` resolver that reports the first issue of each field. */
export function resolverOf<Body>(schema: z.ZodType<Body>): Resolver<Values, unknown, Body> {
  return (values, _context, { fields }) => {
    const parsed = schema.safeParse({ ...values, ...halfTyped(fields) });
    if (parsed.success) return { values: parsed.data, errors: {} };
    const errors: Record<string, Wrong> = {};
    for (const issue of parsed.error.issues) {
      const name = String(issue.path[0] ?? 'root');
      errors[name] ??= { type: issue.code, message: issue.message, issue };
    }
    return { values: {}, errors: errors as FieldErrors<Values> };
  };
}

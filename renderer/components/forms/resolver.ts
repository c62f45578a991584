/** Validates a form against its schema, preserving the raw issues so fields can localise them. */
import type { FieldError, FieldErrors, Resolver, ResolverOptions } from 'react-hook-form';
import type { z } from 'zod';

export type Values = Record<string, string>;

/** A field error. `issue` is set if it came from the schema. */
export type FormFieldError = FieldError & Readonly<{ issue?: z.core.$ZodIssue }>;

/** A partly filled date input reports an empty value. Substitutes one that fails validation. */
function incompleteDates(fields: ResolverOptions<Values>['fields']): Values {
  const incomplete = Object.entries(fields).filter(
    ([, { ref }]) => 'validity' in ref && ref.validity.badInput,
  );
  return Object.fromEntries(incomplete.map(([name]) => [name, '?']));
}

/** Creates a `react-hook-form` resolver that reports the first issue of each field. */
export function createResolver<Body>(schema: z.ZodType<Body>): Resolver<Values, unknown, Body> {
  return (values, _context, { fields }) => {
    const parsed = schema.safeParse({ ...values, ...incompleteDates(fields) });
    if (parsed.success) return { values: parsed.data, errors: {} };
    const errors: Record<string, FormFieldError> = {};
    for (const issue of parsed.error.issues) {
      const name = String(issue.path[0] ?? 'root');
      errors[name] ??= { type: issue.code, message: issue.message, issue };
    }
    return { values: {}, errors: errors as FieldErrors<Values> };
  };
}

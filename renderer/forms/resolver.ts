/** Checks a form by its schema and keeps each issue as it is, for the field to say it in the user's language. */
import type { FieldError, FieldErrors, Resolver, ResolverOptions } from 'react-hook-form';
import type { z } from 'zod';

export type Values = Record<string, string>;

/** An error of a field; `issue` where a schema found it. */
export type Wrong = FieldError & Readonly<{ issue?: z.core.$ZodIssue }>;

/** A field for a date says that it is empty while a part is missing. Here it holds something, which no schema takes. */
function halfTyped(fields: ResolverOptions<Values>['fields']): Values {
  const half = Object.entries(fields).filter(([, { ref }]) => 'validity' in ref && ref.validity.badInput);
  return Object.fromEntries(half.map(([name]) => [name, '?']));
}

/** The first issue of each field, as `react-hook-form` takes them. */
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

import type { z } from 'zod';

/** Callers fix issues one at a time, so reporting a few is enough. */
const MAX_ISSUES = 5;

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a finite number',
  int: 'a whole number',
  boolean: 'true or false',
  object: 'a JSON object',
  array: 'a list',
};

/** Formats one validation issue for the client. */
export function formatIssue(issue: z.core.$ZodIssue): string {
  if (issue.code === 'invalid_type') return `must be ${TYPE_NAMES[issue.expected] ?? issue.expected}`;
  if (issue.code === 'invalid_value') return `must be one of ${issue.values.map(String).join(', ')}`;
  if (issue.code === 'invalid_union') return 'does not match any accepted format';
  return issue.message;
}

/** Formats issues on one line as `path.to.field: message`, joined by `; `. */
export function formatIssues(error: Readonly<{ issues: readonly z.core.$ZodIssue[] }>): string {
  const messages = error.issues.slice(0, MAX_ISSUES).map((issue) => {
    const path = issue.path.map(String).join('.');
    return path ? `${path}: ${formatIssue(issue)}` : formatIssue(issue);
  });
  return messages.join('; ');
}

/** Turns the zod validator's errors into 400 responses that name each invalid field. */
import type {
  FastifyBaseLogger,
  FastifyInstance,
  FastifyRequest,
  RawReplyDefaultExpression,
  RawRequestDefaultExpression,
  RawServerDefault,
} from 'fastify';
import { hasZodFastifySchemaValidationErrors, type ZodTypeProvider } from 'fastify-type-provider-zod';
import type { z } from 'zod';
import { formatIssue as formatSchemaIssue } from '../../api/clients/format-issues.ts';
import { HttpError } from '../errors.ts';

/** A Fastify instance whose handlers are typed by their zod schemas. */
export type ZodApp = FastifyInstance<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  FastifyBaseLogger,
  ZodTypeProvider
>;

type Issue = z.core.$ZodIssue;
type RequestPart = 'Path' | 'Query' | 'Header' | 'Body';
type FieldError = Readonly<{ path: string; message: string }>;

/** The first part of a request that failed validation, with its value as sent. */
export type ValidationFailure = Readonly<{ part: RequestPart; input: unknown; issues: readonly Issue[] }>;

export const MAX_ISSUES = 20;
const MAX_ISSUES_IN_MESSAGE = 5;
const PARTS = {
  params: ['Path', 'params'],
  querystring: ['Query', 'query'],
  headers: ['Header', 'headers'],
  body: ['Body', 'body'],
} as const;

/** Recovers the zod issues from a validation error. Returns null for any other error. */
export function validationFailure(error: unknown, request: FastifyRequest): ValidationFailure | null {
  if (!hasZodFastifySchemaValidationErrors(error)) return null;
  const [part, property] = PARTS[error.validationContext ?? 'body'];
  const issues = error.validation.slice(0, MAX_ISSUES).map(({ keyword, instancePath, message, params }) => {
    const pointer = part === 'Header' ? capitalise(instancePath) : instancePath;
    return { ...params, code: keyword, message, path: pointer.split('/').filter(Boolean) } as Issue;
  });
  return { part, input: request[property], issues };
}

const capitalise = (header: string) => header.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

/** A 400 whose problem details list `errors`. */
export function invalidRequest(part: RequestPart, errors: readonly FieldError[]): HttpError {
  const summary = errors
    .slice(0, MAX_ISSUES_IN_MESSAGE)
    .map(({ path, message }) => (path === '' ? message : `${path}: ${message}`));
  return new HttpError(400, `${part}: ${summary.join('; ')}`, {}, undefined, { errors: [...errors] });
}

/** The response to a validation failure everywhere except `/api/v1`, whose messages are frozen. */
export function validationError({ part, input, issues }: ValidationFailure): HttpError {
  const errors = issues
    .flatMap((issue) => closestBranch(issue, []))
    .slice(0, MAX_ISSUES)
    .map((issue) => ({ path: issue.path.map(String).join('.'), message: formatIssue(issue, input) }));
  return invalidRequest(part, errors);
}

/** For a union, reports the branch that matched the most, which is the one with the deepest issue. */
function closestBranch(issue: Issue, parentPath: readonly PropertyKey[]): Issue[] {
  const absolute = { ...issue, path: [...parentPath, ...issue.path] };
  if (issue.code !== 'invalid_union' || issue.errors.length === 0) return [absolute];
  const depth = (issues: readonly Issue[]) => Math.max(...issues.map(({ path }) => path.length));
  const deepest = issue.errors.toSorted((a, b) => depth(b) - depth(a))[0] ?? [];
  return depth(deepest) < 2 ? [absolute] : deepest.flatMap((inner) => closestBranch(inner, absolute.path));
}

function formatIssue(issue: Issue, input: unknown): string {
  const isWrongType = issue.code === 'invalid_type' || issue.code === 'invalid_union';
  if (isWrongType && valueAt(input, issue.path) === undefined) return 'is missing';
  // zod lists a discriminator's values in a field that its types omit.
  const { options } = issue as { options?: unknown };
  if (issue.code === 'invalid_union' && Array.isArray(options))
    return `must be one of ${options.map(String).join(', ')}`;
  if (issue.code === 'unrecognized_keys') return `does not accept ${issue.keys.slice(0, 3).join(', ')}`;
  return formatSchemaIssue(issue);
}

function valueAt(input: unknown, path: readonly PropertyKey[]): unknown {
  let value = input;
  for (const key of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
    value = (value as Record<PropertyKey, unknown>)[key];
  }
  return value;
}

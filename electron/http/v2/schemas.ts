/** Request and response schemas that the `/api/v2` routes share. */
import { z } from 'zod';
import { Problem } from '#shared/contract/problem.ts';
import { Id, line } from '#shared/domain/text.ts';
import { Consistency } from '../consistency.ts';
import { HttpError } from '../errors.ts';

export const IdParams = z.object({ id: Id });
export const ReadQuery = z.strictObject({ consistency: Consistency });

/** The part of a route's schema for a read that never waits for the leader. */
export const LOCAL_READ = {
  description: 'This is always a local read, so it works while the shop is read-only.',
  querystring: ReadQuery,
};

const Operator = z
  .string()
  .regex(/^[\x20-\x7e]*$/, 'must be percent-encoded')
  .transform((encoded, context) => {
    try {
      return decodeURIComponent(encoded);
    } catch {
      context.addIssue('must be percent-encoded UTF-8');
      return z.NEVER;
    }
  })
  .pipe(line(80));

export const OperatorHeaders = z.object({
  operator: Operator.optional().meta({
    description:
      'The name to record in the activity log, as percent-encoded UTF-8. At most 80 characters. Ignored in a shop with people.',
  }),
});

export const WriteHeaders = OperatorHeaders.extend({
  'idempotency-key': z
    .string()
    .regex(/^[\x20-\x7e]{8,64}$/, 'must be 8 to 64 printable ASCII characters')
    .meta({ description: 'A unique key for this write. A retry with the same key is applied only once.' }),
});

/** A missing key is a 428, unlike other validation errors. */
export const keyRequired = () =>
  new HttpError(
    428,
    'Idempotency-Key is missing. Send a unique key with each write, and reuse it when you retry that write.',
    {},
    'keyRequired',
  );

/** A response that is not `application/json`. */
export const mediaResponse = (type: string, schema: z.ZodType = z.string()) => ({
  content: { [type]: { schema } },
});

const PROBLEM = mediaResponse('application/problem+json', Problem.meta({ id: 'Problem' }));

/** Error responses for `statuses`, and for those that any route can return. */
export const problems = (...statuses: number[]): object =>
  Object.fromEntries([400, 401, 403, 503, ...statuses].map((status) => [status, PROBLEM]));

export const WRITE_PROBLEMS = problems(404, 409, 413, 415, 422, 428, 504);

export const Binary = z.unknown().meta({ type: 'string', format: 'binary' });

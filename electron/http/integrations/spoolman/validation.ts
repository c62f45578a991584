import { z } from 'zod';

/** A request that is answered with 422 and FastAPI's list of problems. */
export class InvalidRequest extends Error {
  override readonly name = 'InvalidRequest';
  readonly detail: readonly object[];

  constructor(detail: readonly object[]) {
    super('The request is invalid.');
    this.detail = detail;
  }
}

/** @throws InvalidRequest */
export function parse<T>(schema: z.ZodType<T>, input: unknown, part: 'body' | 'query' | 'path' = 'body'): T {
  const result = schema.safeParse(input, { reportInput: true });
  if (result.success) return result.data;
  throw new InvalidRequest(
    result.error.issues.map((issue) => ({
      loc: [part, ...issue.path],
      ...(issue.input === undefined
        ? { type: 'missing', msg: 'Field required', input }
        : { type: 'value_error', msg: issue.message, input: issue.input }),
    })),
  );
}

/** Parses to epoch milliseconds. A time without an offset is UTC. Python writes a space instead of the `T`. */
export const Time = z
  .string()
  .overwrite((time) => time.replace(' ', 'T'))
  .pipe(
    z.union([
      z.iso.datetime({ offset: true }),
      z.iso.date(),
      z.iso.datetime({ local: true }).transform((time) => `${time}Z`),
    ]),
  )
  .transform((time) => Date.parse(time));

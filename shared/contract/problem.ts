/** The error format of `/api/v2`: problem details (RFC 9457). */
import { z } from 'zod';

export const PROBLEM_TYPE = 'application/problem+json; charset=utf-8';

export const Problem = z.object({
  type: z.string(),
  title: z.string(),
  status: z.number(),
  /** One sentence for the user. */
  detail: z.string(),
  /** A stable, machine-readable refusal code. */
  code: z.string().optional(),
  /** The refusal's parameters. */
  params: z.record(z.string(), z.unknown()).optional(),
  /** Validation errors and their locations. */
  errors: z
    .array(
      z.object({
        path: z.string(),
        message: z.string(),
        /** Line in a text file. It is 1-based, as is `character`. */
        line: z.int().optional(),
        /** The column's name, if it has one. */
        column: z.string().optional(),
        character: z.int().optional(),
      }),
    )
    .optional(),
});
export type Problem = z.infer<typeof Problem>;

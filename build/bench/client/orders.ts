/** What the benchmark tells its clients' process, and what comes back. */
import { z } from 'zod';
import { OPERATIONS, SPOOLS } from './operations.ts';

export const Orders = z.discriminatedUnion('kind', [
  /** Add what the operations refer to; with `spools`, so many of those in all. */
  z.object({ kind: z.literal('lay'), url: z.url(), spools: z.int().min(SPOOLS).optional() }),
  /** Write until something is acknowledged; `run` as below. */
  z.object({ kind: z.literal('first'), url: z.url(), run: z.string().min(1).max(24) }),
  /** Each client asks for all spools over REST, and anew as soon as it has them or has waited for `patienceMs`. */
  z.object({
    kind: z.literal('list'),
    url: z.url(),
    clients: z.int().positive(),
    patienceMs: z.int().positive(),
    warmUpMs: z.number(),
    ms: z.number(),
  }),
  z.object({
    kind: z.literal('load'),
    url: z.url(),
    clients: z.int().positive(),
    operation: z.enum(OPERATIONS),
    /** Unlike that of every other order to the same shop. */
    run: z.string().min(1).max(24),
    warmUpMs: z.number(),
    ms: z.number(),
    /** It ends sooner once all clients together have asked so often. */
    atMost: z.int().positive().optional(),
    /** Ms from what a client asks to what it asks next; absent: it asks again as soon as it has its answer. */
    everyMs: z.number().positive().optional(),
    /** Ms that a client waits after it was refused, as `Retry-After` tells it to; absent: it does not wait. */
    retryAfterMs: z.number().positive().optional(),
  }),
]);
export type Order = z.output<typeof Orders>;

/** `latencies` in ms, of those that were done after the warm-up; `seconds` after it. */
export const Done = z.object({
  latencies: z.instanceof(Float64Array),
  seconds: z.number(),
  /** Not done for certain: the workstation said so. */
  refused: z.number(),
  /** Nobody knows whether they were done. */
  unanswered: z.number(),
  /** When it was over, by `sharedClock`. */
  at: z.number(),
});
export type Done = z.output<typeof Done>;

/** Ms on the clock that all processes of a computer share. */
export const sharedClock = (): number => Number(process.hrtime.bigint()) / 1e6;

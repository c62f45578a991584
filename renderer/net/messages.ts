/**
 * Validates messages from the workstation. Rows are checked by table name only: the workstation has already
 * validated them, and there can be hundreds of thousands.
 */
import { z } from 'zod';
import { PageActionSchema } from '#shared/contract/actions.ts';
import { HashRoute } from '#shared/contract/desktop.ts';
import { Health } from '#shared/contract/health.ts';
import { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Failure, Push } from '#shared/contract/protocol.ts';
import { type Change, PUBLIC_TABLES } from '#shared/domain/model.ts';
import { Identity } from '#shared/contract/access.ts';
import { Permission } from '#shared/domain/access/permissions.ts';

const tables: ReadonlySet<unknown> = new Set(PUBLIC_TABLES);

const Rows = z
  .array(z.looseObject({ table: z.string(), id: z.string() }))
  // This build has no screen for a table it does not know.
  .transform((rows) => rows.filter((row) => tables.has(row.table)) as unknown as Change[]);

const PushMessage = z.discriminatedUnion('push', [
  z.object({
    push: z.literal('state'),
    body: z.object({ index: z.number(), first: z.boolean(), done: z.boolean(), rows: Rows }),
  }),
  z.object({
    push: z.literal('changes'),
    body: z.object({ from: z.number(), to: z.number(), changes: Rows }),
  }),
  z.object({ push: z.literal('reset'), body: z.object({ reason: z.enum(['behind', 'snapshot']) }) }),
  z.object({ push: z.literal('health'), body: Health }),
  z.object({
    push: z.literal('printers'),
    body: z.object({ statuses: z.array(PrinterStatus), removed: z.array(z.string()) }),
  }),
  z.object({
    push: z.literal('session'),
    body: z.object({
      identity: Identity.nullable(),
      noAuth: z.boolean(),
      people: z.array(
        z.object({ id: z.string(), name: z.string(), hasPin: z.boolean(), hasPassword: z.boolean() }),
      ),
    }),
  }),
  z.object({ push: z.literal('action'), body: z.object({ id: PageActionSchema }) }),
  z.object({ push: z.literal('go'), body: z.object({ address: HashRoute }) }),
]);

const ReplyMessage = z.object({
  id: z.number(),
  result: z.unknown().optional(),
  error: z
    .object({
      code: z.enum(['badRequest', 'unauthorized', 'forbidden', 'unavailable', 'unknownOutcome', 'internal']),
      message: z.string(),
      permission: Permission.optional(),
    })
    .optional(),
});

export type IncomingMessage =
  | Readonly<{ kind: 'push'; push: Push }>
  | Readonly<{ kind: 'result'; id: number; result: unknown }>
  | Readonly<{ kind: 'error'; id: number; error: Failure }>;

/** Returns the validated message, or null if it is not part of the protocol. */
export function parseMessage(message: unknown): IncomingMessage | null {
  const push = PushMessage.safeParse(message);
  if (push.success) return { kind: 'push', push: push.data };
  const reply = ReplyMessage.safeParse(message);
  if (!reply.success) return null;
  const { id, result, error } = reply.data;
  return error ? { kind: 'error', id, error } : { kind: 'result', id, result };
}

/** Like `parseMessage`, for a JSON text frame. */
export function parseFrame(text: unknown): IncomingMessage | null {
  if (typeof text !== 'string') return null;
  try {
    return parseMessage(JSON.parse(text));
  } catch {
    return null;
  }
}

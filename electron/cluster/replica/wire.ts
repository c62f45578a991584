/** Messages between replicas: Raft messages, forwarded writes, status and digests. */
import { z } from 'zod';
import { BootId } from '../transport/boot.ts';
import { configuration, lineage, parseRaftMessage } from '../transport/messages.ts';
import type { Message } from '../raft/types.ts';
import {
  Key,
  LogCommand,
  type LogInput,
  Operator,
  type Proposal,
  SessionId,
} from './state-machine/envelope.ts';
import { Principal } from '#shared/domain/access/permissions.ts';

/** A write forwarded to the leader. `attempt` distinguishes resends. */
const ForwardedWrite = z.object({
  seq: z.int().positive(),
  attempt: z.int().positive(),
  low: z.int().positive(),
  key: Key.optional(),
  operator: Operator.optional(),
  principal: Principal.optional(),
  command: LogCommand,
});
export type ForwardedWrite = Omit<z.output<typeof ForwardedWrite>, 'command'> &
  Readonly<{ command: LogInput }>;

const Refused = z.object({ seq: z.int().positive(), attempt: z.int().positive() });

/** Converts a forwarded write to an entry body, without the attempt number. */
export function toProposal(
  session: string,
  { seq, low, command, key, operator, principal }: ForwardedWrite,
): Proposal {
  return { type: 'run', session, seq, low, command, key, operator, principal };
}

/** Maximum number of writes in one forward message. */
export const FORWARD_WRITES = 80;

/** `FORWARD_WRITES` commands of this size fit in a 1 MiB frame, along with their keys and actors. */
const SHORT_COMMAND_BYTES = 8 * 1024;

const isLong = (command: LogInput): boolean =>
  command.type === 'batch' || Buffer.byteLength(JSON.stringify(command)) > SHORT_COMMAND_BYTES;

/** Splits writes, in order, into groups that fit one message. A large write is sent alone. */
export function* splitIntoMessages(due: readonly ForwardedWrite[]): Generator<readonly ForwardedWrite[]> {
  let writes: ForwardedWrite[] = [];
  for (const write of due) {
    const alone = isLong(write.command);
    if (writes.length > 0 && (alone || writes.length === FORWARD_WRITES)) {
      yield writes;
      writes = [];
    }
    if (alone) yield [write];
    else writes.push(write);
  }
  if (writes.length > 0) yield writes;
}

/** Number of checkpoints sent to a newly connected peer. */
export const MAX_CHECKPOINTS = 16;

const Checkpoint = z.object({
  index: z.int().positive(),
  digest: z.string().regex(/^[0-9a-f]{64}$/),
  tenure: z.exactOptional(z.string().max(100)),
});

const Wire = z.discriminatedUnion('type', [
  /** Asks the leader to open the sender's session. */
  z.object({ type: z.literal('open'), session: SessionId }),
  z.object({
    type: z.literal('forward'),
    session: SessionId,
    writes: z.array(ForwardedWrite).min(1).max(FORWARD_WRITES),
  }),
  /** These attempts were definitely not appended. */
  z.object({
    type: z.literal('refused'),
    session: SessionId,
    writes: z.array(Refused).min(1).max(FORWARD_WRITES),
  }),
  /** The sender's status. Sent to all peers on change and periodically. */
  z.object({
    type: z.literal('status'),
    applied: z.int().nonnegative(),
    last: z.int().nonnegative(),
    /** The sender has lost log data and not yet recovered it. */
    damaged: z.boolean(),
    /** The sender has committed entries that the leader lacks, and accepts no others. */
    forked: z.boolean(),
    /** The sender's disk is stalled. */
    stalled: z.boolean(),
    /** The sender's wall clock. Consensus does not depend on it. */
    wall: z.number(),
    /** Requests the receiver's status in reply. */
    wantsReply: z.boolean().optional(),
  }),
  /** State digests, oldest first. With `all` they replace those sent earlier; otherwise they add to them. */
  z.object({
    type: z.literal('digest'),
    checkpoints: z.array(Checkpoint).max(MAX_CHECKPOINTS),
    all: z.boolean(),
  }),
  /** Describes the sender's log. Sent on connecting, on request, and before it campaigns or leads. */
  z.object({
    type: z.literal('history'),
    lineage,
    lastTerm: z.int().nonnegative(),
    commit: z.int().nonnegative(),
    /** The sender's configuration, if it leads and has committed an entry in its term. */
    leaderConfiguration: configuration.nullable(),
    /** The sender's boot according to the committed entries on its disk. */
    registered: BootId.nullable(),
    /** The sender has evidence that the receiver was rolled back. */
    distrusts: z.boolean(),
    /** Requests the receiver's history in reply. */
    wantsReply: z.boolean(),
  }),
]);

type ParsedWire = z.output<typeof Wire>;
export type WireMessage =
  | Exclude<ParsedWire, { type: 'forward' }>
  | Readonly<{ type: 'forward'; session: string; writes: readonly ForwardedWrite[] }>
  | Readonly<{ type: 'raft'; message: Message }>;

export type WireMessageOf<T extends WireMessage['type']> = Extract<WireMessage, { type: T }>;

/** Builds the reply for forwarded writes that were not appended. */
export function rejectionFor({ session, writes }: WireMessageOf<'forward'>): WireMessageOf<'refused'> {
  return { type: 'refused', session, writes: writes.map(({ seq, attempt }) => ({ seq, attempt })) };
}

/** Validates a decoded frame. Returns null if it is not a valid message. */
export function parseWire(value: unknown): WireMessage | null {
  if (isRaft(value)) {
    const message = parseRaftMessage(value.message);
    return message && { type: 'raft', message };
  }
  const parsed = Wire.safeParse(value);
  return parsed.success ? parsed.data : null;
}

function isRaft(value: unknown): value is { type: 'raft'; message: unknown } {
  return (
    typeof value === 'object' &&
    value !== null &&
    'type' in value &&
    value.type === 'raft' &&
    'message' in value
  );
}

/**
 * The payload of a log entry: a command or a session opening, timestamped by the leader. Encoded once by the
 * leader and decoded by every node that applies it.
 */
import { z } from 'zod';
import type { CommandResult } from '#shared/domain/results.ts';
import {
  batchSchema,
  type CommandInput,
  CommandSchema,
  InternalCommand,
  type SingleCommand,
  SingleSchema,
} from '#shared/domain/commands.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';
import { type RosterAnswer, RosterCommand } from '../../membership/roster/types.ts';
import { NewerEntryError, StateError } from '../errors.ts';
import { TimeZone } from '#shared/domain/settings/schema.ts';
import { Principal } from '#shared/domain/access/permissions.ts';

export const SessionId = z.string().min(1).max(160);
/** A client's idempotency key, prefixed with its principal. */
export const Key = z.string().min(1).max(160);
/** The operator name selected at a workstation. Validated at the API boundary. */
export const Operator = z.string().max(80);

/** Opens a session for one boot of one node and ends that node's earlier ones. */
const Open = z.object({
  type: z.literal('open'),
  node: z.string().min(1).max(64),
  session: SessionId,
  /**
   * The leader's time zone, which a shop without settings adopts. It is not in the bootstrap entry because each
   * initial member writes that entry on its own.
   */
  timeZone: TimeZone.optional(),
});

/** A change to the shop's records or to its membership. */
export const LogCommand = z.union([CommandSchema, InternalCommand, RosterCommand]);
export type LogCommand = z.output<typeof LogCommand>;
/** A command as submitted, before defaults are applied. */
export type LogInput = CommandInput | InternalCommand | RosterCommand;
export type LogResult = CommandResult | RosterAnswer;
/** The result type for command `C`. */
export type ResultFor<C extends LogInput> = C extends RosterCommand ? RosterAnswer : CommandResult;

export function isRosterCommand(command: Readonly<{ type: string }>): command is RosterCommand {
  return command.type.startsWith('roster.');
}

/** Omits default values for transmission and storage. */
export const compactCommand = (command: LogInput): LogInput =>
  isRosterCommand(command) ? command : omitDefaults(command);

/** A command with its session and sequence number. `low` is the lowest number still awaiting a result. */
const run = {
  type: z.literal('run'),
  session: SessionId,
  seq: z.int().positive(),
  low: z.int().positive(),
  key: Key.optional(),
  /** For display only. */
  operator: Operator.optional(),
  principal: Principal.optional(),
};
const Run = z.object({ ...run, command: LogCommand });
export type Run = z.output<typeof Run>;

const Body = z.discriminatedUnion('type', [Open, Run]);
type Body = z.output<typeof Body>;

const stamps = {
  /** The leader's wall clock in epoch ms, for display. */
  at: z.number(),
  /** Accumulated leader-monotonic ms, for expiry. */
  age: z.number().nonnegative(),
};
const Envelope = z.object({ ...stamps, body: Body });
export type Envelope = z.output<typeof Envelope>;

/** A batch envelope before its commands are parsed, and the batch afterwards. */
const UnparsedBatch = z.object({
  ...stamps,
  body: z.object({ ...run, command: z.object({ type: z.literal('batch'), commands: z.array(z.unknown()) }) }),
});
const ParsedBatch = batchSchema(z.custom<SingleCommand>());

/** An entry body for the leader to append. */
export type Proposal = Exclude<Body, Run> | (Omit<Run, 'command'> & Readonly<{ command: LogInput }>);

/** Serialises a log entry's payload. */
export function encodeEnvelope({
  at,
  age,
  body,
}: Readonly<{ at: number; age: number; body: Proposal }>): string {
  if (body.type === 'open') return JSON.stringify({ at, age, body });
  return JSON.stringify({ at, age, body: { ...body, command: compactCommand(body.command) } });
}

/**
 * Parses a log entry's payload.
 * @throws NewerEntryError if this build cannot read it. A leader appends only entries that it can read, so skipping
 * one would make this node diverge.
 */
export function decodeEnvelope(data: string): Envelope {
  return parseEntry(Envelope, decodeJson(data));
}

/** Whether `decodeEnvelope` would succeed. */
export const isReadable = (data: string): boolean => Envelope.safeParse(decodeJson(data)).success;

/** Like `decodeEnvelope`, but yields for each command of a batch, which may have a thousand. */
export function* decodeEnvelopeInSteps(data: string): Generator<undefined, Envelope> {
  const value = decodeJson(data);
  const unparsed = UnparsedBatch.safeParse(value).data;
  if (unparsed === undefined) return parseEntry(Envelope, value);
  const commands: SingleCommand[] = [];
  for (const raw of unparsed.body.command.commands) {
    yield;
    commands.push(parseEntry(SingleSchema, raw));
  }
  const command = parseEntry(ParsedBatch, { type: 'batch', commands });
  return { ...unparsed, body: { ...unparsed.body, command } };
}

function parseEntry<T>(schema: z.ZodType<T>, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (!parsed.success) throw new NewerEntryError({ cause: parsed.error });
  return parsed.data;
}

/**
 * Parses the bootstrap record of a configuration entry.
 * @throws StateError
 */
export function decodeBootstrapRecord(data: string): BootstrapRecord {
  const parsed = BootstrapRecord.safeParse(decodeJson(data));
  if (!parsed.success) throw new StateError('the log holds an unreadable list of workstations');
  return parsed.data;
}

function decodeJson(data: string): unknown {
  try {
    return JSON.parse(data);
  } catch {
    return undefined;
  }
}

/** A member as stored in configuration entries. */
export const MemberRecord = z.object({
  id: z.string().min(1).max(64),
  name: z.string().min(1).max(80),
  /** Fingerprint of its public key. */
  key: z.string().min(16).max(64).optional(),
  peerAddress: z.object({ host: z.string(), port: z.int().min(0).max(65535) }),
  http: z.object({ host: z.string(), port: z.int().min(0).max(65535) }).nullable(),
});
export type MemberRecord = z.output<typeof MemberRecord>;

/** The shop's description in the first log entry. */
export const BootstrapRecord = z.object({
  clusterId: z.string().min(8).max(64),
  epoch: z.int().nonnegative(),
  shop: z.string().min(1).max(80),
  members: z.array(MemberRecord).min(1).max(100),
  /** The shop's first CA certificate: DER, base64. */
  authority: z.string().min(1).max(4_096).optional(),
});
export type BootstrapRecord = z.output<typeof BootstrapRecord>;

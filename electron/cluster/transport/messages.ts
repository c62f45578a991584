/** Validates Raft messages received from peers. */
import { z } from 'zod';
import type { Configuration, Lineage, Message, MessageOf, NodeId } from '../raft/types.ts';

const MAX_ENTRIES = 10_000;
const MAX_MEMBERS = 1_000;
const MAX_ID_LENGTH = 64;
/** The most tenures in a lineage. Logs can be compared across this many elections. */
export const MAX_TENURES = 1_000;

const uint = z.int().refine((value) => value >= 0 && !Object.is(value, -0));
const positive = z.int().positive();
const text = z.string().refine((value) => value.isWellFormed());
/** A flag that is either true or absent. */
const mark = z.exactOptional(z.literal(true));

/** Checks the length first, so an oversized array is rejected without validating its items. */
const boundedArray = <T>(item: z.ZodType<T>, max: number) =>
  z.array(z.unknown()).max(max).pipe(z.array(item));

const isUnique = (ids: readonly NodeId[]) => new Set(ids).size === ids.length;
const nodeId = text.refine(({ length }) => length > 0 && length <= MAX_ID_LENGTH);
const nodeIds = boundedArray(nodeId, MAX_MEMBERS);

export const configuration: z.ZodType<Configuration> = z
  .object({ voters: nodeIds, outgoing: nodeIds, learners: nodeIds })
  .refine(({ voters }) => voters.length > 0)
  // A duplicate would count twice towards a quorum. An outgoing voter may also be a voter or learner.
  .refine(({ voters, outgoing, learners }) => isUnique([...voters, ...learners]) && isUnique(outgoing));

export const lineage: z.ZodType<Lineage> = boundedArray(
  z.object({ term: positive, id: nodeId, index: positive }),
  MAX_TENURES,
);

const payload = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('noop'), leaderId: z.exactOptional(nodeId) }),
  z.object({ kind: z.literal('command'), data: text }),
  z.object({ kind: z.literal('configuration'), configuration, data: text }),
]);

export const LogEntry = z.object({ index: positive, term: positive, payload });

const message = <T extends Message['type'], S extends z.ZodRawShape>(type: T, fields: S) =>
  z.object({ type: z.literal(type), term: uint, ...fields });

const RaftMessage = z.discriminatedUnion('type', [
  message('preVote', { lastIndex: uint, lastTerm: uint }),
  message('preVoteReply', { granted: z.boolean() }),
  message('vote', { lastIndex: uint, lastTerm: uint, transfer: z.boolean() }),
  message('voteReply', { granted: z.boolean() }),
  message('append', {
    prevIndex: uint,
    prevTerm: uint,
    entries: boundedArray(LogEntry, MAX_ENTRIES),
    commit: uint,
    notice: mark,
    conversion: z.exactOptional(nodeId),
  }).refine(hasOrderedEntries, { when: ({ issues }) => issues.length === 0 }),
  message('appendReply', { match: uint }),
  message('appendReject', { prevIndex: uint, hintIndex: uint, hintTerm: uint }),
  message('heartbeat', { commit: uint, round: uint }),
  message('heartbeatReply', { round: uint, patient: mark, behind: mark }),
  message('snapshotChunk', {
    snapshot: z.object({
      index: positive,
      term: positive,
      configuration,
      lineage: z.exactOptional(lineage),
      provisional: z.exactOptional(z.object({ id: nodeId, index: positive, commit: uint })),
    }),
    offset: uint,
    data: z.instanceof(Uint8Array),
    done: z.boolean(),
  }).refine(({ offset, data }) => Number.isSafeInteger(offset + data.length)),
  message('snapshotReply', { index: uint, offset: uint, installed: z.boolean() }),
  message('timeoutNow', {}),
  message('readIndex', { ref: uint }),
  message('readIndexReply', { ref: uint, index: uint.nullable() }),
]);

/** Raft §5.3: indexes are contiguous, and terms neither decrease nor exceed the leader's. */
function hasOrderedEntries({ entries, prevIndex, prevTerm, term }: MessageOf<'append'>): boolean {
  return entries.every((entry, n) => {
    const previous = entries[n - 1] ?? { index: prevIndex, term: prevTerm };
    return entry.index === previous.index + 1 && entry.term >= previous.term && entry.term <= term;
  });
}

/** Returns the Raft message in a decoded frame, without unknown fields, or null if it is invalid. */
export function parseRaftMessage(value: unknown): Message | null {
  return RaftMessage.safeParse(value).data ?? null;
}

/**
 * Validates incoming messages. Types do not hold on the wire, where a number may be NaN, a fraction or a
 * string. Malformed messages are dropped before they reach the Raft rules.
 */
import type { Message, MessageOf, Term } from './types.ts';

/** Servers stop campaigning at this term, so that terms remain safe integers. */
export const MAX_TERM: Term = Number.MAX_SAFE_INTEGER - 1;

/**
 * How far a sender's term may exceed ours: months of continuous elections. Without this limit, one bad
 * message could exhaust the terms and prevent all future elections.
 */
export const MAX_TERM_STEP = 2 ** 24;

type Fields = Readonly<Record<string, unknown>>;
type Check = (value: unknown) => boolean;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const isString: Check = (value) => typeof value === 'string';
const isBoolean: Check = (value) => typeof value === 'boolean';
const isOptionalTrue: Check = (value) => value === undefined || value === true;
const isOptionalString: Check = (value) => value === undefined || isString(value);
const isBytes: Check = (value) => value instanceof Uint8Array;
/** A safe integer ≥ 0 that is not −0. */
const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0 && !Object.is(value, -0);
const isCountOrNull: Check = (value) => value === null || isCount(value);

const isIds = (value: unknown): value is readonly unknown[] => Array.isArray(value) && value.every(isString);

const isUnique = (ids: readonly unknown[]): boolean => new Set(ids).size === ids.length;

function isConfiguration(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { voters, outgoing, learners } = value;
  if (!isIds(voters) || !isIds(outgoing) || !isIds(learners)) return false;
  // A duplicate voter would let a minority form a quorum. An outgoing voter may also be a learner.
  return voters.length > 0 && isUnique([...voters, ...learners]) && isUnique(outgoing);
}

function isPayload(value: unknown): boolean {
  if (!isObject(value)) return false;
  switch (value['kind']) {
    case 'noop':
      return true;
    case 'command':
      return isString(value['data']);
    case 'configuration':
      return isString(value['data']) && isConfiguration(value['configuration']);
    default:
      return false;
  }
}

function isSnapshot(value: unknown): boolean {
  if (!isObject(value)) return false;
  return (
    isCount(value['index']) &&
    value['index'] > 0 &&
    isCount(value['term']) &&
    isConfiguration(value['configuration'])
  );
}

/** A validator for each field except `term`. The type makes an unvalidated field a compile error. */
const fields: {
  readonly [T in Message['type']]: Readonly<Record<Exclude<keyof MessageOf<T>, 'type' | 'term'>, Check>>;
} = {
  preVote: { lastIndex: isCount, lastTerm: isCount },
  preVoteReply: { granted: isBoolean },
  vote: { lastIndex: isCount, lastTerm: isCount, transfer: isBoolean },
  voteReply: { granted: isBoolean },
  append: {
    prevIndex: isCount,
    prevTerm: isCount,
    entries: Array.isArray,
    commit: isCount,
    notice: isOptionalTrue,
    conversion: isOptionalString,
  },
  appendReply: { match: isCount },
  appendReject: { prevIndex: isCount, hintIndex: isCount, hintTerm: isCount },
  heartbeat: { commit: isCount, round: isCount },
  heartbeatReply: { round: isCount, patient: isOptionalTrue, behind: isOptionalTrue },
  snapshotChunk: { snapshot: isSnapshot, offset: isCount, data: isBytes, done: isBoolean },
  snapshotReply: { index: isCount, offset: isCount, installed: isBoolean },
  timeoutNow: {},
  readIndex: { ref: isCount },
  readIndexReply: { ref: isCount, index: isCountOrNull },
};
const shapes: ReadonlyMap<unknown, readonly (readonly [string, Check])[]> = new Map(
  Object.entries(fields).map(([type, shape]) => [type, Object.entries<Check>(shape)]),
);

/** Returns the reason the message is invalid, or null. */
export function validateMessage(message: unknown): string | null {
  if (!isObject(message)) return 'not a message';
  const shape = shapes.get(message['type']);
  if (shape === undefined) return 'a message of an unknown type';
  if (!isCount(message['term'])) return 'a term that is none';
  for (const [field, isValid] of shape) if (!isValid(message[field])) return `a malformed ${field}`;
  if (message['type'] === 'append') return validateEntries(message);
  if (message['type'] === 'snapshotChunk') return validateChunk(message);
  return null;
}

/** Entries must be contiguous from `prevIndex`, with non-decreasing terms no higher than the sender's. */
function validateEntries({ entries, prevIndex, prevTerm, term }: Fields): string | null {
  if (!Array.isArray(entries) || !isCount(prevIndex) || !isCount(prevTerm) || !isCount(term))
    return 'not a message';
  let last = { index: prevIndex, term: prevTerm };
  for (const entry of entries as readonly unknown[]) {
    if (!isObject(entry) || !isCount(entry['index']) || !isCount(entry['term'])) return 'a malformed entry';
    if (!isPayload(entry['payload'])) return 'a malformed entry';
    if (entry['index'] !== last.index + 1) return 'entries with a gap';
    if (entry['term'] < last.term) return 'entries whose terms fall';
    last = { index: entry['index'], term: entry['term'] };
  }
  return last.term > term ? 'an entry from a later term than its sender' : null;
}

function validateChunk({ snapshot, data, done, term }: Fields): string | null {
  if (!isObject(snapshot) || !(data instanceof Uint8Array)) return 'not a message';
  if (Number(snapshot['term']) > Number(term)) return 'a snapshot from a later term than its sender';
  return data.byteLength === 0 && done !== true ? 'an empty chunk' : null;
}

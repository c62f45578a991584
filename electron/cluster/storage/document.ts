/**
 * Log documents. Each is one line of a segment file, and a group commit usually writes one. Entries are
 * stored as a JSON string because NeDB rejects field names containing `.` or starting with `$`.
 */
import { z } from 'zod';
import type { Entry, HardState, Index, SnapshotMeta } from '../raft/types.ts';
import { type Fields, withChecksum, parseChecksummed } from './checksum.ts';
import type { Append } from './types.ts';

const LOG_FORMAT = 1;

/** Larger appends are split into several documents, so that serialising one does not block the event loop. */
const MAX_DOCUMENT_CHARACTERS = 480 * 1024;

const index = z.int().min(0);
const node = z.string().min(1);
const configuration = z.object({
  voters: z.array(node),
  outgoing: z.array(node),
  learners: z.array(node),
});
const provisional = z.exactOptional(z.object({ id: z.string().min(1), index, commit: index }));
const entry: z.ZodType<Entry> = z.object({
  index: index.min(1),
  term: index,
  payload: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('noop'), leaderId: z.exactOptional(z.string()) }),
    z.object({ kind: z.literal('command'), data: z.string() }),
    z.object({ kind: z.literal('configuration'), configuration, data: z.string() }),
  ]),
});

const fields = z.object({
  _id: z.string().regex(/^\d{16}$/),
  firstIndex: index.min(1),
  n: index,
  term: index,
  vote: node.nullable(),
  commit: index,
  /** The latest configuration has other voters. */
  others: z.literal(true).optional(),
  provisional,
  es: z.string(),
  v: z.literal(LOG_FORMAT),
  /** The log restarts here; a snapshot has replaced all earlier entries. */
  reset: z.literal(true).optional(),
  /** Number of the previous write, if those in between were lost to damage. */
  prev: index.optional(),
});

/** A stored document without its checksum. */
type Document = Readonly<z.infer<typeof fields>>;

/** An entry, or a placeholder for one left unparsed because a snapshot covers it. */
export type StoredEntry = Entry | 'covered';

/** A document as stored in NeDB. */
export type LogDocument = Document & Readonly<{ crc: string }>;

/** A decoded document. */
export type Write = Readonly<{
  number: number;
  previous: number;
  reset: boolean;
  hardState: HardState;
  firstIndex: Index;
  entries: readonly StoredEntry[];
}>;

export const snapshotMeta: z.ZodType<SnapshotMeta> = z.object({
  index: index.min(1),
  term: index,
  configuration,
  lineage: z.exactOptional(z.array(z.object({ term: index, id: z.string(), index }))),
  provisional,
});

/** Zero-pads a write number for `_id` and file names, so that it sorts correctly as text. */
export const padWriteNumber = (number: number): string => String(number).padStart(16, '0');

/** NeDB treats these as line breaks, but `JSON.stringify` does not escape them. */
const LINE_ENDS = /[\u0085\u2028\u2029]/g;

/** Escapes the JSON so that NeDB reads it as one line. */
export const escapeLineEnds = (json: string): string =>
  json.replace(LINE_ENDS, (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`);

type DocumentOptions = Readonly<{ reset?: boolean; previous?: number }>;

/**
 * Builds the checksummed document for write `number`.
 * @param entries the JSON of each entry
 */
export function toDocument(
  number: number,
  { term, vote, commit, othersVote, provisional }: HardState,
  firstIndex: Index,
  entries: readonly string[],
  { reset, previous }: DocumentOptions = {},
): LogDocument {
  return withChecksum<Document>({
    _id: padWriteNumber(number),
    firstIndex,
    n: entries.length,
    term,
    vote,
    commit,
    ...(othersVote === true ? { others: true } : {}),
    ...(provisional && { provisional }),
    es: `[${entries.join(',')}]`,
    v: LOG_FORMAT,
    ...(reset === true ? { reset } : {}),
    ...(previous === undefined ? {} : { prev: previous }),
  });
}

/** The line that NeDB writes for a document, including the line break. */
export const toLine = (document: LogDocument): string => `${escapeLineEnds(JSON.stringify(document))}\n`;

/**
 * Splits an append into documents numbered from `number`. Each extends the previous one, so any prefix that
 * survives a crash is a valid log.
 */
export function* toDocuments(append: Append, number: number, reset: boolean): Generator<LogDocument> {
  let { firstIndex } = append;
  let next = number;
  for (const batch of serialiseInBatches(append.entries)) {
    yield toDocument(next, append.hardState, firstIndex, batch, { reset: reset && next === number });
    next += 1;
    firstIndex += batch.length;
  }
}

/** Always yields at least one batch: an append without entries still stores the term and vote. */
function* serialiseInBatches(entries: readonly Entry[]): Generator<readonly string[]> {
  let batch: string[] = [];
  let characters = 0;
  for (const item of entries) {
    const json = JSON.stringify(item);
    if (batch.length > 0 && characters + json.length > MAX_DOCUMENT_CHARACTERS) {
      yield batch;
      batch = [];
      characters = 0;
    }
    batch.push(json);
    characters += json.length;
  }
  yield batch;
}

/**
 * Decodes one line. Returns `newer` if it is intact but in an unknown format, and `damaged` if it is
 * otherwise invalid.
 * @param covered snapshot index; entries before it need not be parsed
 */
export function readLine(line: string, covered: Index = 0): Write | 'newer' | 'damaged' {
  const verified = parseChecksummed(line);
  if (verified === null) return 'damaged';
  if (typeof verified.v === 'number' && verified.v > LOG_FORMAT) return 'newer';
  return readDocument(verified, covered);
}

/** Decodes a document whose checksum has been verified. `covered` is as for `readLine`. */
export function readDocument(stored: Fields, covered: Index): Write | 'damaged' {
  const parsed = fields.safeParse(stored);
  if (!parsed.success) return 'damaged';
  const document = parsed.data;
  const entries =
    document.firstIndex + document.n <= covered
      ? Array.from({ length: document.n }, () => 'covered' as const)
      : readEntries(document);
  if (entries === null) return 'damaged';
  const number = Number(document._id);
  return {
    number,
    previous: document.prev ?? number - 1,
    reset: document.reset ?? false,
    hardState: hardStateOf(document),
    firstIndex: document.firstIndex,
    entries,
  };
}

function hardStateOf({ term, vote, commit, others, provisional }: Document): HardState {
  return {
    term,
    vote,
    commit,
    ...(others === true ? { othersVote: true as const } : {}),
    ...(provisional && { provisional }),
  };
}

const entryList = z.array(entry);

function readEntries({ es, n, firstIndex }: Document): readonly Entry[] | null {
  try {
    const entries = entryList.parse(JSON.parse(es));
    const isComplete =
      entries.length === n && entries.every(({ index }, offset) => index === firstIndex + offset);
    return isComplete ? entries : null;
  } catch {
    return null;
  }
}

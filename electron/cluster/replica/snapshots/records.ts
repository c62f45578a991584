/**
 * The snapshot format: one JSON line `[kind, value]` per record, header first. Records are validated on load,
 * because the file's checksum does not prove that this version understands them.
 */
import { z } from 'zod';
import { SHAPES } from '#shared/domain/entities.ts';
import {
  type ArchiveName,
  ARCHIVES,
  type Change,
  type Entities,
  TABLES,
  type TableName,
} from '#shared/domain/model.ts';
import { Roster } from '../../membership/roster/types.ts';
import { lineage } from '../../transport/messages.ts';
import type { FrozenArchive } from '../state-machine/archives.ts';
import { BootstrapRecord, type LogResult } from '../state-machine/envelope.ts';
import { StateError } from '../errors.ts';
import type { KeyRecord } from '../state-machine/idempotency-keys.ts';
import { rowItem } from '../state-machine/row-digest.ts';
import type { Segment } from '../state-machine/segments.ts';
import type { Outcome, SessionRecord } from '../state-machine/sessions.ts';

const nonNegativeInt = z.int().nonnegative();
const text = z.string();
const texts = z.array(text).readonly();

const rows = Object.fromEntries(
  TABLES.map((table) => [table, z.strictObject(SHAPES[table])]),
) as unknown as Record<TableName, z.ZodType<Entities[TableName]>>;

/** A code with parameters. The domain layer defines the valid codes. */
const refusal = z.strictObject({
  code: text,
  params: z.record(text, z.unknown()),
});
const answer = z.discriminatedUnion('ok', [
  z.strictObject({
    ok: z.literal(true),
    id: text,
    ids: z.exactOptional(texts),
    conflicts: z.exactOptional(z.array(z.strictObject({ activity: text, refusal })).readonly()),
    activityRange: z.exactOptional(z.tuple([nonNegativeInt, nonNegativeInt]).readonly()),
  }),
  z.strictObject({ ok: z.literal(false), refusal }),
]) as unknown as z.ZodType<LogResult>;
const outcome: z.ZodType<Outcome> = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('answered'), answer }),
  z.strictObject({ kind: z.literal('keyReused') }),
  z.strictObject({ kind: z.literal('unknown') }),
]);

const session: z.ZodType<SessionRecord> = z.strictObject({
  id: text,
  node: text,
  low: nonNegativeInt,
  usedAge: z.number(),
  answers: z.array(z.tuple([nonNegativeInt, outcome])),
});
const key: z.ZodType<KeyRecord> = z.strictObject({ key: text, command: text, age: z.number(), answer });
const header = z.strictObject({
  index: nonNegativeInt,
  term: nonNegativeInt,
  configuration: z.strictObject({
    voters: z.array(text).readonly(),
    outgoing: z.array(text).readonly(),
    learners: z.array(text).readonly(),
  }),
  lineage: z.exactOptional(lineage),
  age: z.number().nonnegative(),
  digest: text.regex(/^[0-9a-f]{64}$/),
  bootstrap: BootstrapRecord.nullable(),
  roster: Roster,
});

const segment = z.strictObject({
  archive: z.enum(ARCHIVES),
  first: nonNegativeInt,
  count: nonNegativeInt,
  ids: texts,
  keys: z.exactOptional(z.array(z.tuple([text, text]).readonly()).readonly()),
  sha256: text.regex(/^[0-9a-f]{64}$/),
  /** Deflated, in base64. */
  bytes: text,
});
const archived = z.strictObject({ archive: z.enum(ARCHIVES), line: text });

/** The state's singleton values. */
export type Header = z.output<typeof header>;

export type StateRecord =
  | Readonly<{ kind: 'state'; value: Header }>
  | Readonly<{ kind: 'session'; value: SessionRecord }>
  | Readonly<{ kind: 'key'; value: KeyRecord }>
  | Readonly<{ kind: 'row'; change: Change }>
  | Readonly<{ kind: 'segment'; archive: ArchiveName; segment: Segment }>
  | Readonly<{ kind: 'archived'; archive: ArchiveName; line: string }>;

/**
 * Reads one line of a snapshot.
 * @throws StateError
 */
export function parseRecord(line: string): StateRecord {
  const [kind, value] = parseLine(line);
  if (kind === 'state') return { kind, value: validate(header, kind, value) };
  if (kind === 'session') return { kind, value: validate(session, kind, value) };
  if (kind === 'key') return { kind, value: validate(key, kind, value) };
  if (kind === 'segment') {
    const { archive, bytes, ...rest } = validate(segment, kind, value);
    return { kind, archive, segment: { ...rest, bytes: Buffer.from(bytes, 'base64') } };
  }
  if (kind === 'archived') return { kind, ...validate(archived, kind, value) };
  if (!isTable(kind)) throw new StateError(`unknown snapshot record kind "${kind}"`);
  const entity = validate(rows[kind], kind, value);
  // The schema was picked by the table; the compiler cannot see that across a union.
  return { kind: 'row', change: { table: kind, id: entity.id, entity } as Change };
}

/** The state apart from its header. */
export type Contents = Readonly<{
  sessions: readonly SessionRecord[];
  keys: Iterable<KeyRecord>;
  tables: readonly (readonly [TableName, readonly Entities[TableName][]])[];
  archives: readonly (readonly [ArchiveName, FrozenArchive])[];
}>;

/** Lazily serialises a state to snapshot lines. */
export function* recordLines(
  head: Header,
  { sessions, keys, tables, archives }: Contents,
): Generator<string> {
  yield JSON.stringify(['state', head]);
  for (const item of sessions) yield JSON.stringify(['session', item]);
  for (const item of keys) yield JSON.stringify(['key', item]);
  for (const [table, entities] of tables) for (const entity of entities) yield rowItem(table, entity);
  for (const [archive, { segments, open }] of archives) {
    for (const item of segments) yield segmentLine(archive, item);
    for (const line of open) yield JSON.stringify(['archived', { archive, line }]);
  }
}

/**
 * `archive` and `first` must come first: `SnapshotVerifier` recognises a segment by the start of its line.
 */
export function segmentLine(
  archive: ArchiveName,
  { first, count, ids, keys, sha256, bytes }: Segment,
): string {
  return JSON.stringify([
    'segment',
    { archive, first, count, ids, keys, sha256, bytes: bytes.toString('base64') },
  ]);
}

export function parseLine(line: string): [string, unknown] {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (cause) {
    throw new StateError('snapshot record is not JSON', { cause });
  }
  const items: readonly unknown[] = Array.isArray(value) ? value : [];
  const [kind, inner] = items;
  if (typeof kind !== 'string') throw new StateError('snapshot record has no kind');
  return [kind, inner];
}

function validate<T>(schema: z.ZodType<T>, kind: string, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new StateError(`snapshot record of kind "${kind}" is invalid`, { cause: parsed.error });
}

function isTable(kind: string): kind is TableName {
  return Object.hasOwn(rows, kind);
}

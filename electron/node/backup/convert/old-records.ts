/** Reads the records of a format 1 backup, as commit 38e033de wrote them. */
import { z } from 'zod';
import { errorMessage } from '#shared/contract/error-message.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { type ArchiveName, ARCHIVES } from '#shared/domain/model.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { BackupError } from '../../../api/backups-interface.ts';
import { archivedItem } from '../../../cluster/replica/state-machine/archives.ts';
import { hashOf, HashSum } from '../../../cluster/replica/state-machine/digest.ts';
import { inflate, segmentItem, verifySegment } from '../../../cluster/replica/state-machine/segments.ts';

export const OLD_TABLES = [
  'filaments',
  'spools',
  'printers',
  'tasks',
  'jobs',
  'prints',
  'files',
  'settings',
  'counters',
  'vendors',
  'users',
  'tokens',
  'credentials',
  'secrets',
  'channels',
  'outbox',
  'alerts',
] as const;
export type OldTable = (typeof OLD_TABLES)[number];

const Line = z.tuple([
  z.enum([...OLD_TABLES, 'state', 'session', 'key', 'segment', 'archived']),
  z.unknown(),
]);
const Header = z.looseObject({
  v: z.literal(1),
  digest: z.string(),
  bootstrap: z.unknown(),
  roster: z.unknown(),
});
const Session = z.object({
  id: z.string(),
  node: z.string(),
  low: z.number(),
  usedAge: z.number(),
  answers: z.array(z.tuple([z.number(), z.unknown()])),
});
const Key = z.object({ key: z.string(), command: z.string(), age: z.number(), answer: z.unknown() });
const Segment = z.object({
  archive: z.enum(ARCHIVES),
  first: z.int(),
  count: z.int(),
  ids: z.array(z.string()),
  sha256: z.string(),
  bytes: z.string().transform((text) => Buffer.from(text, 'base64')),
});
const Archived = z.object({ archive: z.enum(ARCHIVES), line: z.string() });

/** Rows are not validated yet, and archived records are still JSON text. */
export type OldRecords = Readonly<{
  header: z.output<typeof Header>;
  keys: readonly z.output<typeof Key>[];
  rows: Readonly<Record<OldTable, readonly unknown[]>>;
  archives: Readonly<Record<ArchiveName, readonly string[]>>;
  /** Whether they match the digest in the header. */
  isIntact: boolean;
}>;

/**
 * Runs one step of the conversion.
 * @param record what to call the record if the step throws
 * @throws BackupError
 */
export function about<T>(record: string, step: () => T): T {
  try {
    return step();
  } catch (cause) {
    const [issue] = cause instanceof z.ZodError ? cause.issues : [];
    const reason = issue
      ? [issue.path.join('.'), issue.message].filter(Boolean).join(': ')
      : errorMessage(cause);
    throw new BackupError(errorDetail('backupNotConvertible', { record, reason }), { cause });
  }
}

/** Collects the lines of `records.jsonl`. Its methods throw BackupError. */
export class OldRecordReader {
  readonly #sum = new HashSum();
  readonly #keys: z.output<typeof Key>[] = [];
  readonly #rows = Object.fromEntries(OLD_TABLES.map((name) => [name, [] as unknown[]])) as Record<
    OldTable,
    unknown[]
  >;
  readonly #archives: Record<ArchiveName, string[]> = { jobs: [], prints: [], activity: [] };
  #header: z.output<typeof Header> | null = null;
  #count = 0;

  add(line: string): void {
    for (const item of about(`#${++this.#count}`, () => this.#read(line))) this.#sum.add(hashOf(item));
  }

  finish(): OldRecords {
    const header = this.#header;
    if (header === null) throw new BackupError(errorDetail('backupDamaged'));
    const isIntact = header.digest === this.#sum.toString();
    return { header, keys: this.#keys, rows: this.#rows, archives: this.#archives, isIntact };
  }

  /** Returns the texts that the line added to the digest at that commit. */
  #read(line: string): readonly string[] {
    const [kind, value] = Line.parse(JSON.parse(line));
    switch (kind) {
      case 'state': {
        const { v: version, bootstrap, roster } = (this.#header = Header.parse(value));
        return Object.entries({ version, bootstrap, roster }).map(canonical);
      }
      case 'session': {
        const { id, node, low, usedAge, answers } = Session.parse(value);
        const items = [[kind, id, node, low, usedAge], ...answers.map((answer) => ['answer', id, ...answer])];
        return items.map((item) => JSON.stringify(item));
      }
      case 'key': {
        const key = Key.parse(value);
        this.#keys.push(key);
        return [JSON.stringify([kind, key.key, key.command, key.age, key.answer])];
      }
      case 'segment': {
        const { archive, ...segment } = Segment.parse(value);
        verifySegment(archive, segment);
        if (segment.first !== this.#archives[archive].length) throw new Error('it is out of sequence');
        this.#archives[archive].push(...inflate(segment.bytes).split('\n'));
        return [segmentItem(archive, segment)];
      }
      case 'archived': {
        const { archive, line: text } = Archived.parse(value);
        return [archivedItem(archive, this.#archives[archive].push(text) - 1, text)];
      }
      default:
        this.#rows[kind].push(value);
        return [canonical([kind, value])];
    }
  }
}

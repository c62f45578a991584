/**
 * Parses a state file of the legacy Python system (`state_node_5001.json`). Collections are arrays, or
 * objects keyed by id whose records may omit the id. Weights have two possible names. The Raft state (term,
 * vote, log) is ignored.
 */
import { fileMessage } from '../contract/file-issues.ts';
import { fieldIssueMessage, mustBe } from './field-issues.ts';
import { MAX_ERRORS } from './limits.ts';
import { z } from 'zod';
import { formatPath, type PathNote } from './json-plan.ts';

const id = z.union([z.string(), z.number()], mustBe('id')).transform(String);
/** The legacy client sent some numbers as strings. */
const grams = z
  .union(
    [
      z.number(),
      z
        .string()
        .regex(/^\s*-?\d+(\.\d+)?\s*$/)
        .transform(Number),
    ],
    mustBe('grams'),
  )
  .transform((weight) => Math.round(weight * 1_000));
const text = z.union([z.string(), z.number()], mustBe('text')).transform(String);
const status = z
  .string(mustBe('status'))
  .transform((word) => word.trim().toLowerCase().replace('canceled', 'cancelled'))
  .pipe(z.enum(['queued', 'running', 'done', 'cancelled'], mustBe('unknownStatus')));

const printer = z.object({ id, company: text, model: text }, mustBe('record'));
const filament = z.object(
  { id, type: text, color: text, totalMg: grams, remainingMg: grams },
  mustBe('record'),
);
const job = z.object(
  {
    id,
    printer_id: id,
    filament_id: id,
    filepath: text,
    print_weight_in_grams: grams,
    status: status.default('queued'),
  },
  mustBe('record'),
);

export type Located<T> = Readonly<{ path: string; value: T }>;
export type LegacyJob = z.output<typeof job>;
export type LegacyFile = Readonly<{
  printers: readonly Located<z.output<typeof printer>>[];
  filaments: readonly Located<z.output<typeof filament>>[];
  jobs: readonly Located<LegacyJob>[];
}>;

/** Maps a schema field to its name in the file. */
const nameInFile = (field: PropertyKey) =>
  field === 'totalMg'
    ? 'total_weight_in_grams'
    : field === 'remainingMg'
      ? 'remaining_weight_in_grams'
      : field;

const NAMES = [printer, filament, job].flatMap(({ shape }) => Object.keys(shape));

/** Picks the known fields of a record, fills in its id and unifies the weight names. */
function normalise(key: string | number, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Readonly<Record<string, unknown>>;
  const totalMg = fields['total_weight_in_grams'] ?? fields['total_weight'];
  const remainingMg = fields['remaining_weight_in_grams'] ?? fields['remaining_weight'] ?? totalMg;
  const read = Object.fromEntries(NAMES.map((name) => [name, fields[name]]));
  return { ...read, id: fields['id'] ?? (typeof key === 'string' ? key : undefined), totalMg, remainingMg };
}

/**
 * Incrementally parses the file, returning its records or its errors.
 * @param json the parsed file
 */
export function* readLegacyFile(
  json: unknown,
): Generator<undefined, LegacyFile | Readonly<{ errors: readonly PathNote[] }>> {
  const errors: PathNote[] = [];
  const root: Readonly<Record<string, unknown>> = { ...(json as object | null) };
  function* readCollection<T>(schema: z.ZodType<T>, name: string): Generator<undefined, Located<T>[]> {
    const values = root[name] ?? [];
    if (typeof values !== 'object') {
      errors.push({ path: name, ...fileMessage('notListOrObject') });
      return [];
    }
    const entries: Iterable<readonly [string | number, unknown]> = Array.isArray(values)
      ? values.entries()
      : Object.entries(values);
    const read: Located<T>[] = [];
    for (const [key, value] of entries) {
      const parsed = schema.safeParse(normalise(key, value));
      if (parsed.success) read.push({ path: formatPath([name, key]), value: parsed.data });
      else
        for (const issue of parsed.error.issues)
          errors.push({
            path: formatPath([name, key, ...issue.path.map(nameInFile)]),
            ...fieldIssueMessage(issue),
          });
      yield;
      if (errors.length >= MAX_ERRORS) break;
    }
    return read;
  }
  if (!['printers', 'filaments', 'jobs'].some((name) => name in root))
    return {
      errors: [{ path: '', ...fileMessage('notLegacyState') }],
    };
  const file = {
    printers: yield* readCollection(printer, 'printers'),
    filaments: yield* readCollection(filament, 'filaments'),
    jobs: yield* readCollection(job, 'jobs'),
  };
  return errors.length > 0 ? { errors } : file;
}

/** Parses a full export, skipping finished jobs, and stock jobs, which their products queue again. */
import { z } from 'zod';
import { FORMAT } from '../contract/format.ts';
import { EXPORT_FORMAT } from '../contract/full-export.ts';
import { isJsonObject } from '../contract/json-object.ts';
import { zodIssueMessage, fileMessage } from '../contract/file-issues.ts';
import { type Entities, type EntityTable, viewFieldsOf } from '../domain/entities.ts';
import { DEFAULT_SETTINGS, settingsFields } from '../domain/settings/schema.ts';
import { createSchema, defaultOf, mapFields, storedSchema } from '../domain/fields.ts';
import { withMaterials } from '../domain/jobs/materials.ts';
import { isFinished } from '../domain/state/indexes.ts';
import { figuresIn } from '../domain/jobs/figures.ts';
import type { Change, JobView, State } from '../domain/model.ts';
import { Tables } from '../domain/state/tables.ts';
import { type PathNote, formatPath } from './json-plan.ts';
import { MAX_ERRORS } from './limits.ts';
import { migrateExport } from './migrate-export.ts';

/** An export may predate an optional field, which then gets its default. */
function exportedRecord<T extends EntityTable>(table: T) {
  const shape = mapFields(viewFieldsOf(table), (field) => {
    const fallback = defaultOf(field);
    return fallback === undefined ? storedSchema(field) : storedSchema(field).default(fallback);
  });
  return z.object(shape) as z.ZodType as z.ZodType<Entities[T]>;
}

/** An export has no prints, so a job whose last plate had yet to be cleared prints again. Its order says how much. */
const withPartsToPrint = (job: Entities['jobs']) =>
  job.order !== null && (job.parts ?? Infinity) <= job.goodParts ? { ...job, parts: job.goodParts + 1 } : job;

/** An export has no library, so its jobs keep the figures that it shows. */
const withOwnFigures = (job: JobView) => ({
  ...job,
  ...(job.materials.length === 0 && withMaterials([job])),
  figures: figuresIn(job),
});

const RECORDS = {
  settings: createSchema(settingsFields).extend({ id: z.literal(DEFAULT_SETTINGS.id) }),
  filaments: exportedRecord('filaments'),
  spools: exportedRecord('spools'),
  printers: exportedRecord('printers'),
  tasks: exportedRecord('tasks'),
  parts: exportedRecord('parts'),
  products: exportedRecord('products'),
  orders: exportedRecord('orders'),
  jobs: exportedRecord('jobs').transform((job) => withPartsToPrint(withOwnFigures(job as JobView))),
} as const;

const Header = z.object({ format: z.literal(EXPORT_FORMAT), version: z.int() });
const list = z.custom<readonly object[]>(Array.isArray);
const ExportedLists = z.object({
  settings: list.default([]),
  filaments: list,
  spools: list,
  printers: list,
  tasks: list.default([]),
  parts: list.default([]),
  products: list.default([]),
  orders: list.default([]),
  jobs: list,
});

/** Longer than any valid list field. zod reports every bad item, which takes seconds on a malicious list. */
const MAX_ITEMS = 1_000;
const isPlausible = (record: unknown): boolean =>
  typeof record === 'object' &&
  record !== null &&
  !Object.values(record).some((value) => Array.isArray(value) && value.length > MAX_ITEMS);

/** A part's adjustments are history, and years of them are a long list. */
const withoutAdjustments = (part: object) =>
  isJsonObject(part) ? { ...part, adjustments: undefined } : part;

type ParseFailure = Readonly<{ errors: readonly PathNote[] }>;

const notExport = (path: string): ParseFailure => ({ errors: [{ path, ...fileMessage('notExport') }] });

/**
 * Yields after each record. The returned shop is for reading only, as its derived fields are not maintained.
 * @param json the parsed file
 */
export function* readExport(json: unknown): Generator<undefined, State | ParseFailure> {
  const version = Header.safeParse(json).data?.version ?? null;
  if (version !== null && version > FORMAT) return { errors: [{ path: '', ...fileMessage('newerExport') }] };
  const given = ExportedLists.safeParse(json).data;
  if (version === null || given === undefined) return notExport('');
  const tables = ExportedLists.keyof().options;
  given.parts = given.parts.map(withoutAdjustments);
  for (const table of tables) {
    const position = given[table].findIndex((record) => !isPlausible(record));
    if (position >= 0) return notExport(formatPath([table, position]));
  }
  const lists = yield* migrateExport(given, version);
  if (lists === null) return notExport('');
  const shop = new Tables();
  const errors: PathNote[] = [];
  for (const table of tables)
    for (const [position, record] of (lists[table] ?? []).entries()) {
      const { data: entity, error } = RECORDS[table].safeParse(record);
      for (const issue of error?.issues ?? [])
        errors.push({ path: formatPath([table, position, ...issue.path]), ...zodIssueMessage(issue) });
      if (errors.length >= MAX_ERRORS) return { errors };
      // Each table has its own schema, but TypeScript cannot correlate them across a union.
      if (entity !== undefined && !('status' in entity && (isFinished(entity) || entity.stockKey !== null)))
        shop.commit([{ table, id: entity.id, entity } as Change]);
      yield;
    }
  return errors.length > 0 ? { errors } : shop;
}

/** Parses a full export, skipping finished jobs, and stock jobs, which their products queue again. */
import { z } from 'zod';
import { EXPORT_FORMAT, EXPORT_VERSION } from '../contract/full-export.ts';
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
import { OrderItem, OrderLine } from '../domain/orders/schema.ts';
import type { Product } from '../domain/catalogue/schema.ts';
import { withoutCounters } from './released-items.ts';
import { withOwnScale } from './released-plates.ts';
import { AliasColours, withOptions, withValues } from './released-options.ts';

/** An import leaves out what ties a record to a printer or a store, so these fields may have the form of any release. */
const ignored = z.null().catch(null);
const ADAPTED: Partial<Record<EntityTable, z.ZodRawShape>> = {
  printers: { connection: ignored },
  products: { aliasColours: AliasColours.optional() },
  orders: {
    source: ignored,
    lines: z.array(z.preprocess((line) => withValues(line), OrderLine)),
    items: z.array(z.preprocess(withoutCounters, OrderItem)).default([]),
  },
};

/** An export may predate an optional field, which then gets its default. */
function exportedRecord<T extends EntityTable>(table: T) {
  const shape = mapFields(viewFieldsOf(table), (field) => {
    const fallback = defaultOf(field);
    return fallback === undefined ? storedSchema(field) : storedSchema(field).default(fallback);
  });
  return z.object({ ...shape, ...ADAPTED[table] }) as z.ZodType as z.ZodType<Entities[T]>;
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
  parts: z.preprocess(withOwnScale, exportedRecord('parts')),
  products: exportedRecord('products'),
  orders: exportedRecord('orders'),
  jobs: exportedRecord('jobs').transform((job) => withPartsToPrint(withOwnFigures(job as JobView))),
} as const;

const Header = z.object({ format: z.literal(EXPORT_FORMAT), version: z.int() });
const list = z.custom<readonly unknown[]>(Array.isArray);
const Lists = z.object({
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
const hasLongList = (record: unknown): boolean =>
  typeof record === 'object' &&
  record !== null &&
  Object.values(record).some((value) => Array.isArray(value) && value.length > MAX_ITEMS);

type ParseFailure = Readonly<{ errors: readonly PathNote[] }>;

/**
 * Yields after each record. The returned shop is for reading only, as its derived fields are not maintained.
 * @param json the parsed file
 */
export function* readExport(json: unknown): Generator<undefined, State | ParseFailure> {
  const version = Header.safeParse(json).data?.version ?? null;
  if (version !== null && version > EXPORT_VERSION)
    return { errors: [{ path: '', ...fileMessage('newerExport') }] };
  const lists = Lists.safeParse(json).data;
  if (version === null || lists === undefined) return { errors: [{ path: '', ...fileMessage('notExport') }] };
  const shop = new Tables();
  const errors: PathNote[] = [];
  for (const table of Lists.keyof().options)
    for (const [position, record] of lists[table].entries()) {
      if (hasLongList(record))
        return { errors: [{ path: formatPath([table, position]), ...fileMessage('notExport') }] };
      const { data: entity, error } = RECORDS[table].safeParse(record);
      for (const issue of error?.issues ?? [])
        errors.push({ path: formatPath([table, position, ...issue.path]), ...zodIssueMessage(issue) });
      if (errors.length >= MAX_ERRORS) return { errors };
      // Each table has its own schema, but TypeScript cannot correlate them across a union.
      if (entity !== undefined && !('status' in entity && (isFinished(entity) || entity.stockKey !== null)))
        shop.commit([{ table, id: entity.id, entity } as Change]);
      yield;
    }
  for (const entity of withOptions<Product>([...shop.products.values()]))
    shop.commit([{ table: 'products', id: entity.id, entity }]);
  return errors.length > 0 ? { errors } : shop;
}

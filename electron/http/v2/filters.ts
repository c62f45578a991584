/** List filters, one per field. An empty value matches an unset field. */
import { z } from 'zod';
import type { KindName } from '../../../shared/contract/v2.ts';
import { ENTITY_TABLES } from '../../../shared/domain/entities.ts';
import { JOB_STATUSES, PRINTER_STATES } from '../../../shared/domain/model.ts';
import { sameText } from '../../../shared/domain/text.ts';
import type { Records } from './collections.ts';

type Query = Readonly<Record<string, string | undefined>>;
type Field<E> = Readonly<{
  schema: z.ZodType<string, string>;
  /** @param query all query parameters */
  matches: (record: E, expected: string, query: Query) => boolean;
}>;
type Filters = { readonly [K in KindName]: Readonly<Record<string, Field<Records[K]>>> };

const Text = z.string().max(200, 'must be at most 200 characters');
const exact = <E>(get: (record: E) => string | null): Field<E> => ({
  schema: Text,
  matches: (record, expected) => (get(record) ?? '') === expected,
});
const caseInsensitive = <E>(get: (record: E) => string | null): Field<E> => ({
  schema: Text,
  matches: (record, expected) => sameText(get(record) ?? '', expected),
});
const flag = <E>(get: (record: E) => boolean): Field<E> => ({
  schema: z.enum(['true', 'false']),
  matches: (record, expected) => get(record) === (expected === 'true'),
});
const oneOf = <E>(values: readonly string[], get: (record: E) => string): Field<E> => ({
  schema: z.enum(values),
  matches: (record, expected) => get(record) === expected,
});

const hasTag: Field<Readonly<{ tags: readonly string[] }>> = {
  schema: Text,
  matches: ({ tags }, expected) =>
    expected === '' ? tags.length === 0 : tags.some((tag) => sameText(tag, expected)),
};

const Timestamp = z
  .union([z.string().regex(/^\d{1,15}$/), z.iso.datetime({ offset: true })], {
    error: 'must be epoch milliseconds or a timestamp such as 2026-05-01T08:00:00Z',
  })
  .meta({ description: 'Epoch milliseconds, or ISO 8601 with an offset.' });
const parseTimestamp = (expected: string) =>
  /^\d+$/.test(expected) ? Number(expected) : Date.parse(expected);

export const FILTERS: Filters = {
  filaments: {
    maker: caseInsensitive((filament) => filament.maker),
    material: caseInsensitive((filament) => filament.material),
    colour: caseInsensitive((filament) => filament.colour),
    retired: flag((filament) => filament.retired),
  },
  spools: {
    filament: exact((spool) => spool.filament),
    printer: exact((spool) => spool.printer),
    location: caseInsensitive((spool) => spool.location),
    retired: flag((spool) => spool.retired),
  },
  printers: {
    state: oneOf(PRINTER_STATES, (printer) => printer.state),
    group: caseInsensitive((printer) => printer.group),
    tag: hasTag,
    retired: flag((printer) => printer.retired),
  },
  jobs: {
    status: oneOf(JOB_STATUSES, (job) => job.status),
    printer: exact((job) => job.printer),
    spool: exact((job) => job.spool),
    material: caseInsensitive((job) => job.material),
    held: flag((job) => job.held),
    customer: caseInsensitive((job) => job.customer),
  },
  prints: {
    job: exact((print) => print.job),
    printer: exact((print) => print.printer),
    outcome: oneOf(['running', 'done', 'failed', 'cancelled'], (print) => print.outcome),
  },
  files: {
    name: caseInsensitive((file) => file.name),
    printerModel: caseInsensitive((file) => file.printerModel),
    tag: hasTag,
  },
  activity: {
    table: {
      schema: z.enum(ENTITY_TABLES),
      matches: ({ changes }, expected) => changes.some(({ table }) => table === expected),
    },
    id: {
      schema: Text,
      matches: ({ changes }, expected, query) =>
        changes.some((change) => change.id === expected && (query['table'] ?? change.table) === change.table),
    },
    operator: caseInsensitive((activity) => activity.operator),
    workstation: caseInsensitive((activity) => activity.workstation),
    action: exact((activity) => activity.action),
    since: { schema: Timestamp, matches: ({ at }, expected) => at >= parseTimestamp(expected) },
    until: { schema: Timestamp, matches: ({ at }, expected) => at < parseTimestamp(expected) },
  },
};

/** Returns a collection's filters as a zod shape. */
export function filterShape(kind: KindName): Record<string, z.ZodOptional> {
  return Object.fromEntries(
    Object.entries<Field<never>>(FILTERS[kind]).map(([name, { schema }]) => [name, schema.optional()]),
  );
}

/** Builds a predicate from a query validated against `filterShape`. */
export function buildFilter<K extends KindName>(kind: K, query: Query): (record: Records[K]) => boolean {
  const expected = Object.entries<Field<Records[K]>>(FILTERS[kind]).flatMap(([name, { matches }]) => {
    const value = query[name];
    return value === undefined ? [] : [(record: Records[K]) => matches(record, value, query)];
  });
  return (record) => expected.every((matches) => matches(record));
}

/** List filters, one per field. An empty value matches an unset field. */
import { printSource } from '#shared/contract/journal.ts';
import { z } from 'zod';
import { type KindName, PRINTER_STATES } from '#shared/contract/v2.ts';
import { ENTITY_TABLES } from '#shared/domain/entities.ts';
import { JOB_STATUSES, type Shop } from '#shared/domain/model.ts';
import { isSamePart } from '#shared/domain/parts/plates.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { ORDER_STATES } from '#shared/domain/orders/schema.ts';
import { sameText } from '#shared/domain/text.ts';
import { printerDisplayState, type Records } from './collections.ts';
import { getSpoolState, isLowStock, SPOOL_STATES } from '#shared/domain/spools/warning.ts';
import { SOURCES } from '#shared/domain/prints/usage-schema.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { usageBySpool } from '#shared/domain/prints/usage.ts';

type Query = Readonly<Record<string, string | undefined>>;
type Field<E> = Readonly<{
  schema: z.ZodType<string, string>;
  /** @param query all query parameters */
  matches: (record: E, expected: string, query: Query, shop: Shop) => boolean;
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
const anyOf = <E>(get: (record: E) => readonly (string | null)[]): Field<E> => ({
  schema: Text,
  matches: (record, expected) => get(record).some((value) => (value ?? '') === expected),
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

export const Timestamp = z
  .union([z.string().regex(/^\d{1,15}$/), z.iso.datetime({ offset: true })], {
    error: 'must be epoch milliseconds or a timestamp such as 2026-05-01T08:00:00Z',
  })
  .meta({ description: 'Epoch milliseconds, or ISO 8601 with an offset.' });
export const parseTimestamp = (expected: string) =>
  /^\d+$/.test(expected) ? Number(expected) : Date.parse(expected);

/** `since` is inclusive and `until` is exclusive. */
const timeRange = <E>(get: (record: E) => number): Record<'since' | 'until', Field<E>> => ({
  since: { schema: Timestamp, matches: (record, expected) => get(record) >= parseTimestamp(expected) },
  until: { schema: Timestamp, matches: (record, expected) => get(record) < parseTimestamp(expected) },
});

const FILTERS: Filters = {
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
    state: oneOf(SPOOL_STATES, getSpoolState),
    lowStock: flag(isLowStock),
    loaded: flag((spool) => spool.printer !== null),
    retired: flag((spool) => spool.retired),
  },
  printers: {
    name: caseInsensitive((printer) => printer.name),
    state: {
      schema: z.enum([...PRINTER_STATES, 'ready']).meta({
        description: 'The state shown on the Printers screen. `ready` is the same as `idle`.',
      }),
      matches: (printer, expected) =>
        printerDisplayState(printer) === (expected === 'ready' ? 'idle' : expected),
    },
    group: caseInsensitive((printer) => printer.group),
    tag: hasTag,
    retired: flag((printer) => printer.retired),
  },
  tasks: { printer: exact((task) => task.printer), retired: flag((task) => task.retired) },
  jobs: {
    status: {
      schema: z
        .enum([...JOB_STATUSES, 'Printing'])
        .meta({ description: '`Printing` is the same as `Running`.' }),
      matches: ({ status }, expected) => status === (expected === 'Printing' ? 'Running' : expected),
    },
    printer: exact((job) => job.printer),
    spool: anyOf((job) => job.materials.map(({ spool }) => spool)),
    material: {
      schema: Text,
      matches: ({ materials }, expected) =>
        materials.some(({ material }) => sameText(material ?? '', expected)),
    },
    approval: oneOf(['pending', 'approved', 'declined'], (job) => job.approval ?? ''),
    submittedBy: exact((job) => job.submittedBy),
    held: flag((job) => job.held),
    order: exact((job) => job.order),
    part: {
      schema: Text,
      matches: (job, expected, _query, shop) => isSamePart(shop, job.part, expected || null),
    },
    customer: caseInsensitive((job) => job.customer),
  },
  prints: {
    job: exact((print) => print.job),
    printer: exact((print) => print.printer),
    outcome: oneOf(['running', 'done', 'failed', 'cancelled', 'unknown'], (print) => print.outcome),
    hasJob: flag((print) => print.job !== null),
    outside: flag((print) => print.outside !== null),
    source: oneOf(SOURCES, (print) => printSource(print) ?? ''),
    needsChecking: flag((print) => usageQuestions(print).length > 0),
    spool: anyOf((print) => usageBySpool(print).map(({ spool }) => spool)),
    ...timeRange<Records['prints']>((print) => print.startedAt),
  },
  files: {
    name: caseInsensitive((file) => file.name),
    folder: caseInsensitive((file) => file.folder),
    printerModel: caseInsensitive((file) => file.printerModel),
    tag: hasTag,
  },
  orders: {
    state: oneOf(ORDER_STATES, (order) => order.state),
    customer: caseInsensitive((order) => order.customer),
    externalId: exact((order) => order.externalId),
    ...timeRange<Records['orders']>((order) => order.createdAt),
  },
  products: {
    sku: {
      schema: Text,
      matches: ({ sku, aliases }, expected) => [sku, ...aliases].map(bySku).includes(bySku(expected)),
    },
    retired: flag((product) => product.retired),
  },
  parts: {
    name: caseInsensitive((part) => part.name),
    fileId: anyOf((part) => part.plates.map(({ fileId }) => fileId)),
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
    ...timeRange<Records['activity']>((activity) => activity.at),
  },
};

/** Returns a collection's filters as a zod shape. */
export function filterShape(kind: KindName): Record<string, z.ZodOptional> {
  return Object.fromEntries(
    Object.entries<Field<never>>(FILTERS[kind]).map(([name, { schema }]) => [name, schema.optional()]),
  );
}

/** Builds a predicate from a query validated against `filterShape`. A merged or personalised part never matches. */
export function buildFilter<K extends KindName>(
  kind: K,
  query: Query,
  shop: Shop,
): (record: Records[K]) => boolean {
  const expected = Object.entries<Field<Records[K]>>(FILTERS[kind]).flatMap(([name, { matches }]) => {
    const value = query[name];
    return value === undefined ? [] : [(record: Records[K]) => matches(record, value, query, shop)];
  });
  return (record) =>
    !('mergedInto' in record && (record.mergedInto ?? record.personal)) &&
    expected.every((matches) => matches(record));
}

/** Filters, sorts and pages lists like Spoolman. */
import { z } from 'zod';
import { toOklab } from '../../../../shared/domain/filaments/colour-space.ts';
import { HttpError } from '../../errors.ts';
import { parse } from './validation.ts';
import type { ResourceName, View } from './views.ts';

/** The fields that can be filtered. Each is also the name of its query parameter. */
const FILTERS: Readonly<Record<ResourceName, readonly string[]>> = {
  vendor: ['name', 'external_id'],
  filament: ['vendor.name', 'vendor.id', 'name', 'material', 'article_number', 'external_id'],
  spool: [
    'filament.name',
    'filament.id',
    'filament.material',
    'filament.vendor.name',
    'filament.vendor.id',
    'location',
    'lot_nr',
  ],
};
/** `filament.vendor.id` used to be `vendor_id`. */
const oldNameOf = (field: string) => field.split('.').slice(-2).join('_');

const Size = z.coerce.number().int().nonnegative();
const Query = z.object({
  allow_archived: z.stringbool().default(false),
  color_hex: z
    .string()
    .regex(/^#?([\da-f]{2}){3,4}$/i)
    .optional(),
  color_similarity_threshold: z.coerce.number().default(20),
  sort: z.string().max(500).default(''),
  limit: Size.optional(),
  offset: Size.default(0),
});
const Terms = z.record(z.string(), z.string().max(2_000));
const IdTerms = z.record(z.string(), z.string().regex(/^-?\d+(,-?\d+)*$/, 'must be a list of IDs'));

/** A parsed query. `page` takes the views that `matches` accepts. */
export type ListQuery = Readonly<{
  matches: (view: View) => boolean;
  page: (views: readonly View[]) => View[];
}>;

/** @throws InvalidRequest, HttpError */
export function parseListQuery(resource: ResourceName, input: unknown): ListQuery {
  const query = parse(Query, input, 'query');
  const terms = parse(Terms, input, 'query');
  const filters = FILTERS[resource].flatMap((field) => {
    const list = terms[field] ?? terms[oldNameOf(field)];
    return list === undefined ? [] : [fieldFilter(field, list)];
  });
  if (!query.allow_archived) filters.push((view) => view.archived !== true);
  if (resource === 'filament' && query.color_hex !== undefined)
    filters.push(colourFilter(query.color_hex, query.color_similarity_threshold));
  const order = query.sort.split(',').filter(Boolean).flatMap(parseSortKey);
  const { limit, offset } = query;
  return {
    matches: (view) => filters.every((filter) => filter(view)),
    page: (views) =>
      limit === undefined ? sorted(views, order) : sorted(views, order).slice(offset, offset + limit),
  };
}

type Value = string | number | boolean | undefined;

/** @param field such as `filament.vendor.name` */
function valueAt(view: View, field: string): Value {
  const invalid = () => new HttpError(400, `Invalid field name '${field}'.`);
  let value: unknown = view;
  for (const name of field.split('.')) {
    if (value === undefined) return undefined;
    if (!Object.hasOwn(value as object, name)) throw invalid();
    value = (value as View)[name];
  }
  if (typeof value === 'object') throw invalid();
  return value as Value;
}

function fieldFilter(field: string, list: string): ListQuery['matches'] {
  const terms = list.split(',');
  if (!field.endsWith('.id'))
    return (view) => terms.some((term) => matchesText(String(valueAt(view, field) ?? ''), term));
  parse(IdTerms, { [field]: list }, 'query');
  const ids = new Set<Value>(terms.map(Number));
  return (view) => ids.has(valueAt(view, field) ?? -1);
}

/** An empty term matches an unset field, a quoted one the exact text, and any other a part of it in any case. */
function matchesText(text: string, term: string): boolean {
  return /^(".*")?$/.test(term)
    ? text === term.slice(1, -1)
    : text.toLowerCase().includes(term.toLowerCase());
}

/** @param threshold from 0 for the same colour to 100 for black and white */
function colourFilter(hex: string, threshold: number): ListQuery['matches'] {
  const wanted = toOklab(hex.replace(/^#?/, '#'));
  return (view) =>
    String(valueAt(view, 'multi_color_hexes') ?? valueAt(view, 'color_hex') ?? '')
      .split(',')
      .filter(Boolean)
      .map((other) => toOklab(`#${other}`))
      .some(
        ({ lightness, a, b }) =>
          100 * Math.hypot(lightness - wanted.lightness, a - wanted.a, b - wanted.b) <= threshold,
      );
}

type SortKey = Readonly<{ field: string; sign: number }>;

function parseSortKey(item: string): SortKey[] {
  const [, name, direction] = /^([\w.]+):(asc|desc)$/.exec(item.trim().toLowerCase()) ?? [];
  if (name === undefined)
    throw new HttpError(400, `Invalid sort '${item}'. Use 'field:asc' or 'field:desc'.`);
  const fields =
    name === 'filament.combined_name'
      ? ['filament.vendor.name', 'filament.name']
      : [name.replace(/(filament|vendor)_id$/, '$1.id')];
  return fields.map((field) => ({ field, sign: direction === 'asc' ? 1 : -1 }));
}

/** Unset values come last in either direction. Ties go by id, so that every workstation pages alike. */
function sorted(views: readonly View[], order: readonly SortKey[]): View[] {
  const rows = views.map((view) => ({ view, keys: order.map(({ field }) => valueAt(view, field)) }));
  rows.sort((one, other) => {
    for (const [position, { sign }] of order.entries()) {
      const [a, b] = [one.keys[position], other.keys[position]];
      if (a === b) continue;
      if (a === undefined || b === undefined) return a === undefined ? 1 : -1;
      return a < b ? -sign : sign;
    }
    return one.view.id - other.view.id;
  });
  return rows.map(({ view }) => view);
}

/** Spoolman's filters. Each takes a list of terms with commas between them, and matches if any term does. */
import { z } from 'zod';
import type { Shop } from '#shared/domain/model.ts';
import { parseValue } from '#shared/domain/spoolman/extra-fields.ts';
import type { ExtraField } from '#shared/domain/spoolman/schema.ts';
import { HttpError } from '../../errors.ts';
import { colourDistance } from './colours.ts';
import { fieldsOf } from './extra-fields.ts';
import { parse, Time } from './validation.ts';
import { PARENTS, type ResourceName, type Value, valueAt, type View } from './views.ts';

export type Filter = (view: View) => boolean;
/** Reads one term. Throws if it is invalid. */
type TermParser = (term: string, name: string) => (value: Value) => boolean;

const unquote = (term: string) => (/^".*"$/s.test(term) ? term.slice(1, -1) : term);
/** Makes the error for a term that cannot be read. */
type Invalid = () => HttpError;
const invalidTerm =
  (kind: string, name: string, term: string): Invalid =>
  () =>
    new HttpError(400, `Invalid ${kind} filter value for '${name}': ${term}`);

/** An empty term matches an unset field, a quoted one the exact text, and any other a part of it in any case. */
const matchesText = (text: string, term: string) =>
  term === '' || unquote(term) !== term
    ? text === unquote(term)
    : text.toLowerCase().includes(term.toLowerCase());

const byText: TermParser = (term) => (value) => matchesText(String(value ?? ''), term);
/** Having no vendor is not the same as having one without a name. */
const byVendorName: TermParser = (term) => (value) => value !== undefined && matchesText(String(value), term);

const IdTerm = z.record(z.string(), z.string().regex(/^-?\d+$/, 'must be a list of IDs'));
const byId: TermParser = (term, name) => {
  parse(IdTerm, { [name]: term }, 'query');
  return (value) => (value ?? -1) === Number(term);
};

const byTime: TermParser = (term, name) => {
  if (term === '') return (value) => value === undefined;
  const [from, to] = parseRange(
    unquote(term),
    '|',
    invalidTerm('datetime', name, term),
    (text) => Time.safeParse(text.trim()).data,
  );
  return (value) => isBetween(Date.parse(String(value)), from, to);
};

/** Reads `from:to`, of which one end may be empty, or a single value. Both ends are included. */
function parseRange<T>(
  term: string,
  separator: string,
  invalid: Invalid,
  read: (text: string) => T | undefined,
) {
  const [from = '', to = from, ...rest] = term.split(separator);
  if (rest.length > 0 || from + to === '') throw invalid();
  return [from, to].map((text) => {
    const end = text === '' ? null : read(text);
    if (end === undefined) throw invalid();
    return end;
  });
}

const isBetween = <T extends string | number>(value: T, from?: T | null, to?: T | null) =>
  value >= (from ?? value) && value <= (to ?? value);

const FILTERS: Readonly<Record<ResourceName, Readonly<Record<string, TermParser>>>> = {
  vendor: { name: byText, external_id: byText },
  filament: {
    'vendor.name': byVendorName,
    'vendor.id': byId,
    name: byText,
    material: byText,
    article_number: byText,
    external_id: byText,
  },
  spool: {
    'filament.name': byText,
    'filament.id': byId,
    'filament.material': byText,
    'filament.multi_color_direction': byText,
    'filament.vendor.name': byVendorName,
    'filament.vendor.id': byId,
    location: byText,
    lot_nr: byText,
    first_used: byTime,
    last_used: byTime,
    registered: byTime,
  },
};
/** `filament.vendor.id` used to be `vendor_id`. */
const oldNameOf = (field: string) => field.split('.').slice(-2).join('_');

const byExtra =
  (field: ExtraField): TermParser =>
  (term) => {
    const matches = term === '' ? isEmpty : parseExtraTerm(field, term);
    return (json) => matches(parseValue(json?.toString()));
  };

const isEmpty = (value: unknown) => value === undefined || value === '' || value === false;

function parseExtraTerm({ key, type }: ExtraField, quoted: string): (value: unknown) => boolean {
  const term = unquote(quoted);
  const kind = type.endsWith('_range') ? 'range' : /^[:|]$/.test(term) ? `${type} range` : type;
  const invalid = invalidTerm(kind, key, term);
  const pattern = type.startsWith('integer') ? /^\s*[+-]?\d+\s*$/ : /\d/;
  const numbers = () =>
    parseRange(term, ':', invalid, (text) =>
      pattern.test(text) && Number.isFinite(Number(text)) ? Number(text) : undefined,
    );
  switch (type) {
    case 'text':
      return (value) => typeof value === 'string' && matchesText(value, quoted);
    case 'choice':
      return (value) => [value].flat().includes(term);
    case 'boolean': {
      const wanted = parseValue(term.toLowerCase());
      if (typeof wanted !== 'boolean') throw invalid();
      return (value) => value === wanted;
    }
    case 'datetime': {
      // Spoolman does not check that these values are times, and compares them as text.
      const [from, to] = parseRange(term, '|', invalid, (text) => text);
      return (value) => typeof value === 'string' && isBetween(value, from, to);
    }
    case 'integer':
    case 'float': {
      const [from, to] = numbers();
      return (value) => typeof value === 'number' && isBetween(value, from, to);
    }
    case 'integer_range':
    case 'float_range': {
      if (!term.includes(':')) throw invalid();
      const [from, to] = numbers();
      return (value) => {
        const [low, high] = Array.isArray(value) ? (value as (number | null)[]) : [];
        return (
          (from === null || isBetween(low ?? NaN, from)) && (to === null || isBetween(high ?? NaN, null, to))
        );
      };
    }
  }
}

const Query = z.looseObject({
  allow_archived: z.stringbool().default(false),
  color_hex: z
    .string()
    .regex(/^#?([\da-f]{2}){3,4}$/i)
    .optional(),
  color_similarity_threshold: z.coerce.number().default(20),
});
const Terms = z.record(z.string(), z.string().max(2_000));

/**
 * Ignores parameters that it does not know, including extra fields that are not defined.
 * @throws InvalidRequest, HttpError
 */
export function parseFilters(shop: Shop, resource: ResourceName, input: unknown): Filter {
  const { allow_archived, color_hex, color_similarity_threshold } = parse(Query, input, 'query');
  const terms = parse(Terms, input, 'query');
  const filterFor = (name: string, parseTerm: TermParser, list: string | undefined): Filter[] => {
    const tests = list?.split(',').map((term) => parseTerm(term, name));
    return tests === undefined ? [] : [(view) => tests.some((matches) => matches(valueAt(view, name)))];
  };
  const filters = Object.entries(FILTERS[resource]).flatMap(([name, parseTerm]) =>
    filterFor(name, parseTerm, terms[name] ?? terms[oldNameOf(name)]),
  );
  for (const [prefix, entity] of PARENTS[resource])
    for (const field of fieldsOf(shop, entity)) {
      const name = `${prefix}extra.${field.key}`;
      filters.push(...filterFor(name, byExtra(field), terms[name]));
    }
  if (!allow_archived) filters.push((view) => view.archived !== true);
  if (resource === 'filament' && color_hex !== undefined)
    filters.push((view) => colourDistance(color_hex, view) <= color_similarity_threshold);
  return (view) => filters.every((filter) => filter(view));
}

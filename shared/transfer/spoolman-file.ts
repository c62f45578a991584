/**
 * Parses Spoolman data, validating the fields it needs and ignoring the rest. Accepts both the API format,
 * which nests filament and vendor, and the export format (`/api/v1/export/spools?fmt=json`), which has dotted
 * keys (`"filament.vendor.name"`) and Python-style timestamps.
 */
import { type JsonObject, isJsonObject } from '../contract/json-object.ts';
import { fileMessage } from '../contract/file-issues.ts';
import { fieldIssueMessage, mustBe } from './field-issues.ts';
import { MAX_ERRORS } from './limits.ts';
import { z } from 'zod';
import { parseZonedTime } from '../i18n/zoned-time.ts';
import { formatPath, type PathNote } from './json-plan.ts';

const number = z.number(mustBe('number')).nullish();
const text = z.string(mustBe('text')).nullish();
const id = z.union([z.int().min(0), z.string().min(1)], mustBe('number')).transform(String);
const timestamp = z
  .string(mustBe('time'))
  .transform((value, context) => {
    const at = parseZonedTime(value, 'UTC');
    if (at === null) context.addIssue(mustBe('time'));
    return at;
  })
  .nullish();

/** Each value is JSON text. */
const extra = z.record(z.string(), text, mustBe('record')).nullish();

const vendor = z.object(
  { id: id.nullish(), name: text, empty_spool_weight: number, extra },
  mustBe('record'),
);
const filament = z.object(
  {
    id,
    name: text,
    vendor: vendor.nullish(),
    vendor_id: id.nullish(),
    material: text,
    price: number,
    density: number,
    diameter: z.number(mustBe('number')),
    weight: number,
    spool_weight: number,
    article_number: text,
    comment: text,
    settings_extruder_temp: number,
    settings_bed_temp: number,
    color_hex: text,
    multi_color_hexes: text,
    extra,
  },
  mustBe('record'),
);
const spool = z.object(
  {
    id,
    filament: filament.nullish(),
    filament_id: id.nullish(),
    initial_weight: number,
    used_weight: number,
    remaining_weight: number,
    spool_weight: number,
    price: number,
    location: text,
    lot_nr: text,
    comment: text,
    first_used: timestamp,
    archived: z.boolean(mustBe('flag')).nullish(),
    extra,
  },
  mustBe('record'),
);

export type SpoolmanFilament = z.output<typeof filament>;
export type SpoolmanSpool = z.output<typeof spool>;
export type Located<T> = Readonly<{ path: string; value: T }>;
export type SpoolmanFile = Readonly<{
  /** By Spoolman id. */
  vendors: ReadonlyMap<string, z.output<typeof vendor>>;
  filaments: readonly Located<SpoolmanFilament>[];
  byId: ReadonlyMap<string, SpoolmanFilament>;
  spools: readonly Located<SpoolmanSpool>[];
}>;

/**
 * `{"filament.vendor.name": 1}` → `{filament: {vendor: {name: 1}}}`.
 * @param within the keys to expand, outermost first; nothing else is traversed, apart from each record's `extra`
 */
function unflatten(value: unknown, [name, ...deeper]: readonly string[]): unknown {
  const record = expand(value, 'extra', (inner) => inner);
  return name === undefined ? record : expand(record, name, (inner) => unflatten(inner, deeper));
}

function expand(value: unknown, name: string, convert: (inner: unknown) => unknown): unknown {
  if (!isJsonObject(value)) return value;
  const flat = Object.keys(value)
    .filter((key) => key.startsWith(`${name}.`))
    .map((key) => [key.slice(name.length + 1), value[key]] as const);
  const own = value[name];
  const inner = flat.length === 0 ? own : { ...(isJsonObject(own) ? own : {}), ...Object.fromEntries(flat) };
  return inner === undefined ? value : { ...value, [name]: convert(inner) };
}

const isSpool = (value: unknown) =>
  isJsonObject(value) && Object.keys(value).some((key) => /^filament(_id$|\.|$)/.test(key));

/**
 * Incrementally parses the file, returning its records or its errors.
 * @param json the parsed file
 */
export function* readSpoolman(
  json: unknown,
): Generator<undefined, SpoolmanFile | Readonly<{ errors: readonly PathNote[] }>> {
  const errors: PathNote[] = [];
  function* readList<T>(
    schema: z.ZodType<T>,
    values: unknown,
    from: readonly PropertyKey[],
    within: readonly string[],
  ): Generator<undefined, Located<T>[]> {
    if (values === undefined || values === null) return [];
    if (!Array.isArray(values)) {
      errors.push({ path: formatPath(from), ...fileMessage('notList') });
      return [];
    }
    const read: Located<T>[] = [];
    for (const [i, item] of values.entries() as Iterable<[number, unknown]>) {
      const parsed = schema.safeParse(unflatten(item, within));
      if (parsed.success) read.push({ path: formatPath([...from, i]), value: parsed.data });
      else
        for (const issue of parsed.error.issues)
          errors.push({ path: formatPath([...from, i, ...issue.path]), ...fieldIssueMessage(issue) });
      yield;
      if (errors.length >= MAX_ERRORS) break;
    }
    return read;
  }
  const root: JsonObject = Array.isArray(json)
    ? { [json.some(isSpool) ? 'spools' : 'filaments']: json }
    : { ...(json as object | null) };
  const from = (name: string) => (Array.isArray(json) ? [] : [name]);
  if (!['vendors', 'filaments', 'spools'].some((name) => name in root))
    return {
      errors: [{ path: '', ...fileMessage('notSpoolman') }],
    };
  const vendors = yield* readList(vendor, root['vendors'], from('vendors'), []);
  const filaments = yield* readList(filament, root['filaments'], from('filaments'), ['vendor']);
  const spools = yield* readList(spool, root['spools'], from('spools'), ['filament', 'vendor']);
  if (errors.length > 0) return { errors };
  const vendorsById = new Map(vendors.map(({ value }) => [value.id ?? '', value] as const));
  const byId = new Map(filaments.map(({ value }) => [value.id, value] as const));
  return { vendors: vendorsById, filaments, byId, spools };
}

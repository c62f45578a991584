/** Compares JSON field by field, and describes intended differences. */
import { inspect } from 'node:util';
import type { Fields } from './fixtures.ts';

/** An expected value may be a function that checks the actual one. This one accepts anything. */
export const ANY = () => true;
/** Ends a list that may have further records. */
const MORE = Symbol('more');

/** The secrets that the API lists have only a name. */
export const idOf = (record: unknown) => String((record as Fields)['id'] ?? (record as Fields)['name']);

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

type Leniency = Readonly<{
  /** Whether `actual` may have more fields. */
  mayAdd?: boolean;
  isSame?: (expected: unknown, actual: unknown) => boolean;
}>;

/** Returns a line for each field that differs, with an example. */
export function compare(expected: unknown, actual: unknown, { mayAdd, isSame }: Leniency = {}): string[] {
  const found = new Map<string, string>();
  const show = (value: unknown) => inspect(value, { breakLength: Infinity, compact: true }).slice(0, 200);
  function visit(before: unknown, after: unknown, path: string): void {
    if (before === after || isSame?.(before, after)) return;
    if (typeof before === 'function' && (before as (value: unknown) => boolean)(after)) return;
    if (Array.isArray(before) && Array.isArray(after) && before.at(-1) === MORE) {
      const known = before.slice(0, -1);
      return visit(
        known,
        after.filter((record) => known.map(idOf).includes(idOf(record))),
        path,
      );
    }
    if (isObject(before) && isObject(after) && Array.isArray(before) === Array.isArray(after))
      for (const key of Object.keys({ ...before, ...((!mayAdd || Array.isArray(after)) && after) }))
        visit(before[key], after[key], `${path}/${key}`);
    else found.set(path.replace(/\/\d+\b/g, ''), `${path}: ${show(before)} became ${show(after)}`);
  }
  visit(expected, actual, '');
  return [...found.values()];
}

/** `apply` turns a release's records into what a later build should have. `paths` are the fields that it is about. */
export type Difference = Readonly<{ paths: readonly string[]; apply: (value: unknown) => unknown }>;

/** Changes the object that has the path's last field. A path such as `lines.sku` goes through lists. */
function at(path: string, change: (parent: Fields, field: string) => Fields): Difference {
  function apply(value: unknown, [field = '', ...rest]: readonly string[]): unknown {
    if (Array.isArray(value)) return value.map((item) => apply(item, [field, ...rest]));
    if (!isObject(value)) return value;
    return rest.length === 0 ? change(value, field) : { ...value, [field]: apply(value[field], rest) };
  }
  return { paths: [path], apply: (value) => apply(value, path.split('.')) };
}

/** A field gets a value that follows from its neighbours. */
export const derived = (path: string, derive: (parent: Fields) => unknown) =>
  at(path, (parent, field) => ({ ...parent, [field]: derive(parent) }));

/** A field gets this value. */
export const set = (path: string, value: unknown) => derived(path, () => value);

export const dropped = (path: string) => set(path, undefined);

export const renamed = (path: string, name: string): Difference => ({
  ...at(path, (parent, field) => ({ ...parent, [field]: undefined, [name]: parent[field] })),
  paths: [path, path.replace(/\w+$/, name)],
});

/** A field is not compared. Say why, or where it is checked instead. */
export const unchecked = (path: string) => set(path, ANY);

/** Records are left out. */
export const without = (isLeftOut: (record: Fields) => boolean): Difference => ({
  paths: [],
  apply: (list) => (list as unknown[]).filter((record) => !isObject(record) || !isLeftOut(record)),
});

/** Records are added. */
export const andMore: Difference = { paths: [], apply: (list) => [...(list as unknown[]), MORE] };

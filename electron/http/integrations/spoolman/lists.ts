/** Sorts, pages and groups lists like Spoolman. */
import { z } from 'zod';
import type { Shop } from '#shared/domain/model.ts';
import { parseValue } from '#shared/domain/spoolman/extra-fields.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { HttpError } from '../../errors.ts';
import { fieldsOf, plainSpoolField } from './extra-fields.ts';
import { parse } from './validation.ts';
import { columnsOf, extraAt, type ResourceName, type Value, valueAt, type View } from './views.ts';

const Size = z.coerce.number().int().nonnegative();
const Paging = z.object({
  sort: z.string().max(500).default(''),
  limit: Size.optional(),
  offset: Size.default(0),
});

type SortKey<T> = (item: T) => Value;

/**
 * Returns a function that sorts and pages. Unset values come last in either direction.
 * @param keysFor what a field of the `sort` parameter stands for
 * @param lastKeys break ties, so that every workstation pages alike
 */
function parsePaging<T>(input: unknown, keysFor: (field: string) => SortKey<T>[], lastKeys: SortKey<T>[]) {
  const { sort, limit, offset } = parse(Paging, input, 'query');
  const asked = (sort.match(/[^,\s][^,]*/g) ?? []).flatMap((item) => {
    const [, field, direction] = /^([^:]+):\s*(asc|desc)\s*$/i.exec(item) ?? [];
    if (field === undefined)
      throw new HttpError(400, `Invalid sort '${item}'. Use 'field:asc' or 'field:desc'.`);
    return keysFor(field).map((key) => ({ key, sign: direction?.toLowerCase() === 'asc' ? 1 : -1 }));
  });
  const order = [...asked, ...lastKeys.map((key) => ({ key, sign: 1 }))];
  return (items: readonly T[]): T[] => {
    const rows = items.map((item) => ({ item, keys: order.map(({ key }) => key(item)) }));
    rows.sort((first, second) => {
      for (const [position, { sign }] of order.entries()) {
        const a = first.keys[position];
        const b = second.keys[position];
        if (a === b) continue;
        if (a === undefined || b === undefined) return a === undefined ? 1 : -1;
        return a < b ? -sign : sign;
      }
      return 0;
    });
    return (limit === undefined ? rows : rows.slice(offset, offset + limit)).map(({ item }) => item);
  };
}

const at = (path: string) => (view: View) => valueAt(view, path);

const SPOOL_KEYS = new Map<string, SortKey<View>[]>([
  ...['remaining_weight', 'remaining_length', 'used_length'].map((name): [string, SortKey<View>[]] => [
    name,
    [at(name)],
  ]),
  ['filament.combined_name', [at('filament.vendor.name'), at('filament.name')]],
  ['price', [(view) => valueAt(view, 'price') ?? valueAt(view, 'filament.price')]],
]);

/** A range sorts by its lower end. */
function extraKey(view: View, key: string, isRange: boolean): Value {
  const json = extraAt(view, key);
  const value = parseValue(json);
  if (!Array.isArray(value)) return value as Value;
  return isRange ? ((value[0] as number | null) ?? undefined) : json;
}

/** @throws InvalidRequest, HttpError */
export const parseListOrder = (shop: Shop, resource: ResourceName, input: unknown) =>
  parsePaging<View>(
    input,
    (name) => {
      if (name.startsWith('extra.'))
        return fieldsOf(shop, resource)
          .filter(({ key }) => name === `extra.${key}`)
          .map(
            ({ key, type }) =>
              (view) =>
                extraKey(view, key, type.endsWith('_range')),
          );
      const computed = resource === 'spool' ? SPOOL_KEYS.get(name) : undefined;
      if (computed === undefined && !columnsOf(resource).includes(name))
        throw new HttpError(400, `Invalid field name '${name}'.`);
      return computed ?? [at(name)];
    },
    [at('id')],
  );

/** For each way of grouping, the field that defines a group and the field that names it. */
const GROUPS = new Map<string, readonly [SortKey<View>, SortKey<View>?]>([
  ['filament', [at('filament.id'), at('filament.name')]],
  ['vendor', [at('filament.vendor.id'), at('filament.vendor.name')]],
  ['material', [at('filament.material')]],
  ['location', [at('location')]],
]);

function summarise(group_by: string, key: Value, spools: readonly View[]) {
  const filament = spools[0]?.filament as View;
  return {
    group_by,
    key: key?.toString(),
    spool_count: spools.length,
    in_use_count: spools.filter((spool) => spool.used_weight !== 0).length,
    total_remaining_weight: sumBy(spools, (spool) => Number(spool.remaining_weight ?? 0)),
    last_used: spools
      .flatMap((spool) => valueAt(spool, 'last_used') ?? [])
      .sort()
      .at(-1),
    filament: group_by === 'filament' ? filament : undefined,
    vendor: group_by === 'vendor' ? filament.vendor : undefined,
  };
}

type Group = Readonly<{ title: Value; summary: ReturnType<typeof summarise> }>;

const byTitle: SortKey<Group> = ({ title }) => title;
const GROUP_KEYS = new Map<string, SortKey<Group>[]>([
  ['group.spool_count', [({ summary }) => summary.spool_count]],
  ['group.in_use_count', [({ summary }) => summary.in_use_count]],
  ['group.total_remaining', [({ summary }) => summary.total_remaining_weight]],
  ['group.last_used', [({ summary }) => summary.last_used]],
  ['group.title', [byTitle]],
]);

const GroupBy = z.object({ group_by: z.string() });

/**
 * Answers `/spool/group` for the spools that have passed the filters.
 * @throws InvalidRequest, HttpError
 */
export function groupSpools(shop: Shop, spools: readonly View[], input: unknown) {
  const { group_by: name } = parse(GroupBy, input, 'query');
  const byExtra = (key: string) => (view: View) => extraKey(view, key, false) || undefined;
  const [keyOf, titleOf = keyOf] = GROUPS.get(name) ?? [byExtra(plainSpoolField(shop, name).key)];
  const page = parsePaging<Group>(input, (field) => GROUP_KEYS.get(field) ?? [], [
    byTitle,
    ({ summary }) => summary.key,
  ]);
  const byKey = new Map<Value, View[]>();
  for (const spool of spools) {
    const key = keyOf(spool);
    if (!byKey.has(key)) byKey.set(key, []);
    byKey.get(key)?.push(spool);
  }
  const groups = [...byKey].map(([key, members]) => ({
    title: members[0] && titleOf(members[0]),
    summary: summarise(name, key, members),
  }));
  return { total: groups.length, items: page(groups).map(({ summary }) => summary) };
}

/** Computes the before and after values that the activity log records for display and undo. */
import type { Draft } from './draft.ts';
import { ENTITIES, type EntityTable } from './entities.ts';
import type { FieldMap } from './fields.ts';
import type { ActivityChange } from './model.ts';
import type { Id } from './text.ts';

export type { ActivityChange };
export type Told = EntityTable;
type Fields = Readonly<Record<string, unknown>>;

/** Whether a field follows from other records. Logging it would report the same change twice. */
function isDerived(table: Told, name: string): boolean {
  const fields: FieldMap = ENTITIES[table].fields;
  return fields[name]?.derived === true;
}

/** Returns the changes made by the current command. */
export function told(draft: Draft): readonly ActivityChange[] {
  const changes: ActivityChange[] = [];
  for (const { table, id, before } of draft.touched()) {
    if (table === 'counters' || table === 'demands') continue;
    const after = draft.get(table, id) ?? (table === 'jobs' ? draft.filed(table, id) : undefined);
    if (after === undefined) continue;
    if (before === undefined) changes.push({ after: withoutDerived(table, after), before: null, id, table });
    else changes.push(...difference(table, id, before, after));
  }
  return changes;
}

const withoutDerived = (table: Told, entity: object): Fields =>
  Object.fromEntries(Object.entries(entity).filter(([name]) => !isDerived(table, name)));

/** The values that a change left behind: the changed fields, or all fields of a new record. */
export function leftAs({ after }: ActivityChange): readonly (readonly [string, unknown])[] {
  return Object.entries(after ?? {});
}

/** Diffs two versions of a record. Returns an empty list if no logged field differs. */
export function difference(table: Told, id: Id, before: object, after: object): readonly ActivityChange[] {
  const was: Record<string, unknown> = {};
  const is: Record<string, unknown> = {};
  let differs = false;
  for (const name in after) {
    const earlier = field(before, name);
    const now = (after as Fields)[name];
    if (earlier === now || isDerived(table, name) || same(earlier, now)) continue;
    was[name] = earlier;
    is[name] = now;
    differs = true;
  }
  // The keys are already in canonical order.
  return differs ? [{ after: is, before: was, id, table }] : [];
}

/** Compares two field values, which may be scalars or lists. */
export function same(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  return Array.isArray(one) && Array.isArray(other) && JSON.stringify(one) === JSON.stringify(other);
}

export const field = (entity: object, name: string): unknown => (entity as Fields)[name];

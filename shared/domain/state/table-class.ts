import { type Shop, type TableName, TABLES } from '../model.ts';

/** Returns a base class with a property for each table in the registry. `S` gives their types. */
export function tableClass<S extends Shop>() {
  return function (this: S, create: (table: TableName) => unknown) {
    Object.assign(this, Object.fromEntries(TABLES.map((table) => [table, create(table)])));
  } as unknown as new (create: (table: TableName) => unknown) => S;
}

import { type Shop, type TableName, TABLES } from '../model.ts';

type TableClass<S extends Shop> = new (create: (table: TableName) => unknown) => S;

/** Returns a base class with a property for each table in the registry. `S` gives their types. */
export function tableClass<S extends Shop>(): TableClass<S> {
  return function (this: S, create: (table: TableName) => unknown) {
    Object.assign(this, Object.fromEntries(TABLES.map((table) => [table, create(table)])));
  } as unknown as TableClass<S>;
}

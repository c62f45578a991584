import { OverlayMap } from './overlay-map.ts';
import type { Entities, Shop, TableName } from '../model.ts';
import { tableClass } from './table-class.ts';

/** Copy-on-write views of all of a shop's tables. */
export class OverlayTables extends tableClass<{ readonly [T in TableName]: OverlayMap<Entities[T]> }>() {
  constructor(base: Shop) {
    super((table) => new OverlayMap<Entities[TableName]>(base[table]));
  }

  /** Returns a table with a widened type. The caller must write only records that belong in it. */
  protected rows(table: TableName): OverlayMap<Entities[TableName]> {
    return this[table];
  }
}

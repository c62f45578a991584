import { LayeredMap } from './layered-map.ts';
import type { Entities, Shop, TableName } from './model.ts';

/** Copy-on-write views of all of a shop's tables. */
export class LayeredTables implements Shop {
  readonly filaments;
  readonly spools;
  readonly printers;
  readonly jobs;
  readonly prints;
  readonly counters;
  readonly demands;

  constructor(below: Shop) {
    this.filaments = new LayeredMap(below.filaments);
    this.spools = new LayeredMap(below.spools);
    this.printers = new LayeredMap(below.printers);
    this.jobs = new LayeredMap(below.jobs);
    this.prints = new LayeredMap(below.prints);
    this.counters = new LayeredMap(below.counters);
    this.demands = new LayeredMap(below.demands);
  }

  /** Returns a table with a widened type. The caller must write only records that belong in it. */
  protected rows(table: TableName): LayeredMap<Entities[TableName]> {
    return this[table];
  }
}

/** Exports the whole shop as JSON, for migration, inspection or backup. */
import { FORMAT } from '../contract/format.ts';
import { EXPORT_START } from '../contract/full-export.ts';
import { Costs } from '../domain/costing/costs.ts';
import { ENTITY_TABLES, type EntityTable } from '../domain/entities.ts';
import { hasArchive, type Order, type Part, type State } from '../domain/model.ts';
import { viewRecord } from '../domain/jobs/figures.ts';
import type { Id } from '../domain/text.ts';
import { archiveTableOf } from '../domain/state/archives.ts';
import { archivedRecords } from '../domain/state/archived-records.ts';
import { pricedOrder, pricedPart } from './export-costs.ts';

/** Approximate chunk length in characters. */
const CHUNK_LENGTH = 32_768;

/**
 * Streams `{format, version, settings}`, the tables in the order of `ENTITIES`, and `activity` in chunks, one record per
 * line. `withoutHistory` depends on this order and layout.
 * @param state must not change until the last chunk has been read; pass a read snapshot of a live state
 */
export function* exportShop(state: State): Generator<string, undefined> {
  let chunk = `${EXPORT_START}${FORMAT}`;
  for (const [name, records] of sections(state)) {
    chunk += `,\n${JSON.stringify(name)}:[`;
    let separator = '\n';
    for (const record of records) {
      chunk += `${separator}${JSON.stringify(record)}`;
      separator = ',\n';
      if (chunk.length < CHUNK_LENGTH) continue;
      yield chunk;
      chunk = '';
    }
    chunk += ']';
  }
  yield `${chunk}}\n`;
}

/** Counters are omitted because they can be derived. */
function* sections(state: State): Generator<readonly [name: string, records: Iterable<object>]> {
  yield ['settings', state.settings.values()];
  const costs = new Costs(state);
  for (const table of ENTITY_TABLES) {
    const records = recordsOf(state, table);
    if (table === 'parts') yield [table, records.map((part) => pricedPart(costs, part as Part))];
    else if (table === 'orders') yield [table, records.map((order) => pricedOrder(costs, order as Order))];
    else yield [table, records];
  }
  yield ['activity', archivedRecords(state.archive.activity)];
}

function* recordsOf(state: State, table: EntityTable): Generator<object> {
  const archiveTable = archiveTableOf(table);
  if (archiveTable) yield* state[archiveTable].values();
  const archived = hasArchive(table) ? archivedRecords<Readonly<{ id: Id }>>(state.archive[table]) : [];
  for (const record of archived) if (!state[table].has(record.id)) yield viewRecord(state, table, record);
  for (const record of state[table].values()) yield viewRecord(state, table, record);
}

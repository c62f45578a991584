/** Everything that a shop keeps as one JSON text, for people who leave, look or keep a copy in another place. */
import { EXPORT_FORMAT, EXPORT_VERSION } from '../contract/everything.ts';
import { ENTITY_TABLES, type EntityTable } from '../domain/entities.ts';
import type { State } from '../domain/model.ts';
import type { Id } from '../domain/text.ts';
import { filed } from './filed.ts';

/** Roughly how many characters a piece has. */
const PIECE = 32_768;

/**
 * The pieces of a text `{format, version, filaments, spools, printers, jobs, prints, activity}`, one record a line:
 * nothing big is built at once, and other work can have a turn in between. `withoutHistory` goes by that order and those lines.
 * @param state which has to stay as it is until the last piece is taken: a copy, if it is one that changes
 */
export function* exportShop(state: State): Generator<string, undefined> {
  let piece = `{"format":${JSON.stringify(EXPORT_FORMAT)},"version":${EXPORT_VERSION}`;
  for (const [name, records] of parts(state)) {
    piece += `,\n${JSON.stringify(name)}:[`;
    let between = '\n';
    for (const record of records) {
      piece += `${between}${JSON.stringify(record)}`;
      between = ',\n';
      if (piece.length < PIECE) continue;
      yield piece;
      piece = '';
    }
    piece += ']';
  }
  yield `${piece}}\n`;
}

/** Counters and demands are left out: they can be told from the rest. */
function* parts(state: State): Generator<readonly [name: string, records: Iterable<object>]> {
  for (const table of ENTITY_TABLES) yield [table, recordsOf(state, table)];
  yield ['activity', filed(state.archive.activity)];
}

function* recordsOf(state: State, table: EntityTable): Generator<object> {
  if (table === 'jobs' || table === 'prints') yield* filed<Readonly<{ id: Id }>>(state.archive[table]);
  yield* state[table].values();
}

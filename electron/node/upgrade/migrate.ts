/** The migration from the last released format to today's. Data folders and backups both go through it. */
import type { Records } from './types.ts';

/** Returns today's snapshot records for those of format 12, whose digest the caller has checked. */
export async function* migrate(records: Records): AsyncIterable<string> {
  yield* records;
}

/**
 * Pages and their opaque cursors. A cursor holds the last record's key or an archive position rather than an
 * offset, because records can be added, removed and reordered between pages.
 */
import { z } from 'zod';
import { exclusiveTurn } from '../../../api/clients/turn-queue.ts';
import { invalidRequest } from '../../plugins/validation.ts';

const NonNegativeInt = z.int().min(0);

const TableCursor = z.strictObject({
  in: z.literal('table'),
  stage: z.string(),
  /** Key of the last record returned in this stage. Absent at its start. */
  after: z.unknown().optional(),
  /** Checksums for a reorderable stage, and the groups to rescan. See `table-scan.ts`. */
  passed: z.string().max(400).optional(),
  again: z.array(NonNegativeInt.max(63)).max(64).optional(),
});
const ArchiveCursor = z.strictObject({
  in: z.literal('archive'),
  /** The scan continues below this position. */
  below: NonNegativeInt,
  /** Length of the archive when the scan began. */
  length: NonNegativeInt,
  /** Hashes of the IDs already handled. See `archive-scan.ts`. */
  settled: z.string().max(4_096).optional(),
});
const Cursor = z.discriminatedUnion('in', [TableCursor, ArchiveCursor]);
export type Cursor = z.infer<typeof Cursor>;
export type TableCursor = z.infer<typeof TableCursor>;
export type ArchiveCursor = z.infer<typeof ArchiveCursor>;

const CursorPayload = z.tuple([z.string(), Cursor]);

export function encodeCursor(list: string, cursor: Cursor): string {
  return Buffer.from(JSON.stringify([list, cursor])).toString('base64url');
}

/** @throws HttpError 400 if the token is not a cursor for this list */
export function decodeCursor(list: string, token: string): Cursor {
  const result = CursorPayload.safeParse(parseToken(token));
  if (!result.success || result.data[0] !== list) throw badCursor();
  return result.data[1];
}

export function badCursor() {
  return invalidRequest('Query', [
    { path: 'cursor', message: 'must be the `next` value from a page of this list' },
  ]);
}

function parseToken(token: string): unknown {
  try {
    return JSON.parse(Buffer.from(token, 'base64url').toString('utf8'));
  } catch {
    return undefined;
  }
}

/** Size limit for a page, regardless of its record count. */
const MAX_CHARACTERS = 1_000_000;
/** Records serialised per event loop turn. */
const SLICE_SIZE = 100;

export class Page {
  readonly #limit: number;
  readonly #present: (record: object) => object;
  readonly #items: string[] = [];
  #characters = 0;

  /** @param present converts a record to the item that is sent */
  constructor(limit: number, present = (record: object) => record) {
    this.#present = present;
    this.#limit = limit;
  }

  /** How many more records fit. */
  get remaining(): number {
    return this.#characters < MAX_CHARACTERS ? this.#limit - this.#items.length : 0;
  }

  add(record: object): void {
    const text = JSON.stringify(this.#present(record));
    this.#items.push(text);
    this.#characters += text.length;
  }

  /** Adds records until the page is full. Resolves with the number added. */
  async addAll(records: readonly object[]): Promise<number> {
    let added = 0;
    for (const record of records) {
      if (this.remaining === 0) break;
      this.add(record);
      added += 1;
      if (added % SLICE_SIZE === 0) await exclusiveTurn();
    }
    return added;
  }

  /**
   * Returns the response body.
   * @param index the applied index at which the page was read
   */
  serialise(list: string, next: Cursor | null, index: number): string {
    const token = next === null ? null : encodeCursor(list, next);
    return `{"items":[${this.#items.join(',')}],"next":${JSON.stringify(token)},"index":${index}}`;
  }
}

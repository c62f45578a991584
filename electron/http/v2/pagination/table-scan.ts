/** Scans a table's stages from a cursor until the page is full. */
import { hash } from 'node:crypto';
import { exclusiveTurn } from '../../../api/clients/turn-queue.ts';
import type { Stage } from './order.ts';
import { badCursor, type TableCursor, type Page } from './page.ts';

/** Records per event loop turn: a few tenths of a millisecond. */
const SLICE_SIZE = 1_000;

type Row = Readonly<{ id: string }>;

/** A point-in-time copy of a table, with its order and filter. */
export type TableScan<E> = Readonly<{
  stages: readonly Stage<E>[];
  rows: readonly E[];
  matches: (record: E) => boolean;
}>;

/**
 * @returns the next cursor, or null at the end of the table
 * @throws HttpError if `from` is invalid for this table
 */
export async function scanTable<E extends Row>(
  { stages, rows, matches }: TableScan<E>,
  from: TableCursor | null,
  page: Page,
): Promise<TableCursor | null> {
  const first = from === null ? 0 : stages.findIndex(({ name }) => name === from.stage);
  if (first < 0) throw badCursor();
  let rescanGroups: readonly number[] = from?.again ?? [];
  for (const [offset, stage] of stages.slice(first).entries()) {
    const cursor = offset === 0 ? from : null;
    if (stage.again && rescanGroups.length === 0) continue;
    const groups = new Set(rescanGroups);
    const includes = (row: E) => stage.includes(row) && (!stage.again || groups.has(groupOf(row.id)));
    const follows = cursor?.after === undefined ? () => true : stage.afterCursor(cursor.after);
    const isNext = (row: E) => includes(row) && follows(row) && matches(row);
    const found = await selectFirst(rows, isNext, stage.compare, page.remaining + 1);
    const added = await page.addAll(found.slice(0, page.remaining));
    const last = found[added - 1];
    const lastKey = last === undefined ? cursor?.after : stage.cursorKey(last);
    const passed = stage.reorderable ? new GroupChecksums(cursor?.passed) : null;
    if (found.length > added) {
      const isAfterPage = lastKey === undefined ? () => true : stage.afterCursor(lastKey);
      if (passed !== null)
        await addTo(passed, rows, (row) => includes(row) && follows(row) && !isAfterPage(row));
      return {
        in: 'table',
        stage: stage.name,
        ...(lastKey === undefined ? {} : { after: lastKey }),
        ...(passed === null ? {} : { passed: passed.toString() }),
        ...(stage.again ? { again: [...rescanGroups] } : {}),
      };
    }
    // A stage that fits in one page was read from one snapshot and needs no check.
    if (passed !== null && cursor?.after !== undefined) {
      await addTo(passed, rows, (row) => includes(row) && follows(row));
      const current = new GroupChecksums();
      await addTo(current, rows, includes);
      rescanGroups = passed.differing(current);
    }
  }
  return null;
}

/** Returns the first `count` accepted rows in order, yielding between slices. */
async function selectFirst<E>(
  rows: readonly E[],
  accepts: (row: E) => boolean,
  compare: (a: E, b: E) => number,
  count: number,
): Promise<readonly E[]> {
  let best: E[] = [];
  for (let start = 0; start < rows.length; start += SLICE_SIZE) {
    if (start > 0) await exclusiveTurn();
    const accepted = rows.slice(start, start + SLICE_SIZE).filter(accepts);
    if (accepted.length > 0) best = [...best, ...accepted].sort(compare).slice(0, count);
  }
  return best;
}

async function addTo<E extends Row>(
  passed: GroupChecksums,
  rows: readonly E[],
  accepts: (row: E) => boolean,
): Promise<void> {
  for (const [position, row] of rows.entries()) {
    if (accepts(row)) passed.add(row.id);
    if ((position + 1) % SLICE_SIZE === 0) await exclusiveTurn();
  }
}

/*
 * The queue can be reordered between pages, so a job that moves ahead of the cursor would be missed. The
 * cursor therefore carries a checksum of the IDs passed in each of several groups. At the end, any group
 * whose checksum differs from the table's is returned again.
 */

const GROUPS = 64;
const BYTES = GROUPS * 4;

/** A 32-bit hash, which also determines the ID's group. */
function hashId(id: string): number {
  return Buffer.from(hash('sha256', id, 'hex').slice(0, 8), 'hex').readUInt32BE();
}

const groupOf = (id: string) => hashId(id) % GROUPS;

class GroupChecksums {
  readonly #sums: Uint32Array;

  /** @param encoded the output of `toString`; missing data counts as zero */
  constructor(encoded = '') {
    const bytes = Buffer.alloc(BYTES);
    Buffer.from(encoded, 'base64url').copy(bytes);
    this.#sums = Uint32Array.from({ length: GROUPS }, (_, group) => bytes.readUInt32LE(group * 4));
  }

  add(id: string): void {
    const group = groupOf(id);
    this.#sums[group] = (this.#sums[group] ?? 0) + hashId(id);
  }

  /** Returns the groups whose checksums differ. */
  differing(current: GroupChecksums): number[] {
    return [...this.#sums.keys()].filter((group) => this.#sums[group] !== current.#sums[group]);
  }

  toString(): string {
    const bytes = Buffer.alloc(BYTES);
    this.#sums.forEach((sum, group) => bytes.writeUInt32LE(sum, group * 4));
    return bytes.toString('base64url');
  }
}

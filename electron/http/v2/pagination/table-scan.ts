/** Scans a table's stages from a cursor until the page is full. */
import { hash } from 'node:crypto';
import { ownTurn } from '../../../viewer/turns.ts';
import type { Stage } from './order.ts';
import { badCursor, type InTable, type Page } from './page.ts';

/** Records per event loop turn: a few tenths of a millisecond. */
const SLICE = 1_000;

type Row = Readonly<{ id: string }>;

/** A point-in-time copy of a table, with its order and filter. */
export type Walk<E> = Readonly<{
  stages: readonly Stage<E>[];
  rows: readonly E[];
  matches: (record: E) => boolean;
}>;

/**
 * @returns the next cursor, or null at the end of the table
 * @throws HttpError if `from` is invalid for this table
 */
export async function walkTable<E extends Row>(
  { stages, rows, matches }: Walk<E>,
  from: InTable | null,
  page: Page,
): Promise<InTable | null> {
  const first = from === null ? 0 : stages.findIndex(({ name }) => name === from.stage);
  if (first < 0) throw badCursor();
  let again: readonly number[] = from?.again ?? [];
  for (const [offset, stage] of stages.slice(first).entries()) {
    const place = offset === 0 ? from : null;
    if (stage.again && again.length === 0) continue;
    const groups = new Set(again);
    const holds = (row: E) => stage.holds(row) && (!stage.again || groups.has(groupOf(row.id)));
    const follows = place?.after === undefined ? () => true : stage.follows(place.after);
    const isNext = (row: E) => holds(row) && follows(row) && matches(row);
    const found = await firstOf(rows, isNext, stage.compare, page.room + 1);
    const given = await page.addAll(found.slice(0, page.room));
    const last = found[given - 1];
    const mark = last === undefined ? place?.after : stage.mark(last);
    const passed = stage.shifting ? new Passed(place?.passed) : null;
    if (found.length > given) {
      const behind = mark === undefined ? () => true : stage.follows(mark);
      if (passed !== null) await addTo(passed, rows, (row) => holds(row) && follows(row) && !behind(row));
      return {
        in: 'table',
        stage: stage.name,
        ...(mark === undefined ? {} : { after: mark }),
        ...(passed === null ? {} : { passed: passed.toString() }),
        ...(stage.again ? { again: [...again] } : {}),
      };
    }
    // A stage that fits in one page was read from one snapshot and needs no check.
    if (passed !== null && place?.after !== undefined) {
      await addTo(passed, rows, (row) => holds(row) && follows(row));
      const there = new Passed();
      await addTo(there, rows, holds);
      again = passed.differing(there);
    }
  }
  return null;
}

/** Returns the first `count` accepted rows in order, yielding between slices. */
async function firstOf<E>(
  rows: readonly E[],
  accepts: (row: E) => boolean,
  compare: (one: E, other: E) => number,
  count: number,
): Promise<readonly E[]> {
  let best: E[] = [];
  for (let start = 0; start < rows.length; start += SLICE) {
    if (start > 0) await ownTurn();
    const fresh = rows.slice(start, start + SLICE).filter(accepts);
    if (fresh.length > 0) best = [...best, ...fresh].sort(compare).slice(0, count);
  }
  return best;
}

async function addTo<E extends Row>(
  passed: Passed,
  rows: readonly E[],
  accepts: (row: E) => boolean,
): Promise<void> {
  for (const [position, row] of rows.entries()) {
    if (accepts(row)) passed.add(row.id);
    if ((position + 1) % SLICE === 0) await ownTurn();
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
function numberOf(id: string): number {
  return Buffer.from(hash('sha256', id, 'hex').slice(0, 8), 'hex').readUInt32BE();
}

const groupOf = (id: string) => numberOf(id) % GROUPS;

class Passed {
  readonly #sums: Uint32Array;

  /** @param encoded the output of `toString`; missing data counts as zero */
  constructor(word = '') {
    const bytes = Buffer.alloc(BYTES);
    Buffer.from(word, 'base64url').copy(bytes);
    this.#sums = Uint32Array.from({ length: GROUPS }, (_, group) => bytes.readUInt32LE(group * 4));
  }

  add(id: string): void {
    const group = groupOf(id);
    this.#sums[group] = (this.#sums[group] ?? 0) + numberOf(id);
  }

  /** Returns the groups whose checksums differ. */
  differing(there: Passed): number[] {
    return [...this.#sums.keys()].filter((group) => this.#sums[group] !== there.#sums[group]);
  }

  toString(): string {
    const bytes = Buffer.alloc(BYTES);
    this.#sums.forEach((sum, group) => bytes.writeUInt32LE(sum, group * 4));
    return bytes.toString('base64url');
  }
}

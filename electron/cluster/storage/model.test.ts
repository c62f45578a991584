/** Checks random operation sequences against a simple model. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import type { Entry, HardState, Index, SnapshotMeta, Term } from '../raft/types.ts';
import { openStorage } from './open.ts';
import { emptyDirectory, meta, recordsOf, SMALL_SEGMENTS, takeSnapshot } from './storage.fixture.ts';
import type { Storage } from './types.ts';

/** The expected entries, hard state and snapshot. */
class Model {
  entries: Entry[] = [];
  hardState: HardState = { term: 0, vote: null, commit: 0 };
  snapshot: SnapshotMeta | null = null;
  base: Index = 0;

  get last(): Index {
    return this.base + this.entries.length;
  }

  get covered(): Index {
    return this.snapshot?.index ?? 0;
  }

  at(index: Index): Entry | undefined {
    return this.entries[index - this.base - 1];
  }
}

type Step =
  | { kind: 'append'; back: number; count: number; newTerm: boolean; vote: string | null; text: string }
  | { kind: 'snapshot'; part: number; drop: boolean }
  | { kind: 'received'; ahead: number; written: boolean }
  | { kind: 'reopen' };

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('append' as const),
      back: fc.oneof(fc.constant(0), fc.nat(6)),
      count: fc.nat(5),
      newTerm: fc.boolean(),
      vote: fc.option(fc.constantFrom('a', 'b.$', '\u2028')),
      text: fc.string({ unit: 'binary', maxLength: 300 }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('snapshot' as const),
      part: fc.double({ min: 0, max: 1, noNaN: true }),
      drop: fc.boolean(),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('received' as const),
      ahead: fc.integer({ min: -4, max: 9 }),
      written: fc.boolean(),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('reopen' as const) }) },
);

async function append(
  model: Model,
  storage: Storage,
  operation: Extract<Step, { kind: 'append' }>,
): Promise<void> {
  const firstIndex = Math.max(model.covered, model.last - operation.back) + 1;
  const minTerm = Math.max(model.hardState.term, model.snapshot?.term ?? 0);
  const term: Term = minTerm + (operation.newTerm || minTerm === 0 ? 1 : 0);
  const fresh = Array.from({ length: operation.count }, (_, offset): Entry => ({
    index: firstIndex + offset,
    term,
    payload: { kind: 'command', data: operation.text },
  }));
  const hardState = { term, vote: operation.vote, commit: model.covered };
  await storage.append({ hardState, firstIndex, entries: fresh });
  model.entries.length = firstIndex - 1 - model.base;
  model.entries.push(...fresh);
  model.hardState = hardState;
}

async function snapshot(
  model: Model,
  storage: Storage,
  operation: Extract<Step, { kind: 'snapshot' }>,
): Promise<void> {
  const index = model.covered + Math.floor((model.last - model.covered) * operation.part);
  const entry = model.at(index);
  if (entry === undefined || index <= model.covered) return;
  model.snapshot = meta(index, entry.term);
  model.hardState = { ...model.hardState, commit: Math.max(model.hardState.commit, index) };
  await takeSnapshot(storage, model.snapshot);
  if (operation.drop) await storage.dropThrough(index);
}

/**
 * Installs a snapshot from another leader, which replaces the whole log. Unless `written`, the follow-up
 * write is skipped, as after a crash.
 */
async function receiveSnapshot(
  model: Model,
  storage: Storage,
  operation: Extract<Step, { kind: 'received' }>,
): Promise<void> {
  const index = model.last + operation.ahead;
  // A node persists a term before it receives a snapshot. A snapshot without one looks like a lost log.
  if (index <= model.covered || model.hardState.term === 0) return;
  const from = await openStorage(await emptyDirectory(), SMALL_SEGMENTS);
  const term = Math.max(model.hardState.term, model.snapshot?.term ?? 0) + 1;
  await takeSnapshot(from, meta(index, term));
  const chunk = await from.readSnapshotChunk(meta(index, term), 0);
  await from.close();
  expect(chunk?.done).toBe(true);
  expect(await storage.storeSnapshotChunk(meta(index, term), 0, chunk!.data, true)).toBe('installed');
  model.snapshot = meta(index, term);
  model.base = index;
  model.entries = [];
  if (!operation.written) return;
  model.hardState = { term, vote: null, commit: index };
  await storage.append({ hardState: model.hardState, firstIndex: index + 1, entries: [] });
}

function check(model: Model, storage: Storage): void {
  const { hardState, snapshot: found, entries, damaged, warnings } = storage.opened;
  expect({ found, damaged, warnings }).toEqual({ found: model.snapshot, damaged: false, warnings: [] });
  expect(entries).toEqual(model.entries.slice(model.covered - model.base));
  expect(hardState).toEqual({ ...model.hardState, commit: Math.max(model.covered, model.hardState.commit) });
}

it('matches the model after any appends, truncations, snapshots and reopens', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 25 }), async (steps) => {
      const directory = await emptyDirectory();
      const model = new Model();
      let storage = await openStorage(directory, { segmentBytes: 1000 });
      for (const operation of [...steps, { kind: 'reopen' } as const]) {
        if (operation.kind === 'append') await append(model, storage, operation);
        else if (operation.kind === 'snapshot') await snapshot(model, storage, operation);
        else if (operation.kind === 'received') await receiveSnapshot(model, storage, operation);
        else {
          await storage.close();
          storage = await openStorage(directory, { segmentBytes: 1000 });
          check(model, storage);
          if (model.snapshot !== null)
            expect(await recordsOf(storage)).toEqual([`state at ${model.covered}`]);
        }
      }
      await storage.close();
    }),
    { numRuns: fuzzRuns(40) },
  );
});

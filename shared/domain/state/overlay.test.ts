import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import { apply } from '../apply.ts';
import { canonical } from '../canonical.ts';
import { ShopOverlay } from './overlay.ts';
import { type State, TABLES } from '../model.ts';
import { Tables } from './tables.ts';
import { commandLogs } from '../testing/commands.ts';
import { metaOf } from '../testing/meta.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const serialise = (shop: State) =>
  canonical([
    ...TABLES.map((table) => [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))),
    ...TABLES.map((table) => shop[table].size),
    Array.from({ length: shop.archive.activity.length }, (_, n) => shop.archive.activity.at(n)),
    Array.from({ length: shop.archive.jobs.length }, (_, n) => shop.archive.jobs.at(n)),
  ]);

/** Collects the results of the index queries for comparison. */
const queryIndexes = ({ index, ...shop }: State) => ({
  open: [...index.openJobs()].sort(),
  finished: [index.finishedCount('jobs'), index.oldestFinished('jobs', index.finishedCount('jobs'))],
  running: [...shop.spools.keys()].sort().map((id) => [...index.runningPrintsOf(id)].sort()),
  prints: [...shop.jobs.keys()].sort().map((id) => [...index.printsOf(id)].sort()),
  toAllocate: [...index.jobsToAllocate()].sort(),
});

it('behaves like the real shop for any commands and leaves the base unchanged', async () => {
  await fc.assert(
    fc.property(commandLogs, fc.double({ min: 0, max: 1, noNaN: true }), (log, fraction) => {
      const shop = new Tables();
      const base = new Tables();
      const splitAt = Math.floor(fraction * log.length);
      for (const [n, command] of log.slice(0, splitAt).entries())
        for (const tables of [shop, base]) {
          const { changes, appends } = apply(tables, command, metaOf(n + 1));
          tables.commit(changes, appends);
        }
      const before = serialise(base);
      const overlay = new ShopOverlay(base);
      for (const [n, command] of log.slice(splitAt).entries()) {
        const meta = metaOf(splitAt + n + 1);
        const real = apply(shop, command, meta);
        const overlaid = apply(overlay, command, meta);
        expect(overlaid.answer).toEqual(real.answer);
        shop.commit(real.changes, real.appends);
        overlay.commit(overlaid.changes, overlaid.appends);
      }
      expect(serialise(overlay)).toBe(serialise(shop));
      expect(queryIndexes(overlay)).toEqual(queryIndexes(shop));
      expect(serialise(base)).toBe(before);
    }),
    { numRuns: fuzzRuns(100) },
  );
});

it('tracks finished jobs when one is reopened in the overlay', () => {
  const base = new ShopFixture().do(printer('P1'), spool('S1'));
  for (const id of ['A', 'B'])
    base.do(
      job(id, { printer: 'P1', spool: 'S1' }),
      { type: 'job.start', id, cleared: true },
      { type: 'job.finish', id },
    );
  const overlay = new ShopOverlay(base);
  const undo = { type: 'activity.undo', id: String(base.archive.activity.length) } as const;
  const { answer, changes, appends } = apply(overlay, undo, metaOf(100));
  expect(answer.ok).toBe(true);
  overlay.commit(changes, appends);
  expect([overlay.index.finishedCount('jobs'), overlay.index.oldestFinished('jobs', 2)]).toEqual([1, ['A']]);
  expect([base.index.finishedCount('jobs'), base.index.oldestFinished('jobs', 2)]).toEqual([2, ['A', 'B']]);
});

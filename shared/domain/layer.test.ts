import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { apply } from './apply.ts';
import { canonical } from './canonical.ts';
import { Layer } from './layer.ts';
import { type State, TABLES } from './model.ts';
import { Tables } from './tables.ts';
import { commandLogs } from './testing/commands.ts';
import { metaOf } from './testing/meta.ts';
import { job, Play, printer, spool } from './testing/play.ts';

const text = (shop: State) =>
  canonical([
    ...TABLES.map((table) => [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))),
    ...TABLES.map((table) => shop[table].size),
    Array.from({ length: shop.archive.activity.length }, (_, n) => shop.archive.activity.at(n)),
    Array.from({ length: shop.archive.jobs.length }, (_, n) => shop.archive.jobs.at(n)),
  ]);

/** Collects the results of the index queries for comparison. */
const found = ({ index, ...shop }: State) => ({
  open: [...index.openJobs()].sort(),
  finished: [index.finished(), index.oldestFinished(index.finished())],
  running: [...shop.spools.keys()].sort().map((id) => [...index.runningFrom(id)].sort()),
  prints: [...shop.jobs.keys()].sort().map((id) => [...index.printsOf(id)].sort()),
  free: [...shop.filaments.values()]
    .sort((one, other) => (one.id < other.id ? -1 : 1))
    .map(({ material, colour }) => [index.free.of(material, colour), index.free.of(material, null)]),
});

it("behaves like the real shop for any commands and leaves the base unchanged", () => {
  fc.assert(
    fc.property(commandLogs, fc.double({ min: 0, max: 1, noNaN: true }), (log, part) => {
      const [shop, below] = [new Tables(), new Tables()];
      const half = Math.floor(part * log.length);
      for (const [n, command] of log.slice(0, half).entries())
        for (const tables of [shop, below]) {
          const { changes, filings } = apply(tables, command, metaOf(n + 1));
          tables.commit(changes, filings);
        }
      const before = text(below);
      const layer = new Layer(below);
      for (const [n, command] of log.slice(half).entries()) {
        const asked = metaOf(half + n + 1);
        const [real, tried] = [apply(shop, command, asked), apply(layer, command, asked)];
        expect(tried.answer).toEqual(real.answer);
        shop.commit(real.changes, real.filings);
        layer.commit(tried.changes, tried.filings);
      }
      expect(text(layer)).toBe(text(shop));
      expect(found(layer)).toEqual(found(shop));
      expect(text(below)).toBe(before);
    }),
    { numRuns: fuzzRuns(100) },
  );
});

it("tracks finished jobs when one is reopened in the overlay", () => {
  const below = new Play().do(printer('P1'), spool('S1'));
  for (const id of ['A', 'B'])
    below.do(
      job(id, { printer: 'P1', spool: 'S1' }),
      { type: 'job.start', id, cleared: true },
      { type: 'job.finish', id },
    );
  const layer = new Layer(below);
  const undone = { type: 'activity.undo', id: String(below.archive.activity.length) } as const;
  const { answer, changes, filings } = apply(layer, undone, metaOf(100));
  expect(answer.ok).toBe(true);
  layer.commit(changes, filings);
  expect([layer.index.finished(), layer.index.oldestFinished(2)]).toEqual([1, ['A']]);
  expect([below.index.finished(), below.index.oldestFinished(2)]).toEqual([2, ['A', 'B']]);
});

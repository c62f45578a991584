import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { apply } from './apply.ts';
import { canonical } from './canonical.ts';
import { CommandSchema } from './commands.ts';
import { Layer } from './layer.ts';
import { type State, TABLES } from './model.ts';
import { Tables } from './tables.ts';
import { commandLogs } from './testing/commands.ts';
import { metaOf } from './testing/meta.ts';
import { job, Play, printer, spool } from './testing/play.ts';

const text = (shop: State) =>
  canonical([
    ...TABLES.map((table) => [shop[table].size, [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))]),
    Array.from({ length: shop.archive.activity.length }, (_, n) => shop.archive.activity.at(n)),
  ]);

it("keeps each snapshot unchanged as the shop changes", () => {
  fc.assert(
    fc.property(commandLogs, (log) => {
      const shop = new Tables();
      const moments: { still: State; was: string }[] = [];
      for (const [n, command] of log.entries()) {
        if (n % 5 === 0) moments.push({ still: shop.still(), was: text(shop) });
        const { changes, filings } = apply(shop, command, metaOf(n + 1));
        shop.commit(changes, filings);
      }
      for (const { still, was } of moments) expect(text(still)).toBe(was);
    }),
    { numRuns: fuzzRuns(50) },
  );
});

it("visits each record once despite writes during iteration", () => {
  const play = new Play().do(spool('S1'), job('A'), job('B'), job('C'));
  const still = play.still();
  const met: string[] = [];
  for (const { id, note } of still.jobs.values()) {
    if (met.length === 0)
      play.do({ type: 'job.edit', id: 'B', note: 'new' }, { type: 'job.cancel', id: 'A' }, job('D'));
    met.push(`${id}${note}`);
  }
  expect(met).toEqual(['A', 'B', 'C']);
});

it("stops tracking changes after end()", () => {
  const play = new Play().do(spool('S1'), job('A'));
  const still = play.still();
  still.end();
  play.do({ type: 'job.edit', id: 'A', note: 'new' });
  expect(still.jobs.get('A')).toBe(play.jobs.get('A'));
});

it("preserves free totals when a reservation moves in the live shop", () => {
  const shop = new Play().do(printer('P1'), spool('S1'), job('BIG', { copies: 5 }));
  const [still, layer] = [shop.still(), new Layer(shop.still())];
  // A reservation of 500 g out of 1,000 g moves from the material to the spool.
  shop.do({ type: 'job.edit', id: 'BIG', spool: 'S1' });
  expect(still.index.free.of('PLA', null)).toBe(1_000_000);
  const asked = CommandSchema.parse(job('FILE', { copies: 4 }));
  expect(apply(layer, asked, metaOf(100)).answer.ok).toBe(true);
});

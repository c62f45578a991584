import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import { apply } from '../apply.ts';
import { canonical } from '../canonical.ts';
import { CommandSchema } from '../commands.ts';
import { ShopOverlay } from './overlay.ts';
import { type State, TABLES } from '../model.ts';
import { Tables } from './tables.ts';
import { commandLogs } from '../testing/commands.ts';
import { metaOf } from '../testing/meta.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const serialise = (shop: State) =>
  canonical([
    ...TABLES.map((table) => [shop[table].size, [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))]),
    Array.from({ length: shop.archive.activity.length }, (_, n) => shop.archive.activity.at(n)),
  ]);

it('keeps each snapshot unchanged as the shop changes', async () => {
  await fc.assert(
    fc.property(commandLogs, (log) => {
      const shop = new Tables();
      const snapshots: { snapshot: State; expected: string }[] = [];
      for (const [n, command] of log.entries()) {
        if (n % 5 === 0) snapshots.push({ snapshot: shop.readSnapshot(), expected: serialise(shop) });
        const { changes, appends } = apply(shop, command, metaOf(n + 1));
        shop.commit(changes, appends);
      }
      for (const { snapshot, expected } of snapshots) expect(serialise(snapshot)).toBe(expected);
    }),
    { numRuns: fuzzRuns(50) },
  );
});

it('visits each record once despite writes during iteration', () => {
  const fixture = new ShopFixture().do(spool('S1'), job('A'), job('B'), job('C'));
  const snapshot = fixture.readSnapshot();
  const visited: string[] = [];
  for (const { id, note } of snapshot.jobs.values()) {
    if (visited.length === 0)
      fixture.do({ type: 'job.edit', id: 'B', note: 'new' }, { type: 'job.cancel', id: 'A' }, job('D'));
    visited.push(`${id}${note}`);
  }
  expect(visited).toEqual(['A', 'B', 'C']);
});

it('stops tracking changes after end()', () => {
  const fixture = new ShopFixture().do(spool('S1'), job('A'));
  const snapshot = fixture.readSnapshot();
  snapshot.end();
  fixture.do({ type: 'job.edit', id: 'A', note: 'new' });
  expect(snapshot.jobs.get('A')).toBe(fixture.jobs.get('A'));
});

it('does not count a reservation twice when it moves in the live shop', () => {
  const shop = new ShopFixture().do(printer('P1'), spool('S1'), job('BIG', { copies: 5 }));
  const overlay = new ShopOverlay(shop.readSnapshot());
  // A reservation of 500 g out of 1,000 g moves from the material to the spool.
  shop.do({ type: 'job.edit', id: 'BIG', spool: 'S1' });
  const command = CommandSchema.parse(job('FILE', { spool: 'S1', copies: 4 }));
  expect(apply(overlay, command, metaOf(100)).answer.ok).toBe(true);
});

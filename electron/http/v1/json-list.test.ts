import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { serialiseRows, oldestFirst, rows } from './json-list.ts';
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';

const collect = async (json: ReturnType<typeof serialiseRows>) =>
  typeof json === 'string' ? json : text(json);

it('matches JSON.stringify, omitting filtered items', async () => {
  for (const count of [0, 1, 499, 500, 501, 1000, 1750]) {
    const items = Array.from({ length: count }, (_, n) => ({ n, name: `"${n}\n` }));
    for (const every of [1, 7, 600, 5000]) {
      const included = items.filter(({ n }) => n % every === every - 1);
      const json = await collect(
        serialiseRows(rows(items, (item) => (included.includes(item) ? item : null))),
      );
      expect(json).toBe(JSON.stringify(included));
    }
  }
});

it.each([1, 20])('yields every 500 items with %i concurrent lists', async (lists) => {
  let inThisTurn = 0;
  let maxPerTurn = 0;
  let reading = true;
  const tick = () => {
    inThisTurn = 0;
    if (reading) setImmediate(tick);
  };
  setImmediate(tick);
  const list = rows(
    Array.from({ length: 5_000 }, () => 0),
    () => {
      maxPerTurn = Math.max(maxPerTurn, (inThisTurn += 1));
      return {};
    },
  );
  await Promise.all(
    Array.from({ length: lists }, async () => {
      await exclusiveTurn();
      return collect(serialiseRows(list));
    }),
  );
  reading = false;
  // One list's slice can share a turn with another's first slice.
  expect(maxPerTurn).toBeLessThanOrEqual(1000);
});

it('sorts by creation time and then ID, regardless of table order', async () => {
  const entity = fc.record({ id: fc.string({ minLength: 1 }), createdAt: fc.nat(3) });
  await fc.assert(
    fc.property(
      fc.uniqueArray(entity, { selector: ({ id }) => id }),
      fc.iterator(fc.nat(), { minLength: Infinity }),
      (list, keys) => {
        const table = (entities: typeof list) => new Map(entities.map((record) => [record.id, record]));
        const shuffled = list
          .map((item) => ({ item, key: Number(keys.next().value) }))
          .sort((a, b) => a.key - b.key)
          .map(({ item }) => item);
        const ordered = oldestFirst(table(list));
        expect(oldestFirst(table(shuffled))).toEqual(ordered);
        const ages = ordered.map(({ createdAt }) => createdAt);
        expect(ages).toEqual([...ages].sort());
      },
    ),
  );
});

import { expect, it } from 'vitest';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

it('keeps a weighing that exceeds the label', () => {
  const shop = new ShopFixture().do(spool('A', { emptyReelMg: 200_000 }));
  shop.do({ type: 'spool.weigh', id: 'A', grossMg: 1_240_000 });
  expect(shop.spool('A')).toMatchObject({ totalMg: 1_000_000, remainingMg: 1_040_000 });
});

it('restores an overfilled spool when a weighing is undone', () => {
  const shop = new ShopFixture().do(spool('A', { remainingMg: 1_040_000 }));
  shop.do({ type: 'spool.weigh', id: 'A', remainingMg: 500_000 }, { type: 'activity.undo', id: '2' });
  expect(shop.spool('A').remainingMg).toBe(1_040_000);
});

it('prints more than the label says from an overfilled spool', () => {
  const shop = new ShopFixture().do(
    printer('P'),
    spool('A', { remainingMg: 1_040_000 }),
    job('J', { weightMg: 1_030_000 }),
    { type: 'job.start', id: 'J', printer: 'P', spool: 'A' },
    { type: 'job.finish', id: 'J' },
  );
  expect(shop.spool('A').remainingMg).toBe(10_000);
});

const resize = (totalMg: number) => ({ type: 'spool.edit', id: 'A', totalMg }) as const;

it('keeps a spool full and its weight a guess when its initial weight is corrected', () => {
  const shop = new ShopFixture().do(spool('A', { weightDoubts: ['imported'] }), resize(750_000));
  expect(shop.spool('A')).toMatchObject({
    remainingMg: 750_000,
    weighedAt: null,
    weightDoubts: ['imported'],
  });
  expect(shop.ledgers.get('A')?.rows).toEqual([]);
  shop.do({ type: 'activity.undo', id: '2' });
  expect(shop.spool('A')).toMatchObject({
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
    weightDoubts: ['imported'],
  });
});

it('leaves what is left of a used spool alone, even if a correction makes it look full', () => {
  const shop = new ShopFixture().do(spool('A', { remainingMg: 750_000 }), resize(750_000));
  shop.do({ type: 'activity.undo', id: '2' });
  expect(shop.spool('A')).toMatchObject({ totalMg: 1_000_000, remainingMg: 750_000 });
});

import { expect, it } from 'vitest';
import { slicerReport } from '../domain/testing/files.ts';
import { MixedShop } from '../domain/testing/mixed.ts';
import { partItems } from './parts.ts';
import { leadingItems } from './rows.ts';

const toSlice = (shop: MixedShop) => partItems(shop).filter((item) => item.kind === 'toSlice');

it('gives one row to the models that wait for a missing slicer', () => {
  const shop = new MixedShop().addProfile('review').do(slicerReport(null)).orderModels(['A', 'B', 'C']);
  const items = toSlice(shop);
  expect(items.map(({ state }) => state.code)).toEqual(['noSlicer', 'noSlicer', 'noSlicer']);
  expect(leadingItems(items)).toEqual([items[0]]);
});

it('gives each model its own row in a shop that slices by hand, unless they are personalised', () => {
  const items = toSlice(new MixedShop().orderModels(['A', 'B', 'C']));
  expect(leadingItems(items)).toHaveLength(3);
  expect(leadingItems(items.map((item) => ({ ...item, texts: ['Emma'] })))).toHaveLength(1);
});

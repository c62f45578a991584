import { expect, it } from 'vitest';
import { order } from '#shared/domain/testing/orders.ts';
import { CLIP, ModelShop } from '#shared/domain/testing/slicing.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { whyNoPlates } from './parts.ts';

it('tells a slice that awaits approval from a model that has none', () => {
  const shop = new ModelShop().addProfile('review').do(order('O', [{ fileId: CLIP, quantity: 1 }]));
  expect(ENGLISH.t(whyNoPlates(shop.clip()))).toBe('Not sliced yet');
  shop.sliceAll();
  expect(ENGLISH.t(whyNoPlates(shop.clip()))).toBe('Check the slice');
});

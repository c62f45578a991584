import { expect, it } from 'vitest';
import { fileId, model } from '#shared/domain/testing/files.ts';
import { OrderShop } from '#shared/domain/testing/orders.ts';
import { picturedModel } from './pictured-model.ts';

const picture = { plateIndex: 1, hash: fileId('picture'), type: 'image/png', sizeBytes: 100 } as const;
const shop = new OrderShop().do({ ...model('tag.stl'), thumbnails: [picture] });
const file = shop.files.get(fileId('tag.stl'))!;
const withoutParts = { files: shop.files, parts: new Map() };

it("shows a model that belongs to no part, as a template's sample does", () => {
  expect(picturedModel(withoutParts, file, null)).toBe(file);
});

it("does not show another plate's picture for a plate that has none", () => {
  expect(picturedModel(withoutParts, { ...file, mesh: null }, 2)).toBeUndefined();
});

import { expect, it } from 'vitest';
import { file, fileId } from '../domain/testing/files.ts';
import { order } from '../domain/testing/orders.ts';
import { PEOPLE, sentBy, SUBMITTER, user } from '../domain/testing/people.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { CLIP, CLIP_PART, ModelShop } from '../domain/testing/slicing.ts';
import { ENGLISH } from '../i18n/translator.ts';
import type { AttentionItem } from './item.ts';
import { formatItem } from './messages.ts';
import { partItems } from './parts.ts';
import { queueItems } from './queue.ts';

const rows = (items: readonly AttentionItem[]) =>
  items
    .map((item) => formatItem(ENGLISH, item))
    .map(({ title, detail }) => `${title}: ${detail}`.replace(/\s/g, ' '));

it('says who sent each sliced file, with its weight and time', () => {
  const shop = new ShopFixture().do(...PEOPLE, user('Tia', 'submitter'));
  shop.as(SUBMITTER).do(file('a.gcode'), { type: 'job.create', fileId: fileId('a.gcode') });
  shop
    .as({ kind: 'user', id: 'U-0005' })
    .do(file('b.gcode'), { type: 'job.create', fileId: fileId('b.gcode'), copies: 3 });
  expect(rows(queueItems(shop, {}, new Set(), shop.now))).toEqual([
    'Awaiting approval: Submitted by Sam · 100 g · 1 h 00 min',
    'Awaiting approval: Submitted by Tia · 3 parts · 300 g · 3 h 00 min',
  ]);
});

it('says who sent a model, and has its weight and time once it is sliced', () => {
  const shop = sentBy(SUBMITTER, new ModelShop()).do(...PEOPLE);
  shop
    .as(SUBMITTER)
    .do(order('O', [{ fileId: CLIP, quantity: 5, material: 'PLA' }]))
    .as();
  expect(partItems(shop)).toMatchObject([{ submission: { order: 'O', sender: 'Sam', weightMg: null } }]);
  shop.addProfile('review').sliceAll();
  expect(rows(partItems(shop))).toEqual([
    'Awaiting approval: Submitted by Sam · 5 parts · 50 g · 1 h 00 min',
  ]);
  shop.do({ type: 'part.approve', id: CLIP_PART, orders: ['O'] });
  expect([partItems(shop), queueItems(shop, {}, new Set(), shop.now)]).toEqual([[], []]);
});

import { expect, it } from 'vitest';
import { personalisedItems } from '../../attention/personalised.ts';
import { DAY_MS } from '../../lib/time.ts';
import { allFiles } from '../state/archives.ts';
import { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import { fileId } from '../testing/files.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { centsByKind } from '../testing/ledger.ts';
import { plateFile } from '../testing/parts.ts';
import { fillWith, tagOrder, TagShop } from '../testing/personalised.ts';
import { MAX_CLEARED_PARTS, measureOrderFiles } from './old-files.ts';

const deleteBefore = (before: number) => ({ type: 'settings.deleteOrderFiles', before }) as const;
const measure = (shop: TagShop, before = shop.now) => drain(measureOrderFiles(new Draft(shop), before));
const kept = (shop: TagShop) =>
  ['Emma', 'Ida', 'Noah', 'lid'].filter((name) => allFiles(shop).has(fileId(name)));

it('deletes the files of closed orders before the date, archived or not, and frees what it said', () => {
  const shop = new TagShop().sell('O', 'Emma').archiveAll().sell('P', 'Ida');
  const before = shop.advance(DAY_MS).now;
  shop.sell('Q', 'Noah');
  const sizeBytes = 2 * (shop.files.get(fileId('Ida'))?.sizeBytes ?? NaN);
  const read = () => [shop.order('O'), shop.order('P'), shop.job('J-0001'), centsByKind(shop)];
  const figures = read();
  expect(measure(shop, before)).toEqual({ parts: 2, orders: 0, files: 2, sizeBytes });
  expect(kept(shop.do(deleteBefore(before)))).toEqual(['Noah', 'lid']);
  expect([measure(shop, before), read()]).toEqual([{ parts: 0, orders: 0, files: 0, sizeBytes: 0 }, figures]);
  expect(shop.refusal({ type: 'activity.undo', id: shop.lastActivity() })).toMatchObject({
    code: 'notUndoable',
  });
});

it('keeps the files that an open order, a repeated job or the library has', () => {
  const shop = new TagShop().sell('O', 'Emma').sell('P', 'Ida').sell('Q', 'Noah').archiveAll();
  shop.do(tagOrder('open', 'Emma'), ...fillWith('open', 'Emma'), plateFile('Ida'));
  shop.do({ type: 'job.repeat', job: 'J-0003' }).advance(DAY_MS);
  expect(measure(shop)).toEqual({ parts: 2, orders: 0, files: 0, sizeBytes: 0 });
  expect(kept(shop.do(deleteBefore(shop.now)))).toEqual(['Emma', 'Ida', 'Noah', 'lid']);
  expect(shop.openJobs().map((job) => job.fileId)).toEqual([fileId('Emma'), fileId('Noah')]);
  expect(shop.refusal({ type: 'activity.undo', id: shop.lastActivity() })).toMatchObject({
    code: 'notUndoable',
  });
});

it('leaves an order and its job with their own part, even if another has the same file', () => {
  const shop = new TagShop().sell('O', 'Emma');
  const part = shop.partOf('O');
  const before = shop.now;
  shop.advance(DAY_MS).do(tagOrder('open', 'Emma'), ...fillWith('open', 'Emma'), deleteBefore(before));
  shop.do({ type: 'order.return', id: 'O', items: [{ item: 0, parts: 1 }], replace: true });
  expect([shop.partOf('O'), shop.job('J-0001').part, shop.openJobs().map(({ order }) => order)]).toEqual([
    part,
    part,
    ['open'],
  ]);
});

it.each([true, false])('makes a replacement wait for a new file (archived: %s)', (isArchived) => {
  const shop = new TagShop().sell('O', 'Emma');
  if (isArchived) shop.archiveAll();
  shop.do(deleteBefore(shop.now), {
    type: 'order.return',
    id: 'O',
    items: [{ item: 0, parts: 1 }],
    replace: true,
  });
  expect([shop.order('O').state, shop.openJobs()]).toEqual(['open', []]);
  expect(personalisedItems(shop, null)).toMatchObject([{ texts: ['Emma'], state: { code: 'byHand' } }]);
  shop.do(...fillWith('O', 'Ida'));
  expect(shop.openJobs()).toMatchObject([{ order: 'O', fileId: fileId('Ida'), parts: 1 }]);
  expect([shop.deliver('O').order('O').state, ledgerViolations(shop)]).toEqual(['delivered', []]);
});

it('clears a limited number of parts at a time, and deletes a shared file with the last of them', () => {
  const shop = new TagShop();
  for (let n = 0; n <= MAX_CLEARED_PARTS; n += 1)
    shop.do(tagOrder(`O${n}`, 'Emma'), ...fillWith(`O${n}`, 'Emma'), { type: 'order.cancel', id: `O${n}` });
  expect(measure(shop.do(deleteBefore(shop.now)))).toMatchObject({ parts: 1, files: 1 });
  expect(kept(shop.do(deleteBefore(shop.now)))).toEqual(['lid']);
});

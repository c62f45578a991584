import { beforeEach, expect, it } from 'vitest';
import { file, fileId, fileRecord } from '../testing/files.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';

const id = fileId('lid.gcode');
let shop: ShopFixture;
beforeEach(() => {
  shop = new ShopFixture().do(file('lid.gcode'));
});

it('keeps the record and logs nothing when the same contents are added again', () => {
  shop.do({ ...file('other.gcode', { printerModel: 'XL' }), id, holder: 'node-2' });
  expect({ ...shop.files.get(id), createdAt: 0 }).toEqual(
    fileRecord('lid.gcode', { holders: ['node-1', 'node-2'] }),
  );
  expect(shop.archive.activity.length).toBe(1);
});

it('undoes an edit, but not adding or deleting', () => {
  shop.do(
    { type: 'file.edit', id, name: 'cap.gcode', tags: ['a'] },
    { type: 'file.addHolder', holder: 'node-2', ids: [id] },
    { type: 'activity.undo', id: '2' },
  );
  expect(shop.files.get(id)).toMatchObject({ name: 'lid.gcode', tags: [], holders: ['node-1', 'node-2'] });
  expect(shop.refusal({ type: 'activity.undo', id: '1' })).toMatchObject({ code: 'notUndoable' });
  shop.do({ type: 'file.delete', id });
  expect(shop.archive.activity.get('4')).toMatchObject({ action: 'file.delete', note: 'lid.gcode' });
  expect(shop.refusal({ type: 'activity.undo', id: '4' })).toMatchObject({ code: 'notUndoable' });
  expect(shop.refusal({ type: 'activity.undo', id: '3' })).toMatchObject({ code: 'changedSince' });
});

it('allows only one of two evictions that rely on each other', () => {
  for (const holder of ['b', 'c']) shop.do({ type: 'file.addHolder', holder, ids: [id] });
  shop.do({ type: 'file.evict', id, holder: 'b', others: ['node-1', 'c'] });
  expect(shop.refusal({ type: 'file.evict', id, holder: 'c', others: ['node-1', 'b'] })).toMatchObject({
    code: 'lastCopies',
  });
});

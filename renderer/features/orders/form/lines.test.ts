import { expect, it } from 'vitest';
import { fileId, model } from '#shared/domain/testing/files.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import {
  addLines,
  addUploadedLines,
  lineField,
  linesForFile,
  removeNewVersions,
  removeRepeats,
  storedLineValues,
} from './lines.ts';

it('keeps one line for the files of one part, and those in which somebody has typed', () => {
  const shop = new ShopFixture().do(
    plateFile('a', { model: 'MK4S' }),
    plateFile('b', { model: 'XL' }),
    plateFile('c'),
  );
  const dropped = (...names: string[]) =>
    addLines(
      {},
      names.flatMap((name) => linesForFile(shop, shop.files.get(fileId(name))!)),
    );
  // The fixture changes its tables in place, and lookups are cached by table.
  const tables = () => ({
    parts: new Map(shop.parts),
    files: shop.files,
    products: shop.products,
    settings: shop.settings,
  });
  const values = dropped('a', 'b', 'c');
  expect(removeRepeats(tables(), values)).toEqual({});

  shop.do({ type: 'part.create', name: 'Clip', plates: [{ fileId: fileId('a') }, { fileId: fileId('b') }] });
  expect(removeRepeats(tables(), values)).toEqual({ added: 'n1,n3' });
  const typed = { ...values, [lineField('n2', 'quantity')]: '40' };
  expect(removeRepeats(tables(), typed)).toEqual({ added: 'n2,n3' });
  expect(removeRepeats(tables(), { ...typed, [lineField('n1', 'colour')]: 'Red' })).toEqual({});
  // The same file is dropped twice to order it in two colours.
  expect(removeRepeats(tables(), dropped('a', 'a'))).toEqual({});
});

it.each([true, false])(
  "drops an uploaded model's line once it is another line's new version (%s)",
  (oldPartsGood) => {
    const shop = new ShopFixture().do(model('bracket.stl'), model('bracket_v2.stl'), {
      type: 'order.create',
      id: 'O',
      customer: 'Ada',
      lines: [{ fileId: fileId('bracket.stl'), quantity: 4 }],
    });
    const tables = () => ({ parts: new Map(shop.parts), files: shop.files });
    const stored = () => storedLineValues(shop.orders.get('O')!.lines, '.');
    const upload = () =>
      addUploadedLines(tables(), stored(), linesForFile(tables(), shop.files.get(fileId('bracket_v2.stl'))!));
    const draft = upload();
    expect(removeNewVersions(tables(), { ...stored(), ...draft })).toEqual({});

    shop.do({ type: 'part.revise', id: 'PT-0001', model: fileId('bracket_v2.stl'), oldPartsGood });
    expect(removeNewVersions(tables(), { ...stored(), ...draft })).toEqual({ added: '' });
    // Uploading it once more orders it in a second colour.
    expect(removeNewVersions(tables(), { ...stored(), ...upload() })).toEqual({});
  },
);

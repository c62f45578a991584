import { expect, it } from 'vitest';
import { fileId } from '#shared/domain/testing/files.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { addLines, lineField, linesForFile, removeRepeats } from './lines.ts';

it('keeps one line for the files of one part, and those in which somebody has typed', () => {
  const shop = new ShopFixture().do(
    plateFile('a', { model: 'MK4S' }),
    plateFile('b', { model: 'XL' }),
    plateFile('c'),
  );
  const dropped = (...names: string[]) =>
    addLines(
      {},
      names.flatMap((name) => linesForFile(shop.files.get(fileId(name))!)),
    );
  const values = dropped('a', 'b', 'c');
  expect(removeRepeats(shop, values)).toEqual({});

  shop.do({ type: 'part.create', name: 'Clip', plates: [{ fileId: fileId('a') }, { fileId: fileId('b') }] });
  expect(removeRepeats(shop, values)).toEqual({ added: 'n1,n3' });
  const typed = { ...values, [lineField('n2', 'quantity')]: '40' };
  expect(removeRepeats(shop, typed)).toEqual({ added: 'n2,n3' });
  expect(removeRepeats(shop, { ...typed, [lineField('n1', 'colour')]: 'Red' })).toEqual({});
  // The same file is dropped twice to order it in two colours.
  expect(removeRepeats(shop, dropped('a', 'a'))).toEqual({});
});

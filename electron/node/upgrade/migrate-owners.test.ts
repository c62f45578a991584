import { expect, it } from 'vitest';
import { file, fileId, model } from '#shared/domain/testing/files.ts';
import { product } from '#shared/domain/testing/orders.ts';
import { partOfFiles } from '#shared/domain/testing/parts.ts';
import { OPERATOR, PEOPLE, SUBMITTER, token } from '#shared/domain/testing/people.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

it('gives submitters the parts that they sent, and leaves the rest to the shop', async () => {
  const old = new ShopFixture().do(...PEOPLE, token('Tablet', 'submitter'));
  old.as(SUBMITTER).do(file('own'), model('drawn'), file('lid'), file('again'), file('mixed'));
  old.as({ kind: 'token', id: 'T-0001' }).do(file('tablet'));
  old
    .as(OPERATOR)
    .do({ type: 'file.delete', id: fileId('again') }, file('again'), file('shop'), file('sliced'));
  old.do(product(), partOfFiles('both', 'mixed', 'shop'), {
    type: 'part.setPlate',
    id: 'PT-0002',
    fileId: fileId('sliced'),
  });
  const { activity } = old.archive;
  const records = snapshotRecords(
    {
      users: [...old.users.values()],
      tokens: [...old.tokens.values()],
      products: [...old.products.values()],
      files: [...old.files.values()].map(({ senders: _, ...rest }) => rest),
      parts: [...old.parts.values()].map(({ submittedBy: _, ...rest }) => rest),
    },
    { activity: Array.from({ length: activity.length }, (_, n) => activity.at(n) ?? {}) },
  );
  const { shop } = await load(migrate(records));
  const parts = [...shop.parts.values()].filter(({ mergedInto }) => mergedInto === null);
  expect(Object.fromEntries(parts.map(({ name, submittedBy }) => [name, submittedBy]))).toEqual({
    own: SUBMITTER.id,
    drawn: SUBMITTER.id,
    tablet: 'T-0001',
    lid: null,
    again: null,
    both: null,
  });
  expect(shop.files.get(fileId('own'))).toEqual(old.files.get(fileId('own')));
  expect(shop.files.get(fileId('again'))?.senders).toEqual([]);
});

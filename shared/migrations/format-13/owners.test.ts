import { expect, it } from 'vitest';
import { migrated, oldFile, partPlate } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

const added = (sender: string, ...names: string[]) =>
  names.map((name) => ({
    action: 'file.add',
    at: 7,
    principal: { id: sender },
    changes: [{ table: 'files', id: name, before: null, after: { name } }],
  }));

const part = (id: string, ...files: string[]) => ({
  id,
  name: id,
  plates: files.map((name) => partPlate(name)),
});

it('gives submitters the parts that they sent, and leaves the rest to the shop', () => {
  const model = { fileId: 'drawn', settings: { scalePercent: 100 } };
  const shop = migrated(
    TO_FORMAT_13,
    {
      users: [
        { id: 'U-1', role: 'submitter' },
        { id: 'U-2', role: 'operator' },
      ],
      tokens: [{ id: 'T-1', scope: 'submitter' }],
      products: [{ id: 'PD', sku: 'LID', parts: [{ part: 'lid' }] }],
      files: ['own', 'again'].map((name) => oldFile(name)),
      parts: [
        ...['own', 'tablet', 'lid', 'again'].map((name) => part(name, name)),
        { ...part('drawn', 'sliced'), model },
        part('both', 'mixed', 'shop'),
      ],
    },
    {
      activity: [
        ...added('U-1', 'own', 'drawn', 'lid', 'again', 'mixed'),
        ...added('T-1', 'tablet'),
        ...added('U-2', 'again', 'shop', 'sliced'),
      ],
    },
  );
  const owned = shop.rows('parts').filter(({ submittedBy }) => submittedBy);
  expect(Object.fromEntries(owned.map(({ id, submittedBy }) => [id, submittedBy]))).toEqual({
    own: 'U-1',
    drawn: 'U-1',
    tablet: 'T-1',
  });
  expect(shop.rows('files').map(({ senders }) => senders)).toEqual([
    [{ id: 'U-1', name: 'own', at: 7 }],
    undefined,
  ]);
});

import { expect, it } from 'vitest';
import { migrated, oldFile, partPlate } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';
import { archivePersonalised } from './personalised.ts';

const tag = (id: string, file: string) => ({
  id,
  plates: [partPlate(file)],
  personal: { of: null, position: 0, isRendered: false },
});
const TABLES = {
  parts: [
    { id: 'plain', plates: [partPlate('shared')] },
    tag('ordered', 'a'),
    tag('printed', 'b'),
    tag('old', 'c'),
    tag('twin', 'shared'),
  ],
  files: ['a', 'b', 'c', 'shared'].map((name) => oldFile(name)),
  slicings: [{ id: 'ordered' }, { id: 'old' }],
  orders: [{ id: 'O', items: [{ part: 'ordered' }] }],
  jobs: [{ id: 'J', part: 'printed' }],
};

function idsAfter(isExport: boolean) {
  const shop = migrated({ ...TO_FORMAT_14, steps: [archivePersonalised] }, TABLES, {}, { isExport });
  return (table: string) => shop.rows(table).map(({ id }) => id);
}

it('archives the personalised parts of archived orders, and the files that only they have', () => {
  expect(['parts', 'archivedParts', 'files', 'archivedFiles', 'slicings'].map(idsAfter(false))).toEqual([
    ['plain', 'ordered', 'printed'],
    ['old', 'twin'],
    ['a', 'b', 'shared'],
    ['c'],
    ['ordered'],
  ]);
});

it('leaves the parts of an export together', () => {
  expect(idsAfter(true)('parts')).toHaveLength(5);
});

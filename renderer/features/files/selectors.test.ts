import { expect, it } from 'vitest';
import { fileId, fileRecord } from '#shared/domain/testing/files.ts';
import { part, plateFile } from '#shared/domain/testing/parts.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import {
  describeHolders,
  type FileFilter,
  findParts,
  foldersOf,
  historyOf,
  openFolder,
  rowsOf,
} from './selectors.ts';

const tableOf = <R extends { id: string }>(...records: R[]) =>
  new Map(records.map((record) => [record.id, record]));

it('lists each part once, and finds it by any of its files', () => {
  const shop = new ShopFixture()
    .do(...part('clip 2', { name: 'old_name' }, { model: 'K1C', material: 'PETG' }))
    .advance(1)
    .do(plateFile('Box', { model: 'A1' }))
    .advance(1)
    .do(
      plateFile('clip_10', { model: 'XL5' }),
      { type: 'file.edit', id: fileId('clip 2-K1C'), folder: 'Cables', tags: ['Acme'] },
      { type: 'file.edit', id: fileId('Box'), tags: ['Acme West'] },
    );
  const find = (filter: Partial<FileFilter>) =>
    findParts(rowsOf(shop), {
      search: '',
      folder: null,
      tag: null,
      order: { column: 'added', descending: true },
      ...filter,
    }).map(({ name }) => name);
  expect(find({})).toEqual(['clip 10', 'Box', 'clip 2']);
  expect(find({ order: { column: 'name', descending: false } })).toEqual(['Box', 'clip 2', 'clip 10']);
  expect(find({ order: { column: 'printer', descending: false } })).toEqual(['Box', 'clip 2', 'clip 10']);
  expect(find({ search: 'pla CLIP xl' })).toEqual(['clip 10']);
  expect(find({ search: 'old_name petg k1c cables' })).toEqual(['clip 2']);
  expect(find({ search: 'acme' })).toEqual(['Box', 'clip 2']);
  expect(find({ tag: 'Acme' })).toEqual(['clip 2']);
  expect(find({ folder: 'Cables' })).toEqual(['clip 2']);
  expect(find({ folder: '' })).toEqual(['clip 10', 'Box', 'clip 2']);
});

it('lists folders, and leaves one that has lost its last file', () => {
  const loose = fileRecord('c');
  const files = tableOf(fileRecord('a', { folder: 'Zed' }), fileRecord('b', { folder: 'acme' }), loose);
  expect([...foldersOf(files).keys()]).toEqual(['', 'acme', 'Zed']);
  expect(['Zed', 'Gone', ''].map((name) => openFolder(files, name))).toEqual(['Zed', null, '']);
  expect(openFolder(tableOf(loose), '')).toBeNull();
});

it.each([
  [['a', 'b', 'removed'], 'On 2 computers'],
  [['a', 'removed'], 'On this computer only'],
  [['b'], 'On Workshop only'],
  [['removed'], 'No copy left. Add the file again.'],
])('describes the holders %j', (holders, text) => {
  const members = [
    { id: 'a', name: 'Office', self: true },
    { id: 'b', name: 'Workshop', self: false },
  ];
  expect(describeHolders(ENGLISH, holders, members).text).toBe(text);
});

it('lists current and archived jobs once each, open ones first', () => {
  const job = (id: string, completedAt: number | null, part = 'f') =>
    makeRecord('jobs', { id, file: 'a.gcode', weightMg: 1, createdAt: 0, completedAt, part });
  const current = tableOf(job('J-3', 30), job('J-2', null), job('J-4', 40, 'other'));
  const history = historyOf('f', current, [job('J-2', 20), job('J-1', 10)]);
  expect(history.map(({ id }) => id)).toEqual(['J-2', 'J-3', 'J-1']);
});

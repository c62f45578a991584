import { expect, it } from 'vitest';
import { fileRecord, plate } from '#shared/domain/testing/files.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import {
  describeHolders,
  type FileFilter,
  findFiles,
  foldersOf,
  historyOf,
  openFolder,
  summarisePlates,
} from './selectors.ts';

const tableOf = <R extends { id: string }>(...records: R[]) =>
  new Map(records.map((record) => [record.id, record]));

it('searches, filters and sorts files', () => {
  const files = tableOf(
    fileRecord('clip-2', { createdAt: 1, folder: 'Cables', printerModel: null, tags: ['Acme'] }),
    fileRecord('clip-10', { createdAt: 3, printerModel: 'XL5' }),
    fileRecord('Box', { createdAt: 2, tags: ['Acme West'] }),
  );
  const find = (filter: Partial<FileFilter>) =>
    findFiles(files, {
      search: '',
      folder: null,
      tag: null,
      order: { column: 'added', descending: true },
      ...filter,
    }).map(({ name }) => name);
  expect(find({})).toEqual(['clip-10', 'Box', 'clip-2']);
  expect(find({ order: { column: 'name', descending: false } })).toEqual(['Box', 'clip-2', 'clip-10']);
  expect(find({ search: 'pla CLIP xl' })).toEqual(['clip-10']);
  expect(find({ search: 'acme' })).toEqual(['Box', 'clip-2']);
  expect(find({ tag: 'Acme' })).toEqual(['clip-2']);
  expect(find({ folder: 'Cables' })).toEqual(['clip-2']);
  expect(find({ folder: '' })).toEqual(['clip-10', 'Box']);
  expect(find({ search: 'cables' })).toEqual(['clip-2']);
  expect(find({ order: { column: 'printer', descending: false } })).toEqual(['Box', 'clip-10', 'clip-2']);
  expect(find({ order: { column: 'printer', descending: true } })).toEqual(['clip-10', 'Box', 'clip-2']);
});

it('lists folders, and leaves one that has lost its last file', () => {
  const loose = fileRecord('c');
  const files = tableOf(fileRecord('a', { folder: 'Zed' }), fileRecord('b', { folder: 'acme' }), loose);
  expect([...foldersOf(files).keys()]).toEqual(['', 'acme', 'Zed']);
  expect(['Zed', 'Gone', ''].map((name) => openFolder(files, name))).toEqual(['Zed', null, '']);
  expect(openFolder(tableOf(loose), '')).toBeNull();
});

it('shows no total if a part of it is unknown', () => {
  const summary = summarisePlates([plate(), plate({ estimateSeconds: null })]);
  expect(summary).toMatchObject({ estimateSeconds: null, weightMg: 200_000, materials: ['PLA'] });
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
  const job = (id: string, completedAt: number | null, fileId = 'f') =>
    makeRecord('jobs', { id, file: 'a.gcode', weightMg: 1, createdAt: 0, completedAt, fileId });
  const current = tableOf(job('J-3', 30), job('J-2', null), job('J-4', 40, 'other'));
  const history = historyOf('f', current, [job('J-2', 20), job('J-1', 10)]);
  expect(history.map(({ id }) => id)).toEqual(['J-2', 'J-3', 'J-1']);
});
